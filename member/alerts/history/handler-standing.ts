/**
 * Says whether each handler has the level that an alert has now, whatever came between (rule D42). For example, a
 * handler that has refused a CRITICAL is still behind after the alert was silenced and came back. The list of firing
 * alerts, the on-call page, the app and *Send again* all go by this.
 *
 * A handler is behind if its last attempt at the alert's current level has failed. Beside an alert's last change, each
 * member remembers the attempts that no later one has outdated. Why: a host that flaps while it is held back makes
 * changes that no handler tries.
 */
import { lastResults, type Change, type HandlerResult } from '../model/notes.ts';

type Outcome = Pick<HandlerResult, 'handler' | 'outcome'>;

/** A change, as far as it matters here. */
interface LevelResults<Result> {
  readonly level: string;
  readonly results: readonly Result[];
}

/** Whether the handler has failed, and has no event left to retry. */
export function hasFailed({ outcome }: Pick<Outcome, 'outcome'>): boolean {
  return outcome === 'refused' || outcome === 'given-up';
}

const isAttempt = (result: Outcome): boolean => result.outcome === 'accepted' || hasFailed(result);

/**
 * One result for each handler, about the level of the last change. `changes` are one alert's, oldest first. A handler
 * that has not tried the last one is still behind if its last attempt at this level has failed. If that attempt was
 * accepted, it has the level as long as all changes since were held back.
 */
export function standingResults<Result extends Outcome>(changes: readonly LevelResults<Result>[]): readonly Result[] {
  const last = changes.at(-1);
  if (last === undefined) return [];

  const standing = new Map(lastResults(last).map((result) => [result.handler, result]));
  for (const { level, results } of withStandingAttempts(changes).slice(0, -1))
    for (const result of level === last.level ? results : []) {
      const own = standing.get(result.handler);
      if (own === undefined ? hasFailed(result) : own.outcome !== 'waiting') standing.set(result.handler, result);
    }

  return [...standing.values()];
}

/** The same changes, each with only those of its attempts that no later change has outdated. */
export function withStandingAttempts<One extends LevelResults<Outcome>>(changes: readonly One[]): readonly One[] {
  const tried = new Set<string>();
  const published = new Set<string>();
  const kept = changes.toReversed().map((change) => {
    const { level } = change;
    const isOvertaken = published.size > (published.has(level) ? 1 : 0);
    const attempts = lastResults(change).filter((one) => isAttempt(one) && !tried.has(`${level} ${one.handler}`));

    for (const { handler } of attempts) tried.add(`${level} ${handler}`);
    if (change.results.length === 0 || change.results.some(({ outcome }) => outcome !== 'held')) published.add(level);
    return { ...change, results: isOvertaken ? attempts.filter(hasFailed) : attempts };
  });

  return kept.reverse();
}

/** The change on which the handler has last tried this level, and how that went. */
export function lastAttempt(changes: readonly Change[], level: string, handler: string) {
  for (const change of changes.toReversed()) {
    const result = lastResults(change).find((one) => one.handler === handler && isAttempt(one));
    if (result !== undefined && change.level === level) return { change, result };
  }
  return undefined;
}

/** Places order the changes of one task, even if the members' clocks differ. */
export function oldestFirst(a: Change, b: Change): number {
  const arePlacesComparable = a.member === '' && a.task === b.task && a.placeNs !== b.placeNs;
  return arePlacesComparable ? Number(BigInt(a.placeNs) - BigInt(b.placeNs)) : a.ms - b.ms;
}
