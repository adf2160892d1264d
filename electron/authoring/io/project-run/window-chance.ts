/** Keeps a maintenance window from failing a test whose data only happens to begin in it (tests-and-backtests.md). */
import { weeklyMinutes, type Schedule } from '../../../../member/alerts/model/schedule.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { hasPassed, type RunProjectTest } from '../script-tests/test-folder.ts';

const weekMinutes = 7 * 24 * 60;
const advice =
  'a window in silences/ holds an expected message back, so --update keeps this test. ' +
  'If the window is right, move the data out of it, for example with a line such as start 2026-01-01T12:00:00Z';

/** A window that is open most of the time is not met by chance. Nights of 14 hours are still below that. */
function isMostlyOpen({ startMs, endMs, weekly }: Schedule): boolean {
  return (weekly === null ? ((endMs ?? Infinity) - startMs) / 60_000 : weeklyMinutes(weekly)) > 0.6 * weekMinutes;
}

/** The first run has all windows, because a test may be about one. */
export function mindingWindows(run: RunProjectTest): RunProjectTest {
  return async (test, content) => {
    const { project, isUndated = false } = content;
    const runWith = (silences: typeof project.silences) => run(test, { ...content, project: { ...project, silences } });
    let judged = await run(test, content);
    if (hasPassed(judged) || project.silences.length === 0) return judged;
    const missingIn = (one: typeof judged): number => (one.ok ? one.value.missing.length : Infinity);
    const lasting = project.silences.filter(({ silence }) => !isUndated || isMostlyOpen(silence));
    if (lasting.length < project.silences.length) {
      const outside = await runWith(lasting);
      if (missingIn(outside) <= missingIn(judged)) judged = outside;
    }
    if (!judged.ok || missingIn(judged) === 0 || lasting.length === 0) return judged;
    const isMuted = missingIn(await runWith([])) < missingIn(judged);
    return isMuted ? ok({ ...judged.value, isMuted, doubts: [...judged.value.doubts, advice] }) : judged;
  };
}
