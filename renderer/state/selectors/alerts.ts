/** UI text for alert events: sentences, table rows and text to copy. */
import {
  accountOf,
  fateOf,
  holdText,
  inhibitorHold,
  obstacleOf,
  timesOf,
  type AlertAccount,
  type Fate,
} from '../../../electron/contract/alert-account.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import type { AlertRecord, AlertStep, HostState } from '../../../electron/contract/state.ts';
import { readAskingNote, readDroppedNote } from '../../../electron/contract/step-notes.ts';
import { processFaultAt, statusAt, type ProcessFaultSpan, type StatusLog } from '../status-log.ts';
import { nameOf } from './names.ts';
import type { StoryPart } from './story-parts.ts';
import { plannedWaitMs } from '../../../electron/contract/alert-turns.ts';
import {
  capital,
  counted,
  dayAndTime,
  duration,
  inWords,
  listed,
  measured,
  offset,
  rankWord,
  timesWord,
} from './words.ts';
import { isRetried } from '../../../electron/contract/handler-results.ts';
import { failureText, gaveUpText, lateHandler, retrySentences } from './retries.ts';

/** The second line of a row in the alert list: which member handled the event, and how long that took. */
export function handledBy(
  host: HostState,
  alert: AlertRecord,
): { readonly member: string | null; readonly text: string } {
  const account = accountOf(host, alert);
  const { fate, senders, takenOverBy } = account;
  const late = lateHandler(alert);
  if (fate !== 'delivered') return { member: null, text: obstacleOf(host, account) };
  if (alert.inline) return { member: null, text: 'inline handler, one per member' };
  if (late !== undefined)
    return { member: null, text: `${late.handler}: after ${counted(late.failures, 'failed attempt')}` };
  const [member = null, ...others] = senders;
  if (member === null) return { member, text: 'handled earlier' };
  if (others.length > 0) return { member, text: `and ${listed(others)}` };
  const after = alert.latencyMs === null ? null : measured(alert.latencyMs);
  if (takenOverBy !== null) return { member, text: after === null ? 'took over' : `took over, ${after}` };
  return { member, text: after === null ? 'handled it' : `in ${after}` };
}

/** Whether delivery failed. An event that matches no handler does not count, because there was nothing to deliver. */
export function hasFailed(alert: AlertRecord): boolean {
  const fate = fateOf(alert);
  return fate === 'failed' || fate === 'partial' || fate === 'lost';
}

const fateWords: Readonly<Record<Exclude<Fate, 'delivered'>, string>> = {
  held: 'held back',
  waiting: 'not delivered yet',
  partial: 'partly delivered',
  failed: 'not delivered',
  lost: 'lost',
  unmatched: 'not delivered',
  unneeded: 'not needed',
  unknown: 'delivery unknown',
};

/** `times` should be the account's, because members may have raised and sent the event as separate records. */
export function outcomeText(alert: AlertRecord, times = timesOf(alert)): string {
  const fate = fateOf(alert);
  if (fate !== 'delivered') return isRetried(alert) ? 'retrying' : fateWords[fate];
  if (alert.isRemote === true) return times === 1 ? 'delivered' : `delivered ${times}+ times`;
  return times === 1 ? 'delivered once' : `delivered ${times} times`;
}

/** The one or two sentences above the alert's lifecycle diagram. */
export function alertSentence(host: HostState, statusLog: StatusLog, alert: AlertRecord): readonly StoryPart[] {
  const account = accountOf(host, alert);
  const retries = retrySentences(alert);
  const { fate, wait, senders } = account;
  const isCaused = fate === 'waiting' || (fate === 'delivered' && account.times === 1);
  const silent = isCaused && wait?.for !== 'owners' ? silentOwners(host, statusLog, alert) : [];
  // The sentences about retries give the handler's reason in full.
  const isTold = retries !== '' && (fate === 'failed' || fate === 'partial' || wait?.for === 'receiver');
  const head =
    fate === 'delivered' ? '' : fate === 'waiting' && senders.length > 0 ? 'partly delivered' : fateWords[fate];
  const why = isTold ? '' : `: ${account.hold === null ? obstacleOf(host, account) : holdText(account.hold)}`;
  return [
    ...(fate === 'delivered' ? deliveredSentence(account) : [`${capital(head)}${why}.`]),
    ...(silent.length === 0 ? [] : [' ', ...silent]),
    ...(retries === '' ? [] : [` ${retries}`]),
  ];
}

function deliveredSentence({ alert, senders, times }: AlertAccount): readonly StoryPart[] {
  if (senders.length === 0 && alert.deliveries.length === 0)
    return ['Delivered before this lab was restarted. The journal has no record of it.'];
  const by: readonly StoryPart[] = senders.length === 0 ? [] : [', by ', { strong: listed(senders) }];
  const head = [`Delivered ${alert.isRemote === true ? 'at least ' : ''}${timesWord(times)}`, ...by];
  if (alert.inline)
    return [
      ...head,
      '. The script sends it directly. Unless share-script-handlers covers it, each member sends its own.',
    ];
  const start = startOf(alert);
  const since = start === alert.at ? 'the event' : 'it was published';
  const delay = lateHandler(alert) === undefined ? alert.latencyMs : null;
  const after = delay === null ? '' : `, ${measured(delay)} after ${since}`;
  const old = start === alert.at ? '' : ` The data that raised it is from ${dayAndTime(alert.at, start)}.`;
  const cause = alert.outcome === 'duplicate' ? alert.cause : 'members raised it more than once';
  const doubled =
    cause === null ? ' The cause of the duplicate was not recorded.' : ` This duplicate is expected: ${cause}.`;
  return [...head, `${after}.${old}${times > 1 ? doubled : ''}`];
}

function silentOwners(host: HostState, statusLog: StatusLog, alert: AlertRecord): readonly StoryPart[] {
  const { takenOverBy, fate } = accountOf(host, alert);
  if (takenOverBy === null && fate !== 'waiting') return [];
  const first = silentOwnersOf(host, alert)[0];
  const unable = alert.steps.find((step) => step.unable !== undefined);
  if (first === undefined && unable?.unable !== undefined)
    return [
      { strong: listed(unable.unable) },
      ` did not get through, so ${nameOf(host.members, unable.member)} took over.`,
    ];
  if (first === undefined) return [];
  const rank = first.rank === 0 ? 'The first owner' : 'An earlier owner';
  const start = startOf(alert);
  const fault = processFaultAt(statusLog, first.name, start);
  const why = fault === null ? '' : `: you ${faultVerb[fault.kind]} it ${earlier(start - fault.from)}`;
  return [`${rank}, `, { strong: first.name }, `, did not respond${why}.`];
}

const faultVerb: Readonly<Record<ProcessFaultSpan['kind'], string>> = {
  crash: 'crashed',
  freeze: 'froze',
  stop: 'stopped',
};
const faultState = { ...faultVerb, freeze: 'frozen' } as const;

function earlier(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (seconds < 1) return 'just before';
  return `${seconds <= 12 ? `${inWords(seconds)} ${seconds === 1 ? 'second' : 'seconds'}` : duration(ms)} earlier`;
}

/** The owners that did not respond. A lower-ranked owner has taken over the event, or is waiting to do so. */
export function silentOwnersOf(
  host: HostState,
  alert: AlertRecord,
): readonly { readonly name: string; readonly rank: number }[] {
  const tookOver = alert.steps.findLast((step) => step.did === 'took-over');
  const held = alert.outcome === 'pending' ? alert.steps.findLast((step) => step.did === 'waiting') : undefined;
  const acting = tookOver ?? held;
  // An owner counts as unresponsive only if another owner has taken over from it or is waiting to do so. An owner whose
  // steps are merely reported late does not count.
  if (alert.inline || acting === undefined) return [];
  const limit = acting.rank ?? alert.owners.indexOf(nameOf(host.members, acting.member));
  // The members that responded in time. Steps reported after another owner took over the alert are too late to count.
  const active = new Set(
    alert.steps
      .filter((step) => tookOver === undefined || (step.did !== 'published' && step.at <= tookOver.at))
      .map((step) => nameOf(host.members, step.member)),
  );
  // An owner that tried and did not get through has responded.
  for (const step of alert.steps) for (const name of step.unable ?? []) active.add(name);
  return alert.owners
    .map((name, rank) => ({ name, rank }))
    .filter(({ name, rank }) => rank < limit && !active.has(name));
}

export type OutcomeTone = 'plain' | 'good' | 'fault' | 'warning' | 'bad';

export interface AlertRow {
  readonly key: string;
  readonly after: string;
  readonly member: string;
  readonly role: string;
  readonly did: string;
  readonly outcome: string;
  readonly tone: OutcomeTone;
}

/** The table *What each member did*: all steps in chronological order, and the owners that did not respond. */
export function alertRows(host: HostState, statusLog: StatusLog, alert: AlertRecord): readonly AlertRow[] {
  const rows = mergedSteps(alert.steps).map(({ step, waits }, index) => ({
    at: step.at,
    row: stepRow(host, alert, step, waits, index),
  }));
  // Several members publish the same event within a few milliseconds. Put an unresponsive owner's row after the last of
  // those `published` steps, because the owner replied to none of the publishers.
  const first = alert.steps.find((step) => step.did === 'published')?.at ?? alert.at;
  const askedAt = alert.steps
    .filter((step) => step.did === 'published' && step.at - first < 500)
    .reduce((latest, step) => Math.max(latest, step.at), first);
  const silent = silentOwnersOf(host, alert).map(({ name, rank }) => ({
    at: askedAt,
    row: silentRow(statusLog, alert, name, rank, askedAt),
  }));
  return [...rows, ...silent].toSorted((a, b) => a.at - b.at).map(({ row }) => row);
}

/**
 * Merges two steps into one table row: a member publishes or receives an event, and then starts waiting for a
 * higher-ranked owner.
 */
function mergedSteps(steps: readonly AlertStep[]): readonly { readonly step: AlertStep; readonly waits: boolean }[] {
  return steps.flatMap((step) => {
    const startsWait =
      (step.did === 'published' || step.did === 'received') &&
      steps.some((other) => other.did === 'waiting' && other.member === step.member && other.at - step.at < 50);
    const isMerged =
      step.did === 'waiting' &&
      steps.some(
        (other) =>
          (other.did === 'published' || other.did === 'received') &&
          other.member === step.member &&
          step.at - other.at < 50,
      );
    // Omit the `attempted` step of an inline handler, because the same member's `inline` step already says that it ran.
    const isInlineAttempt =
      step.did === 'attempted' &&
      !hasFailures(steps, step.member) &&
      steps.some((other) => other.did === 'inline' && other.member === step.member);
    const isReceiptOfOwn =
      step.did === 'received' &&
      steps.some(
        (other) => other.did === 'published' && other.member === step.member && Math.abs(step.at - other.at) < 50,
      );
    return isMerged || isInlineAttempt || isReceiptOfOwn ? [] : [{ step, waits: startsWait }];
  });
}

function hasFailures(steps: readonly AlertStep[], member: string): boolean {
  return steps.some((step) => step.did === 'failed' && step.member === member);
}

function stepRow(host: HostState, alert: AlertRecord, step: AlertStep, waits: boolean, index: number): AlertRow {
  const member = nameOf(host.members, step.member);
  const rank = step.rank ?? rankOf(alert, member);
  const first = alert.steps.find((other) => other.did === 'published');
  const words = stepWords(step, waits, {
    rank,
    waitMs: plannedWaitMs(
      { ...alert.steps.find((own) => own.did === 'waiting' && own.member === step.member), rank },
      host.lab.plan.delayPerMemberMs,
    ),
    isRepeat: first !== undefined && first !== step,
    isGivenUp: hasFailed(alert),
    hasFailures: hasFailures(alert.steps, step.member),
  });
  return {
    key: `${index}-${step.did}-${step.member}`,
    after: afterText(step.at - startOf(alert)),
    member,
    role: rank === null ? '–' : `${rankWord(rank)} owner`,
    ...words,
  };
}

/** The member's rank as an owner. Null for a member that only publishes. */
export function rankOf(alert: AlertRecord, member: string): number | null {
  const rank = alert.inline ? -1 : alert.owners.indexOf(member);
  return rank < 0 ? null : rank;
}

/** Text such as `waits 2 s for the first owner`: how long an owner with this rank waits, and for whom. */
export function waitText(verb: 'waits' | 'Waited', rank: number, waitMs: number): string {
  return `${verb} ${duration(waitMs)} for ${rank === 1 ? 'the first owner' : 'the owners before it'}`;
}

function afterText(ms: number): string {
  return ms < 0 ? offset(ms) : duration(ms);
}

interface StepContext {
  readonly rank: number | null;
  readonly waitMs: number;
  readonly isRepeat: boolean;
  readonly isGivenUp: boolean;
  /** Whether any attempt of this step's member has failed. */
  readonly hasFailures: boolean;
}

function stepWords(
  step: AlertStep,
  waits: boolean,
  { rank, waitMs, isRepeat, isGivenUp, hasFailures }: StepContext,
): Pick<AlertRow, 'did' | 'outcome' | 'tone'> {
  const aside = step.note === '' ? '' : `, ${step.note}`;
  // Some notes, such as `from kapacitor-2` or `after 2 s`, are appended directly to the step's description.
  const phrase = step.note === '' ? '' : ` ${step.note}`;
  const wait = `began a ${duration(waitMs)} wait`;
  switch (step.did) {
    case 'published':
      if (waits) return { did: `Published the event and ${wait}`, outcome: 'held', tone: 'plain' };
      return isRepeat
        ? { did: 'Published the same event', outcome: 'same event', tone: 'plain' }
        : { did: `Published the event${phrase}`, outcome: 'published', tone: 'plain' };
    case 'received':
      return {
        did: waits ? `Received the event and ${wait}` : `Received the event${phrase}`,
        outcome: 'held',
        tone: 'plain',
      };
    case 'waiting':
      return {
        did: waitText('Waited', rank ?? 1, waitMs),
        outcome: 'held',
        tone: 'plain',
      };
    case 'asking':
      return { did: askedText(step), outcome: 'asked', tone: 'plain' };
    case 'took-over':
      return { did: `Took over${phrase}`, outcome: 'took over', tone: 'warning' };
    case 'handled':
      return isGivenUp
        ? { did: `Closed the event${aside}`, outcome: 'closed', tone: 'plain' }
        : { did: `Handled the event${aside}`, outcome: 'handled', tone: 'good' };
    case 'attempted':
      return { did: `Finished handler ${step.note}`, outcome: 'delivered', tone: 'good' };
    case 'failed':
      return { did: failureText(step), outcome: 'failed', tone: 'bad' };
    case 'gave-up':
      return {
        did: gaveUpText(step),
        outcome: step.isForNow ? 'refused' : 'given up',
        tone: step.reason === 'merged' ? 'plain' : 'bad',
      };
    case 'told':
      return { did: `Learned that the event had been handled${phrase}`, outcome: 'notified', tone: 'plain' };
    case 'dropped':
      return { did: droppedText(step), outcome: 'dropped', tone: 'plain' };
    case 'inline':
      return {
        did: `Ran the task’s inline handler${aside}`,
        outcome: hasFailures ? 'queued' : 'delivered',
        tone: 'warning',
      };
    case 'inhibited':
      return {
        did: `Held the event back for ${holdText(step.hold ?? inhibitorHold)}`,
        outcome: 'held back',
        tone: 'plain',
      };
  }
}

function askedText(step: AlertStep): string {
  const { owners, reason } = readAskingNote(step);
  return `Asked ${owners} whether the event was already handled${reason === '' ? '' : `, because ${reason}`}`;
}

function droppedText(step: AlertStep): string {
  const { from, text: reason } = readDroppedNote(step);
  const copy = from === '' ? 'its copy' : `${from}'s copy`;
  return `Dropped ${copy}${reason === '' ? ' as a duplicate' : `: ${reason}`}`;
}

function silentRow(statusLog: StatusLog, alert: AlertRecord, name: string, rank: number, at: number): AlertRow {
  const fault = processFaultAt(statusLog, name, at) ?? processFaultAt(statusLog, name, startOf(alert));
  const status = statusAt(statusLog, name, at)?.status ?? null;
  const row = {
    key: `silent-${name}`,
    after: afterText(at - startOf(alert)),
    member: name,
    role: `${rankWord(rank)} owner`,
    did: 'Did not respond',
  };
  if (fault !== null) return { ...row, outcome: `silent, ${faultState[fault.kind]}`, tone: 'fault' };
  return { ...row, outcome: status === null || status === 'alive' ? 'silent' : `silent, ${status}`, tone: 'warning' };
}

/**
 * The plain text for the *Copy as text* action: the alert's summary sentence, its deliveries, and the table of what
 * each member did.
 */
export function alertAsText(host: HostState, statusLog: StatusLog, alert: AlertRecord): string {
  const sentence = alertSentence(host, statusLog, alert)
    .map((part) => (typeof part === 'string' ? part : part.strong))
    .join('')
    .trim();
  const rows = alertRows(host, statusLog, alert).map((row) => [row.after, row.member, row.role, row.did, row.outcome]);
  const table = [['After', 'Member', 'Role', 'Action', 'Outcome'], ...rows];
  const widths = [0, 1, 2, 3].map((column) => Math.max(...table.map((row) => (row[column] ?? '').length)) + 2);
  const lines = table.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('')
      .trimEnd(),
  );
  const head = `${alert.level} ${alert.event}, topic ${alert.topic}, ${dayAndTime(alert.at, startOf(alert), 3)}`;
  return [
    head,
    sentence,
    alert.isRemote === true
      ? 'deliveries unknown'
      : `${counted(alert.deliveries.length, 'delivery', 'deliveries')}${deliveryList(host, alert)}`,
    '',
    ...lines,
    '',
  ].join('\n');
}

function deliveryList(host: HostState, alert: AlertRecord): string {
  if (alert.deliveries.length === 0) return '';
  const each = alert.deliveries.map(({ member, path, at }) => {
    const by = member === null ? 'unknown' : nameOf(host.members, member);
    return `${path} by ${by} ${offset(at - startOf(alert))}`;
  });
  return `: ${each.join(', ')}`;
}
