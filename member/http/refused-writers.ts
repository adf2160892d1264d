/**
 * Tells of writes that are refused because of their login. The writer logs that only on its own host, and the access log
 * is usually off. Anybody can cause these refusals, so they raise no alert, change no verdict and can't fill the log.
 */
import { fewNames } from '../base/text/few-names.ts';
import { finding, type Warning } from '../health/warnings/warning.ts';
import type { Logger } from '../io/log/log.ts';
import type { Statistic } from '../io/metrics/statistics.ts';
import type { Refusal } from '../services/users/permissions.ts';

const recentMs = 300_000;
const logPauseMs = 60_000;

interface Cause {
  /** For the log. It names only users that exist. Any other name may be a password, or a part of one. */
  readonly logged: string;
  /** For the note. Logins that may not list the users can read that, so it doesn't show who exists. */
  readonly noted: string;
}

export class RefusedWriters {
  readonly #logger: Logger;
  /** Each cause, and when it was last seen. There are at most two for each user, and two more. */
  readonly #causes = new Map<string, Cause & { readonly atMs: number }>();
  #count = 0;
  #loggedCount = 0;
  #quietUntilMs = Number.NEGATIVE_INFINITY;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  note(refusal: Refusal, host: string, nowMs: number): void {
    // The member could not check that login, so it may be right.
    if (refusal.status === 503) return;

    const cause = causeOf(refusal);
    this.#count++;
    this.#causes.set(cause.logged, { ...cause, atMs: nowMs });
    if (nowMs < this.#quietUntilMs) return;

    this.#logger.error(
      'refused writes because of their login',
      ['count', this.#count - this.#loggedCount],
      ['logins', this.#recentCauses('logged', nowMs).join(', ')],
      ['last_host', host],
    );
    this.#loggedCount = this.#count;
    this.#quietUntilMs = nowMs + logPauseMs;
  }

  warnings(nowMs: number): readonly Warning[] {
    const causes = this.#recentCauses('noted', nowMs);
    if (causes.length === 0) return [];

    return [finding('write-logins-refused', [], `writes were refused because of their login: ${fewNames(causes)}`)];
  }

  statistic(): Statistic {
    return { name: 'write_logins', tags: {}, values: { refused: this.#count } };
  }

  /** In the order of the alphabet, so that all members say the same. */
  #recentCauses(wording: keyof Cause, nowMs: number): readonly string[] {
    const recent = [...this.#causes.values()].filter(({ atMs }) => nowMs - atMs < recentMs);
    const texts = new Set(recent.map((cause) => cause[wording]));
    return [...texts].sort();
  }
}

const noLogin = 'no valid login';
const wrongToken = "a subscription's wrong token";

function causeOf({ login, wrongLogin }: Refusal): Cause {
  if (login !== undefined)
    return { logged: `a missing permission of the user ${login}`, noted: 'a missing permission' };
  if (wrongLogin === undefined) return { logged: noLogin, noted: noLogin };
  if (wrongLogin.kind !== 'password') return { logged: wrongToken, noted: wrongToken };
  return { logged: `a wrong password for the user ${wrongLogin.user}`, noted: noLogin };
}
