/** Outlines a task as the API lists it. The host and the page know scripts only through this. */
import type { Outline } from '../base/routes/outline.ts';
import type { WireValue } from '../base/wire-value.ts';
import { outlineOf } from '../pipeline/outline/outline.ts';
import { jsonVars } from './json-vars.ts';

export interface TaskToOutline {
  readonly id: string;
  readonly script: string;
  readonly vars?: WireValue | undefined;
  /** A template's vars need no values. */
  readonly isTemplate?: boolean;
}

export function outlineOfTask({ id, script, vars: json, isTemplate = false }: TaskToOutline): Outline {
  const vars = jsonVars(json);
  return vars.ok ? outlineOf(id, script, { vars: vars.value, isTemplate }) : { known: 'nothing', why: 'not-compiled' };
}
