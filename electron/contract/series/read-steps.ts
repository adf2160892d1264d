/** Reads what one field does over time, such as `60 for 5m, to 98 over 10m, gap for 1m` (tests-and-backtests.md). */
import { parseLongDuration } from '../../../member/base/time/duration.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Course, SeriesField, Step } from './series.ts';

/** `at` is an offset in the text of the steps. */
interface StepsProblem {
  readonly at: number;
  readonly message: string;
}

type Read<T> = Result<T, StepsProblem>;

interface Token {
  readonly text: string;
  readonly at: number;
}

/** A step as it is written. A null `from` continues from the step before. */
type Written = { readonly at: number; readonly seconds: number | null } & (
  | Exclude<Course, { kind: 'line' }>
  | { readonly kind: 'slope'; readonly from: number | null; readonly perSecond: number }
  | { readonly kind: 'ramp'; readonly from: number | null; readonly to: number }
);

const mostSteps = 10_000;
const deepestGroup = 10;
const numberForm = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?i?$/i;
const isLiteral = (text: string): boolean => /^(?:true|false|"(?:[^"\\]|\\.)*")$/.test(text);

/** Whole seconds above 0, or undefined. */
export function secondsOf(text: string): number | undefined {
  const ns = parseLongDuration(text) ?? 0n;
  return ns > 0n && ns % 1_000_000_000n === 0n ? Number(ns / 1_000_000_000n) : undefined;
}

/** `every` is the time between two points, in seconds. */
export function readSteps(
  text: string,
  every: number,
): Read<Omit<SeriesField, 'name'> & { readonly warnings: readonly StepsProblem[] }> {
  const all = Array.from(
    text.matchAll(/"(?:[^"\\]|\\.)*"?|#.*|(?<![\d.])\d[\d.]*(?:,\d+)+|[(),]|[^\s(),"#]+/g),
    (found) => ({
      text: found[0],
      at: found.index,
    }),
  );
  const tokens = all.filter((token) => !token.text.startsWith('#'));
  const repeats = tokens.at(-1)?.text === 'repeat' && tokens.at(-2)?.text === ',';
  const reader = new StepReader(repeats ? tokens.slice(0, -2) : tokens, every);
  const written = reader.all();
  if (!written.ok) return written;
  const isInteger = reader.values.some((token) => numberForm.test(token.text) && /i$/i.test(token.text));
  const mixed = mixedTypes(reader.values, isInteger);
  if (mixed !== null) return err(mixed);
  const timed = inTime(written.value, every, repeats);
  if (!timed.ok) return timed;
  return ok({ ...timed.value, isInteger, repeats, warnings: unfinishedRamps(written.value, timed.value.steps) });
}

/** The point at a ramp's end belongs to the next step. So the ramp's value is reached only if that step has it. */
function unfinishedRamps(written: readonly Written[], steps: readonly Step[]): readonly StepsProblem[] {
  const found = new Map<number, StepsProblem>();
  for (const [index, one] of written.entries()) {
    const [own, next] = [steps[index], steps[(index + 1) % steps.length]];
    if (one.kind !== 'ramp' || own?.kind !== 'line' || own.perSecond === 0) continue;
    const following = next?.kind === 'line' ? [next.from] : next?.kind === 'between' ? [next.low, next.high] : [];
    if (following.some((value) => (value - one.to) * own.perSecond >= 0)) continue;
    const message = `this ramp stops one point short of ${one.to}. To write that value, add ", ${one.to}" after it`;
    found.set(one.at, { at: one.at, message });
  }
  return [...found.values()];
}

class StepReader {
  /** The values among the tokens that have been read. */
  readonly values: Token[] = [];
  private readonly tokens: readonly Token[];
  private readonly every: number;
  private index = 0;

  constructor(tokens: readonly Token[], every: number) {
    this.tokens = tokens;
    this.every = every;
  }

  all(): Read<readonly Written[]> {
    const steps = this.list(0);
    return steps.ok && this.next.text !== '' ? this.expected('a comma before the next step') : steps;
  }

  /** At the end, its text is empty. */
  private get next(): Token {
    const last = this.tokens.at(-1);
    return this.tokens[this.index] ?? { text: '', at: last === undefined ? 0 : last.at + last.text.length };
  }

  private take(word: string): boolean {
    if (this.next.text !== word) return false;
    this.index++;
    return true;
  }

  private expected(what: string): Read<never> {
    const { text, at } = this.next;
    return err({ at, message: `expected ${what}${text === '' ? '' : `, not ${text}`}${hintFor(text)}` });
  }

  private list(depth: number): Read<readonly Written[]> {
    const steps: Written[] = [];
    do {
      const { at } = this.next;
      const more = this.tokens[this.index + 1]?.text === 'times' ? this.group(depth + 1) : this.step();
      if (!more.ok) return more;
      if (steps.push(...[more.value].flat()) > mostSteps) return err(tooManySteps(at));
    } while (this.take(','));
    return ok(steps);
  }

  private group(depth: number): Read<readonly Written[]> {
    const { text, at } = this.next;
    if (!/^[1-9]\d*$/.test(text)) return this.expected('a whole number above 0 before "times"');
    if (depth > deepestGroup) return err({ at, message: `"times" can be nested at most ${deepestGroup} deep` });
    this.index += 2;
    if (!this.take('(')) return this.expected('( and the steps to repeat');
    const steps = this.list(depth);
    if (!steps.ok) return steps;
    if (!this.take(')')) return this.expected('a comma or )');
    if (Number(text) * steps.value.length > mostSteps) return err(tooManySteps(at));
    return ok(Array.from({ length: Number(text) }, () => steps.value).flat());
  }

  private step(): Read<Written> {
    const { text, at } = this.next;
    if (this.take('gap')) return this.lasting(at, { kind: 'gap' });
    if (this.take('between')) return this.between(at);
    if (isLiteral(text)) {
      this.values.push(this.next);
      this.index++;
      return this.lasting(at, { kind: 'literal', text });
    }
    const from = ['to', 'rising', 'falling'].includes(text)
      ? ok(null)
      : this.number('a step, such as 60 for 5m, to 98 over 10m, rising 5/s or gap for 1m');
    if (!from.ok) return from;
    if (this.take('to')) return this.ramp(at, from.value);
    const sign = this.take('rising') ? 1 : this.take('falling') ? -1 : 0;
    const rate = sign === 0 ? ok(0) : this.rate();
    return rate.ok ? this.lasting(at, { kind: 'slope', from: from.value, perSecond: sign * rate.value }) : rate;
  }

  private between(at: number): Read<Written> {
    const first = this.number('a number, as in between 40 and 60');
    if (!first.ok) return first;
    if (!this.take('and')) return this.expected('"and", as in between 40 and 60');
    const second = this.number('a number, as in between 40 and 60');
    if (!second.ok) return second;
    const [low, high] = [Math.min(first.value, second.value), Math.max(first.value, second.value)];
    return this.lasting(at, { kind: 'between', low, high });
  }

  private ramp(at: number, from: number | null): Read<Written> {
    const to = this.number('the number at which the ramp ends');
    if (!to.ok) return to;
    if (!this.take('over')) return this.expected('"over" and how long the ramp takes, as in 60 to 98 over 10m');
    const seconds = this.duration();
    return seconds.ok ? ok({ kind: 'ramp', at, from, to: to.value, seconds: seconds.value }) : seconds;
  }

  private lasting<const T>(at: number, course: T): Read<T & Pick<Written, 'at' | 'seconds'>> {
    if (!['for', ',', ')', ''].includes(this.next.text)) return this.expected('"for" and a duration, or a comma');
    const seconds = this.take('for') ? this.duration() : ok(null);
    return seconds.ok ? ok({ ...course, at, seconds: seconds.value }) : seconds;
  }

  private number(what: string): Read<number> {
    const token = this.next;
    if (!numberForm.test(token.text)) return this.expected(what);
    const value = Number(token.text.replace(/i$/i, ''));
    if (Math.abs(value) > 1e100) return err({ at: token.at, message: `${token.text} is too large` });
    this.values.push(token);
    this.index++;
    return ok(value);
  }

  private rate(): Read<number> {
    const [, amount, count = '', unit = ''] = /^(\d{1,18}(?:\.\d+)?)i?\/(\d*)([smhdw])$/.exec(this.next.text) ?? [];
    const seconds = secondsOf(`${count || 1}${unit}`);
    if (seconds === undefined) return this.expected('a rate, such as 5/s, 0.5/m or 100/h');
    this.index++;
    return ok(Number(amount) / seconds);
  }

  private duration(): Read<number> {
    const { text, at } = this.next;
    const seconds = secondsOf(text);
    if (seconds === undefined) return this.expected('a duration in whole seconds, such as 30s, 5m or 1h30m');
    if (seconds < this.every)
      return err({
        at,
        message: `${text} is shorter than the ${this.every}s between two points. Write "every ${text}" above the series`,
      });
    this.index++;
    return ok(seconds);
  }
}

function tooManySteps(at: number): StepsProblem {
  return { at, message: `a field can have at most ${mostSteps} steps. To go on for ever, end it with ", repeat"` };
}

function hintFor(text: string): string {
  if (/^\d[\d.]*,\d/.test(text)) return '. Write decimals with a point, and put a space after a comma between steps';
  if (/^[\d._+-]+x\d+$/.test(text)) return ". promtool's 1+1x10 is written 1 to 11 over 10m";
  if (/^["'\u2018-\u201F]/.test(text)) return '. A string needs a straight double quote at each end';
  return text === 'repeat' ? '. "repeat" comes last, after a comma' : '';
}

function mixedTypes(values: readonly Token[], isInteger: boolean): StepsProblem | null {
  const typeOf = ({ text }: Token): string => {
    if (text.startsWith('"')) return 'a string';
    return isLiteral(text) ? 'a boolean' : 'a number';
  };

  const [first] = values;
  const other = values.find((token) => first !== undefined && typeOf(token) !== typeOf(first));
  if (first !== undefined && other !== undefined)
    return { at: other.at, message: `${other.text} is ${typeOf(other)}, but the field began with ${typeOf(first)}` };
  const odd = isInteger ? values.find(({ text }) => !Number.isSafeInteger(Number(text.replace(/i$/i, '')))) : undefined;
  if (odd === undefined) return null;
  return { at: odd.at, message: `the i makes this field an integer, so ${odd.text} must be whole and below 2^53` };
}

/** Gives each step its start, and the value from which it continues. */
function inTime(
  written: readonly Written[],
  every: number,
  repeats: boolean,
): Read<Pick<SeriesField, 'steps' | 'seconds'>> {
  const steps: Step[] = [];
  let start = 0;
  let reached: number | null = null;
  for (const one of written) {
    const seconds = one.seconds ?? every;
    if (one.kind === 'slope' || one.kind === 'ramp') {
      const from: number | null = one.from ?? reached;
      if (from === null)
        return err({ at: one.at, message: 'this step needs a number to start from, as in 0 rising 5/s or 0 to 9' });
      const perSecond: number = one.kind === 'ramp' ? (one.to - from) / seconds : one.perSecond;
      steps.push({ kind: 'line', start, from, perSecond });
      reached = one.kind === 'ramp' ? one.to : from + perSecond * seconds;
    } else {
      const { at: _at, seconds: _seconds, ...course } = one;
      steps.push({ ...course, start });
      if (one.kind === 'between') reached = (one.low + one.high) / 2;
    }
    start += seconds;
  }
  const last = written.at(-1);
  if (last?.kind !== 'ramp' || repeats) return ok({ steps, seconds: start });
  // A ramp at the end reaches its value with one more point, and stays there.
  return ok({ steps: [...steps, { kind: 'line', start, from: last.to, perSecond: 0 }], seconds: start + every });
}
