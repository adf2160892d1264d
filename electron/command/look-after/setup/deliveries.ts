/** What became of the test alert, or of its OK, according to the cluster's history. Has no side effects. */
import type { HandlerResult, HistoryChange, HistoryPage } from '../../../../member/api/history.ts';
import { forwardingKinds } from '../../../../member/base/alerts/history-words.ts';
import { shortName } from './cluster-checks.ts';

export interface Deliveries {
  /** Whether a handler, or a group, has yet to send. That is also so while the history lacks the event. */
  readonly isPending: boolean;
  /** The members that have sent. */
  readonly senders: readonly string[];
  /** The handlers whose receivers have accepted. A handler that only feeds another topic is none of them. */
  readonly accepted: readonly string[];
  /** One sentence for each handler that should have delivered, and has not. */
  readonly failures: readonly string[];
  /** The handlers that had nothing to send. */
  readonly skipped: readonly string[];
}

/** `topic` is the rule's. Other entries come from global services, and from topics that the rule's topic feeds. */
export function deliveriesOf(page: HistoryPage, { level, topic }: Pick<HistoryChange, 'level' | 'topic'>): Deliveries {
  const changes = page.entries.filter((entry) => entry.kind === 'change').filter((change) => change.level === level);
  const direct = changes.flatMap(namedResults);
  const grouped = direct.flatMap(({ group }) => latestResults(group?.message?.handlers ?? []));
  const results = [...direct, ...grouped];

  const isPending =
    !changes.some((change) => change.topic === topic) ||
    changes.some(({ outcome }) => outcome === 'waiting' || outcome === 'unknown') ||
    results.some(({ outcome }) => outcome === 'waiting') ||
    direct.some(({ kind, outcome, group }) => kind === 'group' && outcome === 'accepted' && !group?.message);

  const accepted = results.filter(({ kind, outcome }) => outcome === 'accepted' && !forwardingKinds.has(kind));
  const skipped = results.filter(({ outcome }) => outcome === 'not-matched');
  return {
    isPending,
    senders: sorted(accepted.map(({ member }) => shortName(page.members[member] ?? member))),
    accepted: sorted(accepted.map(({ handler }) => handler)),
    failures: sorted(results.flatMap((result) => failureOf(result) ?? [])),
    skipped: sorted(skipped.map(({ handler }) => handler)),
  };
}

/** A global service's handler has an ID that nobody has chosen, so it goes by its kind. */
function namedResults({ topic, handlers }: HistoryChange): readonly HandlerResult[] {
  const results = latestResults(handlers);
  const isOfScript = /^(script|main):/.test(topic);
  return isOfScript ? results.map((result) => ({ ...result, handler: result.kind })) : results;
}

/** A handler's results are in the order of time, and only the last one holds. */
function latestResults(results: readonly HandlerResult[]): readonly HandlerResult[] {
  return [...new Map(results.map((result) => [result.handler, result])).values()];
}

const sorted = (texts: readonly string[]): readonly string[] => [...new Set(texts)].toSorted();

/** A member's error says what to check. */
function failureOf({ handler, outcome, error, reason, 'held-by': heldBy }: HandlerResult): string | null {
  const cause = error ?? reason;
  const detail = cause === undefined ? '' : `: ${cause}`;

  switch (outcome) {
    case 'refused':
      return `${handler} was refused${detail}.`;
    case 'given-up':
      return `${handler} has given up${detail}.`;
    case 'waiting':
      return `${handler} is still trying${detail}.`;
    case 'held':
      return `${handler} was held back by the ${heldBy?.kind ?? 'silence'} ${heldBy?.id ?? ''}.`;
    case 'unknown':
      return `It is unknown whether ${handler} has delivered.`;
    case 'accepted':
    case 'not-matched':
    case 'no-handler':
      return null;
  }
}
