/**
 * Describes how a handler is written in TICKscript. From this description, the pipeline layer creates the script's
 * methods, such as `.slack().channel(…)`. They set the same options that a topic handler of that kind has. As in
 * Kapacitor 1.5.4, an empty value is treated as missing.
 */
import type { HelpTable } from '../base/rules/help.ts';
import type { JsonValue } from '../base/cores/store.ts';
import { listOf, recordOf, textOf } from './json-parts.ts';

export type ScriptType = 'string' | 'int' | 'bool' | 'duration' | 'any';
export type ScriptOptions = Readonly<Record<string, JsonValue>>;

export interface ScriptHandler {
  /** The method's name on an alert node. */
  readonly name: string;
  /** The type name that Kapacitor 1.5.4 shows in error messages. */
  readonly goType: string;
  /** Help text for the method and each of its properties, shown in editors. */
  readonly help: HelpTable;
  readonly create: ScriptCall;
  readonly properties: Readonly<Record<string, ScriptProperty>>;
  /** Returns an error message, worded as in Kapacitor 1.5.4, if the combination of options is invalid. */
  readonly problem?: (options: ScriptOptions) => string | undefined;
}

export type ScriptProperty = ScriptField | ScriptCall;

/** A property that sets one option. A script can also read its value. */
export interface ScriptField {
  readonly kind: 'field';
  readonly type: ScriptType;
  /** The option that the property sets. If null, the property is accepted but has no effect. */
  readonly option: string | null;
  /** True if 0 is a choice, because the option has another default. */
  readonly keepsZero?: boolean;
}

export interface ScriptCall {
  readonly kind: 'call';
  readonly args: readonly ScriptType[];
  /** The type of any additional arguments. */
  readonly rest: ScriptType | undefined;
  /** Returns the options that the call changes, with their new values. */
  readonly set: (args: readonly JsonValue[], options: ScriptOptions) => ScriptOptions;
  /** The alert's own property of the same name. A call with an argument sets that instead. */
  readonly alertProperty?: 'details';
}

function field(type: ScriptType): (option: string) => ScriptField {
  return (option) => ({ kind: 'field', type, option });
}

export const text = field('string');
export const whole = field('int');
export const flag = field('bool');
export const span = field('duration');
export const ignored: ScriptField = { kind: 'field', type: 'string', option: null };

export function call(args: readonly ScriptType[], set: ScriptCall['set'], rest?: ScriptType): ScriptCall {
  return { kind: 'call', args, rest, set };
}

export const withoutArguments = call([], () => ({}));
export const withText = (option: string): ScriptCall => call(['string'], ([value = '']) => ({ [option]: value }));
export const switchOn = (option: string): ScriptCall => call([], () => ({ [option]: true }));
export const list = (option: string): ScriptCall => call([], (args) => ({ [option]: args }), 'string');
/** Like `list`, but each call adds to the list. */
export const moreOf = (option: string): ScriptCall =>
  call([], (args, options) => ({ [option]: [...listOf(options[option]), ...args] }), 'string');
/** A call with a key and a value, which adds an entry to a map. */
export const entryOf = (option: string, type: ScriptType = 'any'): ScriptCall =>
  call(['string', type], ([key, value = ''], options) => ({
    [option]: { ...recordOf(options[option]), [textOf(key)]: value },
  }));
