/**
 * What each handler has made of the level that an alert has now, whatever came between (rule D42). Firing, the page,
 * the window and *Send again* all go by this.
 */
import { lastResults, type Change, type HandlerResult } from '../model/notes.ts';

type Outcome = Pick<HandlerResult, 'handler' | 'outcome'>;

interface Told<Result> {
  readonly level: string;
  readonly results: readonly Result[];
}

export function hasFailed({ outcome }: Pick<Outcome, 'outcome'>): boolean {
  return outcome === 'refused' || outcome === 'given-up';
}

const isAttempt = (result: Outcome): boolean => result.outcome === 'accepted' || hasFailed(result);

/**
 * One result for each handler, about the level of the last change. `changes` are one alert's, oldest first. A handler
 * that has not tried the last one is still behind if its last attempt at this level has failed. If that attempt was
 * accepted, it has the level as long as all changes since were held back.
 */
export function standingResults<Result extends Outcome>(changes: readonly Told<Result>[]): readonly Result[] {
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
export function withStandingAttempts<One extends Told<Outcome>>(changes: readonly One[]): readonly One[] {
  const [tried, published] = [new Set<string>(), new Set<string>()];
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
  const isPlaced = a.member === '' && a.task === b.task && a.placeNs !== b.placeNs;
  return isPlaced ? Number(BigInt(a.placeNs) - BigInt(b.placeNs)) : a.ms - b.ms;
}
