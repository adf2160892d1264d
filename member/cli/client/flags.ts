/**
 * Go-style flags: `-name value` or `-name=value`, with one or two dashes. A boolean needs no value but accepts
 * `=false`. Parsing stops at the first argument that is not a flag, unless `interleaved` allows flags anywhere.
 */
import type { OptionHelp } from '../../base/commands/command-help.ts';
import { parseGoBool } from '../../base/go/go-bool.ts';
import { badArguments, failed } from './failure.ts';

export type FlagKind = 'text' | 'texts' | 'bool';
export type FlagSpec = Readonly<Record<string, FlagKind>>;

/** The flags that a help table describes. */
export function flagsOf(options: readonly OptionHelp[]): FlagSpec {
  return Object.fromEntries(options.map(({ name, value }) => [name, value === null ? 'bool' : 'text']));
}

export interface ParsedFlags {
  /** The value of each text flag. If a flag is given more than once, the last value wins. */
  readonly text: ReadonlyMap<string, string>;
  /** All values of repeatable flags, in order. */
  readonly texts: ReadonlyMap<string, readonly string[]>;
  readonly bool: ReadonlySet<string>;
  /** The remaining arguments. */
  readonly words: readonly string[];
}

/** @throws Failure with exit code 2 for an unknown flag or a missing value. */
export function parseFlags(args: readonly string[], spec: FlagSpec, options = { interleaved: false }): ParsedFlags {
  const text = new Map<string, string>();
  const texts = new Map<string, string[]>();
  const bool = new Set<string>();
  const words: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (word === '--') {
      words.push(...args.slice(i + 1));
      break;
    }
    const match = /^--?([A-Za-z][\w-]*)(?:=(.*))?$/s.exec(word);
    if (match === null) {
      if (!options.interleaved) {
        words.push(...args.slice(i));
        break;
      }
      words.push(word);
      continue;
    }
    const [, name = '', attached] = match;
    const kind = Object.hasOwn(spec, name) ? spec[name] : undefined;
    if (kind === undefined) throw badArguments(`flag provided but not defined: -${name}`);
    if (kind === 'bool') {
      if (parseBool(attached ?? 'true', `-${name}`)) bool.add(name);
      else bool.delete(name);
      continue;
    }
    const value = attached ?? args[++i];
    if (value === undefined) throw badArguments(`flag needs an argument: -${name}`);
    if (kind === 'text') text.set(name, value);
    else texts.set(name, [...(texts.get(name) ?? []), value]);
  }
  return { text, texts, bool, words };
}

/** @throws Failure with exit code 3 if the flag is missing or empty. */
export function requiredFlag(flags: ParsedFlags, name: string): string {
  const value = flags.text.get(name);
  if (value === undefined || value === '') throw failed(`-${name} must be given`);
  return value;
}

/**
 * Parses the boolean strings that Go accepts.
 * @throws Failure with exit code 2 for anything else.
 */
export function parseBool(text: string, what: string): boolean {
  const value = parseGoBool(text);
  if (value !== undefined) return value;
  throw badArguments(`invalid boolean value ${JSON.stringify(text)} for ${what}: it must be true or false`);
}
