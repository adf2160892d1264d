/** Compiles a script the way a member does when defining a task or template, but without defining anything. */
import type { WireValue } from '../base/wire-value.ts';
import { definePipeline } from '../pipeline/define.ts';
import type { DefineError } from '../pipeline/definition.ts';
import { encodeUtf8 } from '../tick/text/utf8.ts';
import { jsonVars } from './json-vars.ts';
import { alertOutlets } from '../pipeline/check/alert-outlets.ts';
import { findProblems } from '../pipeline/check/check-script.ts';
import type { Original } from '../pipeline/check/finding.ts';
import { handlerDifferences, type HandlerToCheck } from '../pipeline/check/handler-differences.ts';

export interface ScriptToCheck {
  readonly script: string;
  readonly vars: WireValue;
  readonly isTemplate: boolean;
}

export interface ScriptCheck {
  readonly result: 'good' | 'error' | 'unknown' | 'note';
  readonly text: string;
  /** True if there is a reason to doubt the change, without blocking it. */
  readonly isWarning?: true;
}

/** Null if the script does not compile here. */
export function outletsOf({
  id,
  script,
  vars: json,
}: ScriptToCheck & { readonly id: string }): ReturnType<typeof alertOutlets> | null {
  const vars = jsonVars(json);
  const defined = vars.ok ? definePipeline(script, { vars: vars.value }) : vars;
  return defined.ok ? alertOutlets(id, defined.value) : null;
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

/** A topic handler has no script. */
export type OriginalSubject = ScriptToCheck | HandlerToCheck;

/** Names what a release of the original Kapacitor would refuse, or do differently from our members. */
export function checkForOriginal(subject: OriginalSubject, original: Original): ScriptCheck {
  const vars = jsonVars('script' in subject ? subject.vars : undefined);
  const all =
    'script' in subject
      ? findProblems(subject.script, {
          original,
          isTemplate: subject.isTemplate,
          vars: vars.ok ? vars.value : new Map(),
        })
      : handlerDifferences(subject, original);
  const found = all.filter(({ rule }) => rule === 'original');
  if (found.length === 0) return { result: 'good', text: `No difference to Kapacitor ${original} is known.` };
  const result = found.some(({ severity }) => severity === 'error') ? 'error' : 'note';
  return { result, text: [...new Set(found.map(({ message }) => message))].join(' ') };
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
