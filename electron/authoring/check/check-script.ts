/**
 * Finds the errors and traps in a script without data (findings.md). The window, `kapacitor-lab check`, the language server
 * and rollouts all use this. A warning is given only if the script or the options prove it.
 */
import type { Result } from '../../../member/base/errors/result.ts';
import { conflictIn } from '../../../member/base/files/text-checks.ts';
import { parseScript } from '../../../member/tick/syntax/parser.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { DefineError } from '../../../member/pipeline/task-types.ts';
import { noNames } from '../../../member/pipeline/editing/data-names.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { defineWithStandIns, type Compiled } from '../../../member/pipeline/outline/stand-ins.ts';
import { preview } from '../preview/preview.ts';
import { queriedPlaces } from '../../../member/pipeline/nodes/query/queried-places.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { alertTraps } from '../../../member/pipeline/check/alert-traps.ts';
import { changeTraps } from '../../../member/pipeline/check/change-traps.ts';
import { databaseTraps } from '../../../member/pipeline/check/database-traps.ts';
import {
  refused,
  type Checked,
  type CheckOptions,
  type Finding,
  type Span,
} from '../../../member/pipeline/check/finding.ts';
import { goneTraps } from '../../../member/pipeline/check/gone-traps.ts';
import { quotedStars } from '../../../member/pipeline/check/group-traps.ts';
import { lambdaTraps, quotedFields } from '../../../member/pipeline/check/lambda-traps.ts';
import { laterCallsIn, originalDifferences } from '../../../member/pipeline/check/original-differences.ts';
import { plainError } from '../../../member/pipeline/check/plain-error.ts';
import { queryTraps } from '../../../member/pipeline/check/query-traps.ts';
import { offsetOf, ScriptText } from '../../../member/pipeline/check/script-text.ts';
import { inputShapes } from '../../../member/pipeline/check/shapes.ts';
import { timingTraps } from '../../../member/pipeline/check/timing-traps.ts';

/** The findings, in the order of the text. `known` is the script as it compiles with these options. */
export function findProblems(script: string, options: CheckOptions = {}, known?: Compiled): readonly Finding[] {
  if (script.trim() === '') return [];
  const conflict = conflictIn(script);
  if (conflict !== undefined) return [errorAt(script, { ...conflict, char: 1 })];
  const program = parseScript(script);
  if (!program.ok) return [errorAt(script, program.error)];
  const text = new ScriptText(script);
  const calls = options.original === '1.5' ? laterCallsIn(program.value, text) : [];
  const found = [
    ...calls.map((call) => refused('1.5', call, `${call.name}(), which came with a later release`)),
    ...quotedFields(program.value, text),
  ];
  const given = { vars: options.vars, isTemplate: options.isTemplate ?? false };
  const { defined, standIns } = known ?? defineWithStandIns(script, given);
  const compiled = compiledFindings(defined, found, text, options);
  const unchecked = options.isFile === true ? standIns.flatMap((name) => uncheckedFunction(name, text)) : [];
  const all = [...compiled, ...unchecked];
  const distinct = new Map(all.map((finding) => [`${finding.from} ${finding.message}`, finding]));
  return [...distinct.values()]
    .filter((finding) => finding.severity === 'error' || !ignoredRules(script).includes(finding.rule))
    .sort((a, b) => a.from - b.from);
}

/** `inText` are the findings that need no compiler. */
function compiledFindings(
  defined: Result<PipelineDefinition, DefineError>,
  inText: readonly Finding[],
  text: ScriptText,
  options: CheckOptions,
): readonly Finding[] {
  if (!defined.ok) return [...inText, errorAt(text.script, defined.error)];
  const found = [...inText, ...trapsIn(defined.value, text, options)];
  const refusal = startError(text.script, defined.value, options);
  if (refusal === undefined) return found;
  // A trap may be the reason why the task can't start. It then has the better message, and a fix.
  const isReason = ({ rule }: Finding): boolean => rule === 'quoted-field' || rule === 'mixed-types';
  return found.some(isReason)
    ? found.map((finding) => (isReason(finding) ? { ...finding, severity: 'error' } : finding))
    : [...found, placedRefusal(refusal, defined.value, text)];
}

function uncheckedFunction(name: string, text: ScriptText): readonly Finding[] {
  const message = `Only the members know the function @${name}, so its options and its output are not checked.`;
  return text
    .spansOf(name)
    .filter(({ from }) => text.script.slice(0, from).trimEnd().endsWith('@'))
    .slice(0, 1)
    .map(({ from, to }) => ({ severity: 'note', rule: 'udf', from, to, message }));
}

function ignoredRules(script: string): readonly string[] {
  return [...script.matchAll(/\/\/\s*check-ignore:(.*)/g)].flatMap(([, rules = '']) => rules.split(/[\s,]+/));
}

function trapsIn(definition: PipelineDefinition, text: ScriptText, options: CheckOptions): readonly Finding[] {
  const spanOf = (node: PipelineNode): Span => {
    const position = definition.places.get(node.name);
    return (position && text.tokenAt(position)) ?? wordAt(text.script, firstWord(text.script));
  };
  const names = options.names ?? noNames;
  const checked: Checked = { definition, text, options, spanOf, inputOf: inputShapes(definition.nodes, names) };
  return [
    ...lambdaTraps(checked),
    ...alertTraps(checked),
    ...quotedStars(checked),
    ...goneTraps(checked),
    ...timingTraps(checked),
    ...changeTraps(checked),
    ...queryTraps(checked),
    ...databaseTraps(checked),
    ...(options.original === undefined ? [] : originalDifferences(checked, options.original)),
  ];
}

/** Templates, lambdas and queries are compiled only when a task starts. */
function startError(script: string, definition: PipelineDefinition, options: CheckOptions): string | undefined {
  if (options.isTemplate === true) return undefined;
  const known = [...definition.dbrps, ...(options.dbrps ?? [])];
  const dbrps = known.length > 0 ? known : queriedPlaces(definition.nodes);
  const input = { script, type: null, dbrps, wallNs: 0n, limits: { nodes: Infinity }, ending: 'open' } as const;
  const outcome = preview({ ...input, hasStandIns: true, vars: options.vars ?? new Map() }, () => 0);
  return outcome.kind === 'refused' ? outcome.message : (outcome.taskError ?? undefined);
}

/** A query's error counts its lines from the start of the query. */
function placedRefusal(message: string, { nodes, places }: PipelineDefinition, text: ScriptText): Finding {
  const { script } = text;
  const whole = errorAt(script, { message, line: 0, char: 0 });
  const node = nodes.find((one) => one instanceof QueryNode && hasError(one.settings(), message));
  const position = node && places.get(node.name);
  const call = position && text.tokenAt(position);
  if (!(node instanceof QueryNode) || call === undefined) return whole;
  const [place = '', line, char] = / at line (\d+), char (\d+)$/.exec(whole.message) ?? [];
  const start = [script.indexOf(node.query, call.from), script.indexOf(node.query)].find((index) => index >= 0);
  if (start === undefined || line === undefined) return { ...whole, from: call.from, to: call.to };
  const from = start + offsetOf(node.query, Number(line), Number(char));
  return { ...whole, ...wordAt(script, from), message: whole.message.replace(place, '') };
}

const hasError = (result: Result<unknown, string>, message: string): boolean =>
  !result.ok && message.endsWith(result.error);

function errorAt(script: string, { message, line, char }: Omit<DefineError, 'kind'>): Finding {
  const from = line === 0 ? firstWord(script) : offsetOf(script, line, char);
  return { severity: 'error', rule: 'error', ...wordAt(script, from), message: plainError(message) };
}

function wordAt(script: string, from: number): Span {
  const [word = ''] = /^[\p{L}\p{N}_]+/u.exec(script.slice(from)) ?? [];
  return { from, to: from + Math.max(1, word.length) };
}

/** The position of the script's first word, where errors about the whole script are shown. */
function firstWord(script: string): number {
  return /^(\s|\/\/.*\r?\n)*/.exec(script)?.[0].length ?? 0;
}
