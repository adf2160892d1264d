/** Outlines a task as the API lists it. The host and the page know scripts only through this. */
import type { KnownOutline, Outline, OutlinedTask, Selection } from '../health/routes/outline.ts';
import type { WireValue } from '../base/values/wire-value.ts';
import { fatalText } from '../pipeline/check/alert-traps.ts';
import { inputShapes } from '../pipeline/check/shapes.ts';
import { noNames } from '../pipeline/editing/data-names.ts';
import { readParameters } from '../pipeline/graph/parameters.ts';
import { AlertNode } from '../pipeline/nodes/alert/alert.ts';
import { outlineOf, outlineOfDefinition } from '../pipeline/outline/outline.ts';
import { selectionOf } from '../pipeline/outline/selection.ts';
import type { Dbrp } from '../pipeline/task-types.ts';
import { defineWithStandIns } from '../pipeline/outline/stand-ins.ts';
import { Lexer } from '../tick/syntax/lexer.ts';
import { parseScript } from '../tick/syntax/parser.ts';
import { formatExpression } from '../tick/syntax/printer.ts';
import { jsonVars } from './json-vars.ts';

export interface TaskToOutline {
  readonly id: string;
  readonly script: string;
  /** As in the API's JSON. They are checked here. */
  readonly vars?: unknown;
  /** A template's vars need no values. */
  readonly isTemplate?: boolean;
}

export function outlineOfTask({ id, script, vars: json, isTemplate = false }: TaskToOutline): Outline {
  const vars = jsonVars(json as WireValue | undefined);
  return vars.ok ? outlineOf(id, script, { vars: vars.value, isTemplate }) : { known: 'nothing', why: 'not-compiled' };
}

/** For a judge of what a change does to open alerts. */
export function outlinedTask(
  task: TaskToOutline & { readonly dbrps: readonly Dbrp[] },
  outline = outlineOfTask(task),
): OutlinedTask {
  const read = (): Selection | undefined => {
    const vars = jsonVars(task.vars as WireValue | undefined);
    if (outline.known === 'nothing' || !vars.ok) return undefined;

    const { defined } = defineWithStandIns(task.script, { vars: vars.value });
    const places = outline.dbrps.length > 0 ? outline.dbrps : task.dbrps;
    return defined.ok ? selectionOf(defined.value.nodes, places) : undefined;
  };

  let selection: Selection | undefined;
  return { id: task.id, outline, selection: () => (selection ??= read()) };
}

export interface Examined {
  readonly outline: KnownOutline;
  /** Why an original will stop the task when it raises an alert. */
  readonly fatalText: string | undefined;
}

/** For a task on an original. Undefined if the script is hidden, or if our compiler refuses it. */
export function examineTask({ id, script, vars: json }: TaskToOutline): Examined | undefined {
  const vars = jsonVars(json as WireValue | undefined);
  if (!vars.ok) return undefined;
  const { defined, standIns } = defineWithStandIns(script, { vars: vars.value });
  if (!defined.ok) return undefined;
  const { nodes } = defined.value;
  const inputOf = inputShapes(nodes, noNames);
  return {
    outline: outlineOfDefinition(id, defined.value, standIns),
    fatalText: nodes.flatMap((node) => (node instanceof AlertNode && fatalText(node, inputOf(node))) || [])[0],
  };
}

/** Equal for scripts that differ only in comments, layout and `dbrp` statements. */
export function codeOf(script: string): string {
  const program = parseScript(script);
  if (!program.ok) return script;
  const statements = program.value.statements.filter(({ kind }) => kind !== 'dbrp' && kind !== 'comment');
  return readParameters(statements).hash;
}

/** Whether the script declares a var without a value, as a template does. */
export function hasUnsetVars(script: string): boolean {
  const parsed = parseScript(script);
  return parsed.ok && parsed.value.statements.some(({ kind }) => kind === 'type-declaration');
}

/** What each var is set to in the script, as a text that is equal whatever the layout. Empty if it doesn't parse. */
export function writtenDefaults(script: string): ReadonlyMap<string, string> {
  const parsed = parseScript(script);
  const defaults = new Map<string, string>();

  for (const statement of parsed.ok ? parsed.value.statements : []) {
    if (statement.kind !== 'declaration' || statement.value.kind === 'chain') continue;

    const { name, position, value } = statement;
    defaults.set(name.name, formatExpression({ kind: 'lambda', position, expression: value }));
  }
  return defaults;
}

/** Each node, property and function that the script chains, with its sign: `|alert`, `.exec` or `@myFunction`. */
export function chainedNames(script: string): readonly string[] {
  const lexer = new Lexer(new TextEncoder().encode(script));
  const names: string[] = [];
  let previous = '';

  for (let token = lexer.next(); token.type !== 'EOF' && token.type !== 'ERR'; token = lexer.next()) {
    if (token.type === 'identifier' && ['|', '.', '@'].includes(previous)) names.push(previous + token.text);
    if (token.type !== 'comment') previous = token.type;
  }
  return names;
}
