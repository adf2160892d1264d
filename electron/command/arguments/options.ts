/** The kinds of options. Each option holds its help, its parser and its default. Has no side effects. */
import type { OptionHelp } from '../../../member/base/commands/command-help.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

/** The environment variables. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** An option whose parsed value has the type `T`. */
export interface Option<T> extends OptionHelp {
  /** Set for an option of an earlier release. It still works, but the help and the completion leave it out. */
  readonly isFormer?: true;
  /** Parses the option's value. `line` has the texts of all options on the command line, by name. */
  readonly read: (line: ReadonlyMap<string, readonly string[]>, variables: Variables) => Result<T, string>;
}

/** The parsed values for a record of options. */
export type OptionValues<O> = { readonly [K in keyof O]: O[K] extends Option<infer T> ? T : never };

/** Parses one value. `name` is the option with its dashes, and begins the error message. */
type Parser<T> = (text: string, name: string) => Result<T, string>;

export const quotedArgument = (text: string): string => JSON.stringify(text);

/** An option without a value, which is true if it is there. */
export function flag(name: string, text: string): Option<boolean> {
  return { name, value: null, text, read: (line) => ok(line.has(name)) };
}

/** An option with a value, which the help calls `value` and explains with `text`. If it comes twice, the last one counts. */
export function valued<T, const D>(
  name: string,
  value: string,
  text: string,
  parse: Parser<T>,
  defaultValue: D,
): Option<T | D> {
  const read: Option<T | D>['read'] = (line) => {
    const last = line.get(name)?.at(-1);
    return last === undefined ? ok(defaultValue) : parse(last, `--${name}`);
  };
  return { name, value, text, read };
}

/** An option with any text as its value. It is undefined if it is missing. */
export const optional = (name: string, value: string, text: string) => valued(name, value, text, ok, undefined);
/** Like `optional`, but it is null if it is missing. */
export const orNull = (name: string, value: string, text: string) => valued(name, value, text, ok, null);

/** An option that may come several times. Its value is the list of all. */
export function repeated<T>(name: string, value: string, text: string, parse: Parser<T>): Option<T[]> {
  return { name, value, text, read: (line) => parseEach(line.get(name) ?? [], (one) => parse(one, `--${name}`)) };
}

/** Parses all texts, or returns the first error. */
export function parseEach<T>(
  texts: readonly string[],
  parse: (text: string) => Result<T, string>,
): Result<T[], string> {
  const values: T[] = [];

  for (const text of texts) {
    const parsed = parse(text);
    if (!parsed.ok) return parsed;
    values.push(parsed.value);
  }
  return ok(values);
}

/** A parser that accepts only these words. */
export function oneOf<const T extends string>(...choices: T[]): Parser<T> {
  return (text, name) => {
    const choice = choices.find((one) => one === text);
    return choice === undefined
      ? err(`${name} must be ${choices.join(' or ')}, not ${quotedArgument(text)}`)
      : ok(choice);
  };
}

/** A parser for a whole number from `min` to `max`. */
export function wholeNumber(min: number, max: number): Parser<number> {
  return (text, name) => {
    const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
    if (value >= min && value <= max) return ok(value);
    return err(`${name} must be a whole number from ${min} to ${max}, not ${quotedArgument(text)}`);
  };
}

/** Names a command's words by `keys`. Fails with `usage` unless there is exactly one word for each key. */
export function exactWords<const K extends string>(words: readonly string[], keys: readonly K[], usage: string) {
  if (words.length !== keys.length) return err(usage);

  const entries = keys.map((key, index) => [key, words[index]]);
  return ok(Object.fromEntries(entries) as Record<K, string>);
}
