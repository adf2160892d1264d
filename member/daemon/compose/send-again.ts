/** Checks a person's request to send an alert's current level, or all that it has refused, to one handler again. */
import { identityOf, mergeChanges, type Change, type Person } from '../../alerts/model/notes.ts';
import { standingResults } from '../../alerts/history/open-changes.ts';
import { startOf } from '../../alerts/history/position.ts';
import { eventState, publishedState } from '../../alerts/queries.ts';
import type { AlertsState } from '../../alerts/state.ts';
import type { SentAgain } from '../../api/history.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { since } from '../../base/cluster-version.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { actOnAlert } from './acts.ts';
import type { AlertsLink } from './alerts-link.ts';
import { isCurrentChange } from './firing.ts';
import { searchChanges, type AskAll } from './history-search.ts';

export interface Resend {
  readonly topic: string;
  readonly event: string;
  readonly handler: string;
}

/** Without `event`, all alerts of the topic. */
export type Refusals = Omit<Resend, 'event'> & { readonly event?: string | undefined };

const failures = ['refused', 'given-up'] as const;

export function sendAgain(alerts: AlertsLink, resend: Resend, person: Person): Result<void, OperationError> {
  const refusal = refusalOf(alerts.state, resend);
  if (refusal !== null) return err(refusal);
  alerts.step({ kind: 'acts', acts: [actOnAlert(alerts.state, 'sent-again', resend, person, resend.handler)] });
  alerts.step({ kind: 'send-again', ...resend });
  return ok(undefined);
}

/**
 * Sends again each alert whose current level the handler has refused or given up on. The whole cluster's history is
 * searched, because this member may have joined since.
 */
export async function sendRefused(
  alerts: AlertsLink,
  { askAll, problems }: { readonly askAll: AskAll; readonly problems: ReadonlyMap<string, string> },
  { topic, handler, event: id }: Refusals,
  person: Person,
): Promise<Result<SentAgain, OperationError>> {
  const refusal = handlerRefusal(alerts.state, { topic, handler });
  if (refusal !== null) return err(refusal);
  const newest = new Map<string, Change>();
  for (const outcome of failures) {
    const [match, before] = [{ topic, id: id ?? '', task: '', tags: {} }, startOf(Number.MAX_SAFE_INTEGER)];
    const { changes } = await searchChanges({ kind: 'history', match, outcome, fromMs: 0, before }, askAll);
    for (const change of changes) {
      const isOwn = change.member === '' || change.member === alerts.state.options.self;
      const isAsked =
        (id === undefined || change.event === id) && change.results.some((one) => one.handler === handler);
      if (isOwn && isAsked && change.ms > (newest.get(change.event)?.ms ?? -1)) newest.set(change.event, change);
    }
  }
  const [queued, skipped]: [SentAgain['queued'][number][], SentAgain['skipped'][number][]] = [[], []];
  for (const change of [...newest.values()].sort((a, b) => a.ms - b.ms)) {
    if (!stillHolds(alerts.state, change, handler)) continue;
    const sent = sendAgain(alerts, { topic, event: change.event, handler }, person);
    if (sent.ok) queued.push({ id: change.event, level: change.level });
    else skipped.push({ id: change.event, reason: sent.error.message });
  }
  return ok({ queued, skipped, 'not-asked': Array.from(problems, ([member, reason]) => ({ member, reason })) });
}

/** Whether the alert still has this level, and the handler has not taken it since. */
function stillHolds(state: AlertsState, found: Change, handler: string): boolean {
  const seen = eventState(state, found.topic, found.event);
  const open = state.history.open.get(found);
  const isFound = open === undefined || identityOf(open.change) === identityOf(found);
  const last = isFound ? { ...open, change: mergeChanges(found, open?.change ?? found) } : open;
  const outcome = standingResults(last).find((one) => one.handler === handler)?.outcome;
  return (
    seen?.level === found.level && isCurrentChange(state, last.change, seen) && failures.some((one) => one === outcome)
  );
}

function handlerRefusal(state: AlertsState, { topic, handler }: Refusals): OperationError | null {
  const theHandler = `handler ${JSON.stringify(handler)}`;
  const queue = state.handlers.get(topic)?.find(({ spec }) => spec.id === handler);
  if (queue === undefined) return { status: 404, message: `the topic ${JSON.stringify(topic)} has no ${theHandler}` };
  if (queue.prepared.effect.kind !== 'send')
    return {
      status: 400,
      message: `the ${theHandler} only passes alerts on; send the alert again in the topic that it feeds`,
    };
  if (state.view.version < since.sendingAgain)
    return { status: 409, message: 'a member runs an earlier version, which would send the alert to all handlers' };
  return null;
}

function refusalOf(state: AlertsState, resend: Resend): OperationError | null {
  const { topic, event, handler } = resend;
  const level = eventState(state, topic, event)?.level;
  if (level === undefined)
    return { status: 404, message: `the topic ${JSON.stringify(topic)} has no alert ${JSON.stringify(event)}` };
  const refusal = handlerRefusal(state, resend);
  if (refusal !== null) return refusal;
  if (publishedState(state, topic, event)?.level !== level)
    return { status: 409, message: 'this level is silenced or inhibited, and is sent when that ends' };
  if (state.handlers.get(topic)?.some(({ spec, lines }) => spec.id === handler && lines.has(event)) === true)
    return { status: 409, message: `the handler ${JSON.stringify(handler)} is still trying to send this alert` };
  return null;
}
