/**
 * The record of changes: one line of the log for each change, backup and login, at any log level (rule D27).
 *
 * If changes, backups or logins to the page are refused, a member logs up to 100 of them at once, and then one a
 * minute. The line `more refused requests` counts the rest. Requests with and without a valid login have separate
 * limits.
 */
import type { LogField } from './log-event.ts';

export interface AuditEntry {
  /** Empty if nobody has logged in. */
  readonly user: string;
  /** Whether the caller has proved who it is. */
  readonly isKnown: boolean;
  readonly from: string;
  /** The address that a proxy has named. Anybody who reaches the member directly can claim one. */
  readonly forwardedFor: string | undefined;
  readonly action: string;
  /** Names and IDs that say more about the action. Never a text that could hold a secret. */
  readonly details: Readonly<Record<string, string>>;
  readonly status: number;
  /** A request that has `failed` may have changed something. One that was `refused` has not. */
  readonly result: 'done' | 'refused' | 'failed';
}

export interface AuditOptions {
  readonly write: (message: string, ...fields: LogField[]) => void;
  /** Gets each entry that is written. */
  readonly onEntry?: (entry: AuditEntry) => void;
  readonly nowMs: () => number;
  /** Calls `run` once after the delay. */
  readonly later: (run: () => void, delayMs: number) => void;
}

/** Refusals get this many lines at once, and then one for each `refillMs`. */
const burst = 100;
const refillMs = 60_000;
const [longestAction, longestValue] = [500, 200];

interface Allowance {
  lines: number;
  atMs: number;
  skipped: number;
}

export class AuditLog {
  readonly #options: AuditOptions;
  /** Strangers can't use up the lines of those who have logged in. */
  readonly #allowances: Readonly<Record<'strangers' | 'users', Allowance>>;

  constructor(options: AuditOptions) {
    this.#options = options;
    const full = (): Allowance => ({ lines: burst, atMs: options.nowMs(), skipped: 0 });
    this.#allowances = { strangers: full(), users: full() };
  }

  record(entry: AuditEntry): void {
    const { user, isKnown, from, forwardedFor, action, details, status, result } = entry;
    if (result === 'refused' && !this.#takeLine(isKnown ? 'users' : 'strangers')) return;
    this.#options.onEntry?.(entry);
    const more = Object.entries({ ...details, 'forwarded-for': forwardedFor ?? '' }).filter(
      ([, value]) => value !== '',
    );
    this.#options.write(
      'audit',
      ['user', clipped(user, longestValue) || '-'],
      ['from', from],
      ['action', clipped(action, longestAction)],
      ['result', result],
      ['status', status],
      ...more.map(([name, value]): LogField => [name, clipped(value, longestValue)]),
    );
  }

  #takeLine(callers: 'strangers' | 'users'): boolean {
    const { nowMs, later, write } = this.#options;
    const allowance = this.#allowances[callers];
    allowance.lines = Math.min(burst, allowance.lines + (nowMs() - allowance.atMs) / refillMs);
    allowance.atMs = nowMs();
    if (allowance.lines >= 1) {
      allowance.lines--;
      return true;
    }
    if (++allowance.skipped === 1)
      later(() => {
        write('audit', ['action', 'more refused requests'], ['callers', callers], ['count', allowance.skipped]);
        allowance.skipped = 0;
      }, refillMs);
    return false;
  }
}

function clipped(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}
