/** Asks the host one question about a rule, and repeats it while the window is visible. */
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { ViewJob } from '../../../member/api/rule-view.ts';
import type { ViewAnswer } from '../../../member/base/rules/rule-view.ts';
import { wallNow } from '../../ui/clock.ts';
import type { ViewFailure } from './view-trouble.ts';

type PolledRange = Pick<ViewJob, 'lengthMs'> & { readonly toMs?: number; readonly only?: ViewJob['only'] };

/** When the newest points of a range were last asked for, on the clock of `performance.now()`. */
export interface LastRead {
  readonly range: PolledRange;
  readonly atMs: number;
}

interface PollerOptions {
  readonly bridge: Pick<LabBridge, 'request'>;
  readonly job: Omit<ViewJob, 'ticket' | 'lengthMs' | 'toMs' | 'isLive' | 'reads'>;
  /** Without `toMs`, it ends now. Only such a range is refreshed. */
  readonly range: PolledRange;
  /** Null never asks for the newest points. */
  readonly everyMs: number | null;
  /** If true, the host replays only the points that it has kept. */
  readonly isHalted: boolean;
  /** It outlasts the poller, so that an edit of the script doesn't read the points again. */
  readonly lastRead: { current: LastRead | null };
  /** Called even after `stop`, because InfluxDB's failure concerns later questions too. */
  readonly onFailure: (failure: ViewFailure) => void;
  readonly onAnswer: (answer: ViewAnswer) => void;
}

const typingPauseMs = 200;
const hiddenPauseMs = 1_000;
/** The pause after a replay is at least this many times its duration, so a heavy rule is replayed less often. */
const backOffFactor = 4;

/** Several windows may share a host. */
const ticketPrefix = String(performance.timeOrigin);
let ticketCount = 0;

export class ViewPoller {
  readonly #options: PollerOptions;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Names the question that the host is working on. */
  #ticket: string | undefined;
  #isStopped = false;

  constructor(options: PollerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#schedule(typingPauseMs, 'first');
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    if (this.#ticket !== undefined) void this.#options.bridge.request('backtest.withdraw', { ticket: this.#ticket });
  }

  #schedule(pauseMs: number, turn: 'first' | 'refresh'): void {
    this.#timer = setTimeout(() => void this.#poll(turn), pauseMs);
  }

  async #poll(turn: 'first' | 'refresh'): Promise<void> {
    const { range, everyMs, isHalted, lastRead, onFailure, onAnswer } = this.#options;
    if (document.hidden) return this.#schedule(hiddenPauseMs, 'refresh');

    const startedMs = performance.now();
    const isNewRange = lastRead.current?.range !== range;
    const wantsNewest = turn === 'refresh' || (isNewRange && everyMs !== null);
    if (wantsNewest) lastRead.current = { range, atMs: startedMs };

    const reads = wantsNewest ? 'newest' : 'missing';
    const answer = await this.#ask(isHalted ? 'nothing' : reads);
    if (answer.kind === 'failed') onFailure(answer);
    if (this.#isStopped) return;

    onAnswer(answer);
    if (range.toMs !== undefined || isHalted || everyMs === null) return;

    const nowMs = performance.now();
    const dueMs = (lastRead.current?.atMs ?? -Infinity) + everyMs;
    this.#schedule(Math.max(dueMs - nowMs, backOffFactor * (nowMs - startedMs)), 'refresh');
  }

  async #ask(reads: ViewJob['reads']): Promise<ViewAnswer> {
    const { bridge, job, range } = this.#options;

    this.#ticket = `${ticketPrefix} ${++ticketCount}`;

    const answer = await bridge.request('backtest.sight', {
      ticket: this.#ticket,
      ...job,
      ...(range.only && { only: range.only }),
      lengthMs: Math.round(range.lengthMs),
      toMs: Math.floor(range.toMs ?? wallNow()),
      isLive: range.toMs === undefined,
      reads,
    });

    this.#ticket = undefined;

    return answer.ok ? answer.value : { kind: 'failed', cause: 'unreachable', message: answer.error.message };
  }
}
