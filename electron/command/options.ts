/** The kinds of options. Each option holds its help, its parser and its default. Has no side effects. */
import type { OptionHelp } from '../../member/base/command-help.ts';
import { err, ok, type Result } from '../../member/base/result.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Option<T> extends OptionHelp {
  /** Set for an option of an earlier release. It still works, but the help and the completion leave it out. */
  readonly isFormer?: true;
  /** `line` has the values of all options that were given, by name. */
  readonly read: (line: ReadonlyMap<string, readonly string[]>, variables: Variables) => Result<T, string>;
}

export type Given<O> = { readonly [K in keyof O]: O[K] extends Option<infer T> ? T : never };

/** `name` has its dashes, and begins the error message. */
type Parser<T> = (text: string, name: string) => Result<T, string>;

export const quoted = (text: string): string => JSON.stringify(text);

export function flag(name: string, text: string): Option<boolean> {
  return { name, value: null, text, read: (line) => ok(line.has(name)) };
}

/** If it is given twice, the last value counts. */
export function valued<T, const D>(
  name: string,
  value: string,
  text: string,
  parse: Parser<T>,
  usual: D,
): Option<T | D> {
  const read: Option<T | D>['read'] = (line) => {
    const last = line.get(name)?.at(-1);
    return last === undefined ? ok(usual) : parse(last, `--${name}`);
  };
  return { name, value, text, read };
}

export const optional = (name: string, value: string, text: string) => valued(name, value, text, ok, undefined);
export const orNull = (name: string, value: string, text: string) => valued(name, value, text, ok, null);

export function repeated<T>(name: string, value: string, text: string, parse: Parser<T>): Option<T[]> {
  return { name, value, text, read: (line) => parseEach(line.get(name) ?? [], (one) => parse(one, `--${name}`)) };
}

export function parseEach<T>(
  texts: readonly string[],
  parse: (text: string) => Result<T, string>,
): Result<T[], string> {
  const all = texts.map((text) => parse(text));
  return all.find((one) => !one.ok) ?? ok(all.flatMap((one) => (one.ok ? [one.value] : [])));
}

export function oneOf<const T extends string>(...choices: T[]): Parser<T> {
  return (text, name) => {
    const choice = choices.find((one) => one === text);
    return choice === undefined ? err(`${name} must be ${choices.join(' or ')}, not ${quoted(text)}`) : ok(choice);
  };
}

export function wholeNumber(min: number, max: number): Parser<number> {
  return (text, name) => {
    const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
    if (value >= min && value <= max) return ok(value);
    return err(`${name} must be a whole number from ${min} to ${max}, not ${quoted(text)}`);
  };
}

/** The `read` of a command that needs exactly these words. */
export function exactWords<const K extends string>(words: readonly string[], keys: readonly K[], otherwise: string) {
  if (words.length !== keys.length) return err(otherwise);
  return ok(Object.fromEntries(keys.map((key, at) => [key, words[at]])) as Record<K, string>);
}
