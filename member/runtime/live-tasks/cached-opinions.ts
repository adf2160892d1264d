/**
 * Gives the other members' last answer about an alert at once, and asks them again in the background. It serves callers
 * that can't wait, such as the alerts core. Times are of the monotonic clock.
 */
import type { Opinion, Question } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { grouped } from '../../base/values/grouped.ts';
import type { ClockPort } from '../ports.ts';
import { askAll, type OpinionPeers } from '../peer-questions/opinion-peers.ts';
import { getOpinions } from '../peer-questions/questions.ts';
import { mostQuestions } from './second-opinions.ts';

export interface CachedOpinionsOptions<Verdict> {
  readonly clock: ClockPort;
  /** Whom to ask about a task. Questions for the same object share their calls. */
  readonly peersOf: (task: string) => OpinionPeers;
  /** The members are asked again once the last question is this old. */
  readonly askAgainMs: Millis;
  /** What counts until the first answers have come. */
  readonly unknown: Verdict;
  /** An opinion is undefined if its member has not answered. */
  readonly judge: (question: Question, opinions: readonly (Opinion | undefined)[]) => Verdict;
}

interface Answer<Verdict> {
  verdict: Verdict;
  askedMs: Millis;
  forgetAtMs: Millis;
}

export class CachedOpinions<Verdict> {
  readonly #options: CachedOpinionsOptions<Verdict>;
  readonly #answers = new Map<string, Answer<Verdict>>();
  /** The questions for the next calls. Those from one turn of the event loop share them. */
  readonly #unasked: { readonly question: Question; readonly answer: Answer<Verdict> }[] = [];

  constructor(options: CachedOpinionsOptions<Verdict>) {
    this.#options = options;
  }

  /** `key` names what the question is about. An answer that is older than `maxAgeMs` doesn't count. */
  get(key: string, question: Question, maxAgeMs: Millis): Verdict {
    const { clock, askAgainMs, unknown } = this.#options;
    const nowMs = clock.nowMs();
    const known = this.#answers.get(key);
    const isUsable = known !== undefined && nowMs - known.askedMs <= maxAgeMs;
    const answer = isUsable ? known : { verdict: unknown, askedMs: Number.NEGATIVE_INFINITY, forgetAtMs: 0 };
    answer.forgetAtMs = Math.max(known?.forgetAtMs ?? 0, nowMs + maxAgeMs);
    if (nowMs - answer.askedMs < askAgainMs) return answer.verdict;

    answer.askedMs = nowMs;
    this.#answers.set(key, answer);
    this.#unasked.push({ question, answer });
    if (this.#unasked.length === 1) clock.afterPendingIo(() => this.#ask(nowMs));
    return answer.verdict;
  }

  #ask(nowMs: Millis): void {
    const { peersOf, judge } = this.#options;
    for (const [key, { forgetAtMs }] of this.#answers) if (nowMs > forgetAtMs) this.#answers.delete(key);

    for (const [peers, all] of grouped(this.#unasked.splice(0), ({ question }) => peersOf(question.task))) {
      for (let from = 0; from < all.length; from += mostQuestions) {
        const part = all.slice(from, from + mostQuestions);
        const questions = part.map(({ question }) => question);

        askAll(peers, getOpinions(questions), (answers) => {
          for (const [index, { question, answer }] of part.entries()) {
            const opinions = answers.map((opinionsOfMember) => opinionsOfMember?.[index]);
            answer.verdict = judge(question, opinions);
          }
        });
      }
    }
  }
}
