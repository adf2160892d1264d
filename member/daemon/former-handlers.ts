/** Runs the deletion of former handlers on the system's clock, and logs it. */
import { systemClock } from '../io/clock/system-clock.ts';
import type { Log } from '../io/log/log.ts';
import { FormerHandlers } from '../runtime/topics/former-handlers.ts';
import type { Member } from './compose/member.ts';

export function watchFormerHandlers(member: Member, log: Log): { dispose(): void } {
  const logger = log.with(['service', 'alert']);
  const startTimer = (delayMs: number, run: () => void) => {
    const timer = setTimeout(run, delayMs);
    return { cancel: () => clearTimeout(timer) };
  };

  const formers = new FormerHandlers({
    member,
    clock: { nowMs: systemClock.nowMs, startTimer },
    onDeleted: ({ topic, id }) =>
      logger.info('deleted a former handler that has nothing more to send', ['topic', topic], ['handler', id]),
    onError: ({ topic, id }, error) =>
      logger.debug('failed to delete a former handler', ['topic', topic], ['handler', id], ['err', error]),
  });
  return { dispose: () => formers.stop() };
}
