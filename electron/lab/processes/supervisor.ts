/**
 * Manages a lab's process table. It starts and controls child processes, and distinguishes requested exits from
 * crashes. Every change to a process is reported as an event. The lab starts and signals its members and influxd only
 * through this module.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { on } from 'node:events';
import type { FromMember, SavedService, ToMember } from '../../../member/api/private-channel.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { ProcessState } from '../../contract/state.ts';
import type { WatchdogLink } from './watchdog-link.ts';
import { type KeptLine, LogFile } from './log-file.ts';
import * as platform from './platform.ts';
import { exitOutcome, readFromMember, type Expected } from './process-exit.ts';

const answerLimitMs = 10_000;

export interface ProcessSpec {
  /** A name such as `kapacitor-1` or `influxd`, unique in the lab. */
  readonly name: string;
  readonly file: string;
  readonly words: readonly string[];
  readonly cwd: string;
  readonly environment: Readonly<Record<string, string>>;
  /**
   * True for members that run the app's bundled kapacitord. They use a private IPC channel to report when they are
   * ready to serve requests.
   */
  readonly hasChannel: boolean;
  /** Checks whether the process is serving requests yet. Polled every 100 ms if `hasChannel` is false. */
  readonly isServing: () => Promise<boolean>;
  readonly logFile: string;
}

export interface ProcessInfo {
  readonly name: string;
  readonly pid: number | null;
  readonly state: ProcessState;
  /** When this state began, in wall-clock milliseconds. */
  readonly since: number;
  readonly reason: string | null;
  readonly byFault: boolean;
}

export type ProcessEvent =
  | { readonly kind: 'process'; readonly info: ProcessInfo }
  | { readonly kind: 'log'; readonly name: string; readonly line: KeptLine }
  | { readonly kind: 'listening'; readonly name: string; readonly message: Extract<FromMember, { kind: 'listening' }> };

/** A busy laptop can need minutes. The limit exists only so that a command ends if the process hangs. */
const startLimitMs = 300_000;
const stopLimitMs = 10_000;
const pollIntervalMs = 100;
const lastOutputLimitMs = 300;

interface Entry {
  spec: ProcessSpec;
  info: ProcessInfo;
  log: LogFile;
  /** Null once the process has exited. */
  child: ChildProcess | null;
  /** The exit that the lab has asked for, if any. */
  expected: Expected;
  /** The error that the process or the system has reported. */
  failure: string | null;
  /** Called once the process is serving requests or has exited. */
  onStarted: ((result: Result<void, string>) => void) | null;
  /** The result of the current or most recent start. */
  started: Promise<Result<void, string>>;
  /** Each is called once, when the process has exited. */
  onGone: (() => void)[];
}

interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export class Supervisor {
  private readonly watchdog: WatchdogLink;
  private readonly emit: (event: ProcessEvent) => void;
  private readonly trueTime: (name: string, at: number) => number;
  private readonly table = new Map<string, Entry>();

  /** `trueTime` corrects a time on a process's clock, which the lab may have made wrong. */
  constructor(
    watchdog: WatchdogLink,
    emit: (event: ProcessEvent) => void,
    trueTime = (_name: string, at: number): number => at,
  ) {
    this.watchdog = watchdog;
    this.emit = emit;
    this.trueTime = trueTime;
  }

  info(name: string): ProcessInfo | null {
    return this.table.get(name)?.info ?? null;
  }

  /** Every process that this lab has started, whether or not it is still running. */
  get infos(): readonly ProcessInfo[] {
    return [...this.table.values()].map(({ info }) => info);
  }

  recentLog(name: string, count?: number): readonly KeptLine[] {
    return this.table.get(name)?.log.recent(count) ?? [];
  }

  /**
   * Resolves once the process is serving requests. If it fails to start, resolves with the reason. A second call waits
   * for the same attempt.
   */
  async start(spec: ProcessSpec): Promise<Result<void, string>> {
    const existing = this.table.get(spec.name);

    // A process that the lab is ending must be gone before it starts again.
    if (existing?.child && existing.expected !== null)
      await new Promise<void>((resolve) => existing.onGone.push(resolve));

    if (existing?.child) {
      if (existing.info.state === 'frozen') return err(`${spec.name} is frozen, not stopped`);
      return existing.started;
    }

    const entry = existing ?? this.newEntry(spec);
    entry.spec = spec;
    entry.expected = null;
    entry.failure = null;
    this.table.set(spec.name, entry);
    entry.started = this.spawn(entry);
    return entry.started;
  }

  crash(name: string): Promise<Result<void, string>> {
    return this.end(name, 'crash', (target) => platform.kill(target));
  }

  /** Stops a process cleanly, and kills it if that takes longer than 10 s. A frozen process is thawed first. */
  async stop(name: string, { byFault } = { byFault: false }): Promise<Result<void, string>> {
    if (this.table.get(name)?.info.state === 'frozen') this.thaw(name);
    return this.end(name, byFault ? 'stop' : 'end', (target) => platform.stop(target));
  }

  /** False as soon as the lab has begun to end the process, although it may still be running. */
  shouldAnswer(name: string): boolean {
    const entry = this.table.get(name);
    return entry?.info.state === 'running' && entry.expected === null;
  }

  freeze(name: string): Result<void, string> {
    const live = this.findInState(name, ['running']);
    if (!live.ok) return live;

    if (!platform.canFreeze(live.value.target))
      return err(`on Windows, only the bundled member can be frozen; crash or stop ${name} instead`);

    platform.freeze(live.value.target);
    this.change(live.value.entry, { state: 'frozen', byFault: true, reason: null });
    return ok(undefined);
  }

  thaw(name: string): Result<void, string> {
    const live = this.findInState(name, ['frozen']);
    if (!live.ok) return live;

    platform.thaw(live.value.target);
    this.change(live.value.entry, { state: 'running', byFault: false, reason: null });
    return ok(undefined);
  }

  /** Sends a message over a member's private channel. Does nothing if there is no open channel. */
  send(name: string, message: ToMember): void {
    const entry = this.table.get(name);
    if (entry?.child) platform.send({ process: entry.child, hasChannel: entry.spec.hasChannel }, message);
  }

  async askForServices(name: string): Promise<Result<readonly SavedService[], string>> {
    const child = this.table.get(name)?.child;
    if (!child) return err(`${name} is not running`);

    const messages = on(child, 'message', { signal: AbortSignal.timeout(answerLimitMs), close: ['exit'] });
    this.send(name, { kind: 'list-services' });

    try {
      for await (const [raw] of messages) {
        const message = readFromMember(raw);
        if (message?.kind === 'services') return ok(message.services);
      }
      return err(`${name} has ended`);
    } catch (error) {
      return err(`${name} did not list its services: ${errorText(error)}`);
    }
  }

  /** Removes a process from the lab. The process must have exited. */
  forget(name: string): void {
    const entry = this.table.get(name);
    if (entry === undefined || entry.child !== null) return;
    this.table.delete(name);
    entry.log.close();
  }

  /** Kills everything immediately. Used when a clean shutdown is not possible. */
  killAll(): void {
    for (const { child, spec } of this.table.values())
      if (child) platform.kill({ process: child, hasChannel: spec.hasChannel });
  }

  closeLogs(): void {
    for (const { log } of this.table.values()) log.close();
  }

  private newEntry(spec: ProcessSpec): Entry {
    return {
      spec,
      info: { name: spec.name, pid: null, state: 'stopped', since: Date.now(), reason: null, byFault: false },
      log: new LogFile({
        file: spec.logFile,
        onLine: (line) => this.emit({ kind: 'log', name: spec.name, line }),
        trueTime: (at) => this.trueTime(spec.name, at),
      }),
      child: null,
      expected: null,
      failure: null,
      onStarted: null,
      started: Promise.resolve(ok(undefined)),
      onGone: [],
    };
  }

  private spawn(entry: Entry): Promise<Result<void, string>> {
    const { spec } = entry;
    const child = spawn(spec.file, spec.words, {
      cwd: spec.cwd,
      env: spec.environment,
      detached: platform.spawnsOwnGroup,
      stdio: ['ignore', 'pipe', 'pipe', ...(spec.hasChannel ? (['ipc'] as const) : [])],
      windowsHide: true,
    });

    entry.child = child;
    if (child.pid !== undefined) this.watchdog.add(child.pid);

    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8');
      stream?.on('data', (chunk: string) => entry.log.write(chunk));
    }

    child.on('message', (message) => this.onMessage(entry, message));
    child.on('error', (error) => {
      entry.failure ??= error.message;
      // A process without a pid never started, so there will be no exit event.
      if (child.pid === undefined) this.markExited(entry, child, { code: null, signal: null });
    });

    child.on('exit', (code, signal) => this.afterExit(entry, child, { code, signal }));
    this.change(entry, { state: 'starting', pid: child.pid ?? null, reason: null, byFault: false });
    return new Promise((resolve) => {
      entry.onStarted = resolve;
      this.watchStart(entry, child);
    });
  }

  /** Waits, with a timeout, until the process is serving requests. */
  private watchStart(entry: Entry, child: ChildProcess): void {
    const deadline = Date.now() + startLimitMs;
    const poll = async (): Promise<void> => {
      const isStillStarting = entry.child === child && entry.info.state === 'starting';
      if (!isStillStarting) return;

      // A process with a channel is not asked, because it reports by itself that it listens.
      if (!entry.spec.hasChannel && (await entry.spec.isServing())) return this.markRunning(entry);

      if (Date.now() > deadline) {
        entry.failure = `it did not listen within ${startLimitMs / 60_000} minutes`;
        platform.kill({ process: child, hasChannel: entry.spec.hasChannel });
        return;
      }
      setTimeout(() => void poll(), pollIntervalMs);
    };
    void poll();
  }

  private onMessage(entry: Entry, raw: unknown): void {
    const message = readFromMember(raw);
    if (message?.kind === 'failed') entry.failure = message.reason;

    if (message?.kind === 'listening') {
      this.emit({ kind: 'listening', name: entry.spec.name, message });
      this.markRunning(entry);
    }
  }

  private markRunning(entry: Entry): void {
    if (entry.info.state !== 'starting') return;
    this.change(entry, { state: 'running' });
    entry.onStarted?.(ok(undefined));
    entry.onStarted = null;
  }

  /**
   * Waits for standard error to close, since it may still contain the reason for the exit. The wait is short, because a
   * grandchild may keep standard error open.
   */
  private afterExit(entry: Entry, child: ChildProcess, exit: Exit): void {
    let isDone = false;
    const done = (): void => {
      if (isDone) return;
      isDone = true;
      clearTimeout(timer);
      this.markExited(entry, child, exit);
    };

    const timer = setTimeout(done, lastOutputLimitMs);
    child.once('close', done);
  }

  private markExited(entry: Entry, child: ChildProcess, exit: Exit): void {
    // An entry outlives its processes, so a late event may be about one whose exit has been handled already.
    if (entry.child !== child) return;

    if (child.pid !== undefined) this.watchdog.remove(child.pid);
    entry.child = null;
    entry.log.flush();

    const outcome = exitOutcome({
      state: entry.info.state,
      expected: entry.expected,
      failure: entry.failure,
      ...exit,
      lastLines: entry.log.recent(5).map(({ text }) => text),
    });

    this.change(entry, { ...outcome, pid: null });
    entry.onStarted?.(err(outcome.reason ?? `it was stopped while starting`));
    entry.onStarted = null;
    for (const resolve of entry.onGone.splice(0)) resolve();
  }

  /** Resolves once `act` has ended the process. If that takes too long, the process is killed. */
  private async end(
    name: string,
    expected: Expected,
    act: (target: platform.Target) => void,
  ): Promise<Result<void, string>> {
    const live = this.findInState(name, ['starting', 'running', 'frozen']);
    if (!live.ok) return live;

    const { entry, target } = live.value;
    entry.expected = expected;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(() => platform.kill(target), stopLimitMs);
      entry.onGone.push(() => {
        clearTimeout(timer);
        resolve();
      });
      act(target);
    });
    return ok(undefined);
  }

  private findInState(
    name: string,
    states: readonly ProcessState[],
  ): Result<{ entry: Entry; target: platform.Target }, string> {
    const entry = this.table.get(name);
    if (entry === undefined) return err(`there is no ${name} in this lab`);
    if (!entry.child || !states.includes(entry.info.state))
      return err(`${name} is ${entry.info.state}, not ${states.join(' or ')}`);
    return ok({ entry, target: { process: entry.child, hasChannel: entry.spec.hasChannel } });
  }

  private change(entry: Entry, part: Partial<ProcessInfo>): void {
    entry.info = { ...entry.info, ...part, since: Date.now() };
    this.emit({ kind: 'process', info: entry.info });
  }
}
