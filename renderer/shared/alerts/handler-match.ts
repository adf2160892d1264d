/** Evaluates a handler's `match` with the members' own code. */
import type { AlertRecord } from '../../../electron/contract/state.ts';
import type { MatchContext, Matcher } from '../../../member/alerts/model/event.ts';
import { levels } from '../../../member/alerts/model/publication.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { localZone } from '../../../member/base/time/time-zone.ts';
import { compileMatch, type MatchRuntime } from '../../../member/handlers/match.ts';
import { wallNow } from '../../ui/clock.ts';

const runtime: MatchRuntime = {
  nowMs: () => performance.now(),
  wallNs: () => BigInt(wallNow()) * 1_000_000n,
  zone: localZone(),
  backEnd: 'closures',
};
const keptMatchers = 200;
const matchers = new Map<string, Result<Matcher, string>>();

/** A handler's compiled `match` expression. An empty expression matches everything. */
export function matcherOf(match: string): Result<Matcher, string> {
  const known = matchers.get(match);
  if (known !== undefined) return known;
  const matcher: Result<Matcher, string> = match.trim() === '' ? ok(() => ok(true)) : compileMatch(match, runtime);
  if (matchers.size >= keptMatchers) matchers.clear();
  matchers.set(match, matcher);
  return matcher;
}

/** Null if no member has reported the event's details. */
export function contextOf({ level, task, facts }: AlertRecord, changed: boolean): MatchContext | null {
  return (
    facts && {
      level: levels.indexOf(level),
      changed,
      name: facts.name,
      taskName: task,
      durationNs: BigInt(facts.duration),
      tags: facts.tags,
      fields: {},
    }
  );
}
