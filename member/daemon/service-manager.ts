/**
 * Notifies systemd when the member is ready (`Type=notify`), then sends regular heartbeats (`WatchdogSec=`). Node can't
 * write to systemd's notification socket, so this runs `systemd-notify`.
 */
import { execFile } from 'node:child_process';
import type { Logger } from '../io/log/log.ts';

export function tellServiceManager(
  environment: Readonly<Record<string, string | undefined>>,
  logger: Pick<Logger, 'error'>,
): void {
  if ((environment['NOTIFY_SOCKET'] ?? '') === '') return;
  const tell = (state: string): void => {
    execFile('systemd-notify', [state], (error) => {
      if (error !== null)
        logger.error("cannot report the member's state to systemd", ['state', state], ['err', error.message]);
    });
  };
  tell('READY=1');
  const watchdogMs = Number(environment['WATCHDOG_USEC'] ?? 0) / 1_000;
  if (watchdogMs > 0) setInterval(() => tell('WATCHDOG=1'), watchdogMs / 2).unref();
}
