/** Compiles a script the way a member does when defining a task or template, but without defining anything. */
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { defineWithStandIns } from '../../../member/pipeline/outline/stand-ins.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { findProblems } from './check-script.ts';
import type { Original } from '../../../member/pipeline/check/finding.ts';
import { handlerDifferences, type HandlerToCheck } from '../../../member/pipeline/check/handler-differences.ts';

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

export function checkScript({ script, vars: json, isTemplate }: ScriptToCheck): ScriptCheck {
  const vars = jsonVars(json);
  if (!vars.ok) return doesNotCompile(vars.error);
  const { defined, standIns } = defineWithStandIns(script, { vars: vars.value, isTemplate });
  if (!defined.ok) return doesNotCompile(defined.error.message);
  if (standIns.length === 0) return { result: 'good', text: 'The script compiles.' };
  const functions = standIns.map((name) => `@${name}`).join(' and ');
  return { result: 'unknown', text: `The rest of the script compiles, but only the members know ${functions}.` };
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
