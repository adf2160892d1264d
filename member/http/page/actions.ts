/** What the page's forms can do. The checks and the changes are those of the API's routes. */
import { inTurns } from '../../io/clock/in-turns.ts';
import { isDeepStrictEqual } from 'node:util';
import type { Matched } from '../../alerts/matchers/matching.ts';
import { firingKey } from '../../api/firing-account.ts';
import { isWorthAcknowledging } from '../../api/group-outlook-text.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { digest } from '../../base/bytes/digest.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { alertDigest } from '../../base/alerts/page-link.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { lengthOf, readSilence } from '../../services/silences/silence-request.ts';
import { matchedOf, type AlertFacts, type ClusterFacts } from './facts.ts';
import type { PageApi, Visitor } from './page-api.ts';

type Outcome = Result<void, OperationError>;

export const silenceLengths = {
  '30m': '30 min',
  '1h': '1 hour',
  '2h': '2 hours',
  '4h': '4 hours',
  '8h': '8 hours',
  '1d': '1 day',
  '3d': '3 days',
  '1w': '1 week',
} as const;

export const acknowledgementLengths = {
  '': 'until it changes',
  '30m': 'for 30 min',
  '1h': 'for 1 hour',
  '4h': 'for 4 hours',
  '8h': 'for 8 hours',
} as const;

/** What a silence can cover. A form sends only the key, so it can't silence anything but what its page has shown. */
export interface Scope {
  readonly key: string;
  readonly match: Matched;
}

const mostTagScopes = 8;
/** A second tap on the button comes within this time. */
const doubleTapMs = 10_000;

/** The narrowest comes first. */
export function scopesOf({ topic, id, tags, state }: AlertFacts): readonly Scope[] {
  const anything = { topic: '', id: '', task: '', tags: {} };
  const filled = Object.entries(tags).filter(([, value]) => value !== '');
  const matches = [
    // An empty ID would match the whole topic.
    ...(id === '' ? [] : [{ ...anything, topic, id }]),
    ...(state?.origin?.roster && filled.length > 1 ? [{ ...anything, tags: Object.fromEntries(filled) }] : []),
    ...filled.slice(0, mostTagScopes).map(([name, value]) => ({ ...anything, tags: { [name]: value } })),
  ];
  return matches.map((match) => ({ key: digest([JSON.stringify(match)]), match }));
}

export interface Submission {
  readonly api: PageApi;
  readonly visitor: Visitor;
  readonly form: URLSearchParams;
  readonly cluster: ClusterFacts;
  /** The alert whose page has the form. */
  readonly alert: () => Promise<AlertFacts | undefined>;
}

const alertActions: Readonly<Record<string, (submission: Submission, alert: AlertFacts) => Promise<Outcome>>> = {
  acknowledge,
  'acknowledge-group': acknowledgeGroup,
  silence,
  'send-again': (submission, { topic, id }) => sendAgain(submission, { topic, event: id }),
};

export async function act(submission: Submission): Promise<Outcome> {
  const { api, form, visitor } = submission;
  const action = form.get('do');
  if (action === 'end-silence') return api.silences.end(form.get('id') ?? '', 'silence', personOf(visitor));
  if (action === 'end-acknowledgement')
    return api.silences.end(form.get('id') ?? '', 'acknowledgement', personOf(visitor));
  if (action === 'send-refused') return sendAgain(submission, { topic: form.get('topic') ?? '' });
  const onAlert = ownOf(alertActions, action ?? '');
  if (onAlert === undefined) return err({ status: 400, message: 'the form is unknown' });
  const alert = await submission.alert();
  if (alert === undefined) return err({ status: 404, message: "this member doesn't know the alert" });
  return onAlert(submission, alert);
}

function personOf({ login }: Visitor): { readonly login: string; readonly author: string } {
  return { login, author: login.slice(0, 200) || 'lab' };
}

async function acknowledge({ api, form, visitor }: Submission, { topic, id }: AlertFacts): Promise<Outcome> {
  const length = form.get('for') ?? '';
  if (!Object.hasOwn(acknowledgementLengths, length)) return err({ status: 400, message: 'choose one of the times' });
  // The page may have been open for long. Nobody must acknowledge a level that they have not seen.
  const level = (await inTurns(api.topics.firingInSteps())).find((one) => one.topic === topic && one.id === id)?.level;
  if (level !== undefined && level !== form.get('level'))
    return err({ status: 409, message: `the alert has become ${level} since you loaded the page` });
  const forMs = length === '' ? undefined : Number(lengthOf(length)) / 1e6;
  const made = await api.silences.acknowledge([{ topic, id }], personOf(visitor), forMs);
  return made.length > 0 ? ok(undefined) : err({ status: 409, message: 'the alert is not firing any more' });
}

/** The group's acknowledgement expires with that of the alert. */
async function acknowledgeGroup(
  { api, form, visitor }: Submission,
  { firing, outlooks }: AlertFacts,
): Promise<Outcome> {
  const group = outlooks.find((one) => alertDigest(firingKey(one)) === form.get('group'));
  if (group?.['held-by'] === 'acknowledgement') return ok(undefined);
  if (group === undefined || !isWorthAcknowledging(group))
    return err({ status: 409, message: 'the alert or its group has changed since you loaded the page' });
  const until = firing?.acknowledgement?.until;
  const forMs = until === undefined ? undefined : Date.parse(until) - api.silences.wallMs();
  await api.silences.acknowledge([group], personOf(visitor), forMs);
  return ok(undefined);
}

/** As with the API's weakest login, only what has not arrived is sent. */
async function sendAgain(
  { api, form, visitor }: Submission,
  alerts: { readonly topic: string; readonly event?: string },
): Promise<Outcome> {
  const sent = await api.history.sendRefused({ ...alerts, handler: form.get('handler') ?? '' }, personOf(visitor));
  if (!sent.ok) return sent;
  const { queued, skipped } = sent.value;
  const message = skipped[0]?.reason ?? 'the history has no refusal by this handler that still holds';
  return queued.length > 0 ? ok(undefined) : err({ status: 409, message });
}

async function silence({ api, form, visitor, cluster }: Submission, alert: AlertFacts): Promise<Outcome> {
  const scope = scopesOf(alert).find(({ key }) => key === form.get('scope'));
  if (scope === undefined)
    return err({ status: 409, message: "the alert's tags have changed; choose again what to silence" });
  const reason = (form.get('reason') ?? '').trim();
  if (reason === '') return err({ status: 400, message: 'a silence needs a reason' });
  const person = personOf(visitor);
  const request = { match: scope.match, for: form.get('for') ?? '', reason, author: person.author };
  const read = readSilence(request, api.silences.wallMs(), () => [alert, ...cluster.firing.map(matchedOf)]);
  if (!read.ok) return err({ status: 400, message: read.error });
  const wanted = read.value.silence;
  const isMade = api.silences
    .list()
    .some(
      ({ status, match, end, ...one }) =>
        status === 'active' &&
        one.reason === reason &&
        one.author === person.author &&
        Math.abs(Date.parse(end ?? '') - (wanted.endMs ?? 0)) < doubleTapMs &&
        isDeepStrictEqual(match, scope.match),
    );
  if (isMade) return ok(undefined);
  const made = await api.silences.add(wanted, person);
  return made.ok ? ok(undefined) : made;
}
