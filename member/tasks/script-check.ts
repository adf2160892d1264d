/** Compiles a script the way a member does when defining a task or template, but without defining anything. */
import type { WireValue } from '../base/wire-value.ts';
import { definePipeline } from '../pipeline/define.ts';
import type { DefineError } from '../pipeline/definition.ts';
import { encodeUtf8 } from '../tick/text/utf8.ts';
import { jsonVars } from './json-vars.ts';

export interface ScriptToCheck {
  readonly script: string;
  readonly vars: WireValue;
  readonly isTemplate: boolean;
}

export interface ScriptCheck {
  readonly result: 'good' | 'error' | 'unknown';
  readonly text: string;
}

export function checkScript({ script, vars: json, isTemplate }: ScriptToCheck): ScriptCheck {
  const vars = jsonVars(json);
  if (!vars.ok) return doesNotCompile(vars.error);
  const defined = definePipeline(script, { vars: vars.value, isTemplate });
  if (defined.ok) return { result: 'good', text: 'The script compiles.' };
  const unknown = functionAt(script, defined.error);
  return unknown === null
    ? doesNotCompile(defined.error.message)
    : {
        result: 'unknown',
        text: `The script was not compiled, because only the members know its function @${unknown}.`,
      };
}

function doesNotCompile(message: string): ScriptCheck {
  return { result: 'error', text: `The script does not compile: ${message}` };
}

/** The name of the user-defined function that the error refers to, or null. `char` is a 1-based byte position. */
function functionAt(script: string, { line, char }: DefineError): string | null {
  const bytes = encodeUtf8(script.split('\n')[line - 1] ?? '');
  if (bytes[char - 2] !== '@'.charCodeAt(0)) return null;
  const end = bytes.subarray(char - 1).findIndex((byte) => !/\w/.test(String.fromCharCode(byte)));
  return String.fromCharCode(...bytes.subarray(char - 1, end === -1 ? undefined : char - 1 + end));
}
