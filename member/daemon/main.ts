/**
 * `kapacitord run`: the process that hosts a member. It reads the configuration, opens the log and runs the member. It
 * stops the member on a signal, a request from the lab, or a fatal error. A clean shutdown takes at most 30 s. A second
 * signal terminates the process immediately.
 */
import type { ToMember } from '../api/private-channel.ts';
import { errorStack } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { version } from '../base/commands/version.ts';
import { measureWorkWith } from '../base/cores/work.ts';
import { openLineSink } from '../io/log/line-sink.ts';
import { createLog, type Log } from '../io/log/log.ts';
import { parseLogLevel } from '../io/log/log-event.ts';
import { readConfig, type Invocation } from './config-file.ts';
import { freeze } from './freeze.ts';
import { idleOptions } from './idle-options.ts';
import { openLabChannel, type LabChannel } from './lab-channel.ts';
import { keepPidFile } from './pid-file.ts';
import { isHeapFull } from '../io/heap/heap.ts';
import { startProfiles } from '../io/profiling/profiles.ts';
import { readRestrictions } from './restrictions.ts';
import { runMember, type RunningDaemon } from './run-member.ts';
import { tellServiceManager } from './service-manager.ts';
import { systemClock } from '../io/clock/system-clock.ts';

const stopLimitMs = 30_000;
/**
 * The exit status of a member that must not rejoin its cluster, for example because another member uses its ID. It is
 * listed in `RestartPreventExitStatus` in `kapacitor.service`, so systemd does not restart the member.
 */
const stayOutStatus = 3;

export async function runDaemon(options: Invocation): Promise<void> {
  measureWorkWith(() => process.cpuUsage().user / 1_000, isHeapFull);
  const channel = openLabChannel();
  const started = await start(options, channel);
  if (started.ok) return;
  process.stderr.write(`run: ${started.error}\n`);
  channel.tell({ kind: 'failed', reason: started.error });
  process.exitCode = 1;
  channel.close();
  // Handles left open by a partly started member must not keep the process alive.
  setImmediate(() => process.exit(1));
}

async function start(options: Invocation, channel: LabChannel): Promise<Result<void, string>> {
  const loaded = readConfig(options);
  if (!loaded.ok) return loaded;
  const { config, hasHostname, hasInfluxdb, warnings, mistyped } = loaded.value;
  const restrictions = readRestrictions(options.flags);
  if (!restrictions.ok) return restrictions;
  const sink = openLineSink(config.logging.file);
  if (!sink.ok) return sink;
  const log = createLog({
    sink: sink.value,
    level: parseLogLevel(config.logging.level) ?? 'debug',
    now: systemClock.wallMs,
  });
  const profiles = startProfiles(options.flags.get('cpuprofile'), options.flags.get('memprofile'));
  const life = new Life({ log, channel, reopenLog: () => sink.value.reopen(), atEnd: () => profiles.write() });
  log.info('starting', ['version', version.product], ['as', version.compatible], ['pid', process.pid]);
  for (const warning of [...warnings, ...restrictions.value.warnings, ...idleOptions(config)])
    log.error('configuration', ['warning', warning]);
  const running = await runMember({
    config,
    restrictions: restrictions.value,
    log,
    isLabMember: channel.isOpen,
    hasHostname,
    hasInfluxdb,
    mistyped,
    links: channel.linksAtStart,
    faults: channel.faultsAtStart,
    commandLine: process.argv,
    onFatal: (reason) => life.fail(reason),
    onStayOut: (reason) => life.fail(reason, stayOutStatus),
  }).catch((error: unknown) => err(errorStack(error)));
  if (!running.ok) return giveUp(log, running.error);
  const pidFile = options.flags.get('pidfile') ?? '';
  // The pid file is written only after the ports are bound. A second process fails to bind them, so it can't overwrite
  // the first process's pid file.
  const kept = pidFile === '' ? ok(undefined) : keepPidFile(pidFile);
  if (!kept.ok) return giveUp(log, kept.error);
  life.lead(running.value);
  tellServiceManager(options.environment, log);
  return kept;
}

async function giveUp(log: Log, reason: string): Promise<Result<void, string>> {
  log.error('cannot start', ['err', reason]);
  await log.close();
  return err(reason);
}

interface Surroundings {
  readonly log: Log;
  readonly channel: LabChannel;
  readonly reopenLog: () => Result<void, string>;
  readonly atEnd: () => Promise<void>;
}

/** Handles the process's signals, fatal errors and orders from the lab, and shuts the member down. */
class Life {
  private readonly log: Log;
  private readonly channel: LabChannel;
  private readonly surroundings: Surroundings;
  private daemon: RunningDaemon | undefined;
  private isEnding = false;

  constructor(surroundings: Surroundings) {
    const { log, channel } = surroundings;
    this.surroundings = surroundings;
    this.log = log;
    this.channel = channel;
    process.on('SIGINT', () => this.onSignal('SIGINT'));
    process.on('SIGTERM', () => this.onSignal('SIGTERM'));
    process.on('SIGHUP', () => this.reload());
    process.on('SIGQUIT', () => this.quit());
    // This listener also keeps SIGUSR1 from starting Node's debugger, which any local user could connect to.
    process.on('SIGUSR1', () => this.reopenLog());
    process.on('uncaughtException', (error) => this.fail(`uncaught: ${error.stack ?? error.message}`));
    process.on('unhandledRejection', (reason) => this.fail(`unhandled: ${errorStack(reason)}`));
  }

  /** Call this once the member has started. Tells the lab which addresses the member is listening on. */
  lead(daemon: RunningDaemon): void {
    this.daemon = daemon;
    this.channel.obey((order) => this.perform(order, daemon));
    this.channel.tell({
      kind: 'listening',
      memberId: daemon.memberId,
      clusterId: daemon.clusterId,
      ...daemon.addresses,
    });
  }

  /** Logs the reason and exits. Call this when the member can't continue. */
  fail(reason: string, status = 1): void {
    this.log.error('cannot continue', ['err', reason]);
    process.stderr.write(`run: ${reason.split('\n')[0] ?? ''}\n`);
    this.channel.tell({ kind: 'failed', reason });
    const limit = setTimeout(() => process.exit(status), 1_000);
    void this.log.close().then(() => {
      clearTimeout(limit);
      process.exit(status);
    });
  }

  private perform(order: ToMember, daemon: RunningDaemon): void {
    switch (order.kind) {
      case 'stop':
        return void this.end();
      case 'reload':
        return this.reload();
      case 'freeze':
        return freeze();
      case 'link-faults':
        return daemon.setLinkFaults(order);
      case 'member-faults':
        return daemon.setFaults(order);
      case 'redirect-alerts':
        return daemon.redirectAlerts(order);
      case 'list-services':
        return this.channel.tell({ kind: 'services', services: daemon.savedServices() });
      case 'thaw':
        // Nothing to do here. A frozen main thread receives no messages, so the lab thaws it by creating a file that a
        // helper thread polls for (see freeze.ts).
        return;
    }
  }

  private onSignal(signal: string): void {
    if (this.isEnding) {
      this.log.info('second signal, stopping immediately', ['signal', signal]);
      process.exit(1);
    }
    this.log.info('signal received, stopping', ['signal', signal]);
    void this.end();
  }

  /** Exits immediately, with the same exit status as Kapacitor 1.5.4. */
  private quit(): void {
    this.log.error('signal received, exiting immediately', ['signal', 'SIGQUIT']);
    process.exit(2);
  }

  /** Called on SIGHUP or when the lab requests it. */
  private reload(): void {
    this.reopenLog();
    this.log.info('reload requested');
    this.daemon?.reload();
  }

  private reopenLog(): void {
    const reopened = this.surroundings.reopenLog();
    if (reopened.ok) this.log.info('log file reopened');
    else this.log.error('still logging to the old file', ['err', reopened.error]);
  }

  private async end(): Promise<void> {
    if (this.isEnding) return;
    this.isEnding = true;
    const limit = setTimeout(() => {
      this.log.error('did not stop in time', ['limit', { durationNs: BigInt(stopLimitMs) * 1_000_000n }]);
      process.exit(1);
    }, stopLimitMs);
    await this.daemon?.stop();
    await this.surroundings.atEnd();
    this.log.info('stopped');
    await this.log.close();
    clearTimeout(limit);
    this.channel.close();
    process.exit(0);
  }
}
