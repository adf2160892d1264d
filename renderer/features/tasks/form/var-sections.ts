/** Finds out what a script uses each of its vars for. This module has no side effects. */
import type { Threshold } from '../../../../member/base/rules/rule-view.ts';
import { partsOf } from '../../../../member/pipeline/graph/node-lambdas.ts';
import type { Node, StatementNode } from '../../../../member/tick/syntax/node.ts';
import { parseScript } from '../../../../member/tick/syntax/parser.ts';
import { thresholdWords } from '../../../shared/rule-view/view-words.ts';
import type { TemplateRow } from './template-vars.ts';

/** The headings in the form of a script's vars. */
export type VarSection = 'Thresholds and times' | 'Data' | 'Alert';

const conditionCalls =
  /^((crit|warn|info)(Reset)?|state(Duration|Count)|deadman|period(Count)?|every(Count)?|offset|shift)$/;

/** The section of each var, by the call that uses it, directly or through other vars. Some vars have none. */
export function varSections(script: string): ReadonlyMap<string, VarSection> {
  const program = parseScript(script);
  const statements = program.ok ? program.value.statements : [];
  const values = new Map(
    statements.flatMap((statement) =>
      statement.kind === 'declaration' ? [[statement.name.name, statement.value] as const] : [],
    ),
  );
  const sections = new Map<string, VarSection>();

  /** Puts the vars in an argument into a section, and then the vars that those are made of. The first section stays. */
  const mark = (node: Node, section: VarSection): void => {
    for (const part of node.kind === 'list' ? node.items : partsOf(node)) {
      if (part.kind !== 'identifier' || sections.has(part.name)) continue;

      sections.set(part.name, section);
      const value = values.get(part.name);
      if (value !== undefined && value.kind !== 'chain') mark(value, section);
    }
  };

  for (const { node, call, args } of nodeCalls(statements)) {
    const section = sectionOf(node, call);
    if (section !== undefined) for (const arg of args) mark(arg, section);
  }

  return sections;
}

/** The calls that make nodes, such as `|from()`, and those of their properties. Each comes with its node's name. */
function* nodeCalls(statements: readonly StatementNode[]) {
  const calls = statements.flatMap((statement) => partsOf(statement)).filter((part) => part.kind === 'call');
  let node = '';

  for (const { callKind, name, args } of calls) {
    if (callKind === 'chain') node = name;
    if (callKind !== 'global') yield { node, call: name, args };
  }
}

function sectionOf(node: string, call: string): VarSection | undefined {
  if (conditionCalls.test(call)) return 'Thresholds and times';
  if (call === 'message' || call === 'topic') return 'Alert';

  const isSource = ['from', 'query'].includes(node) && call === 'measurement';
  return isSource || ['where', 'groupBy', 'query'].includes(call) ? 'Data' : undefined;
}

/** The var that a threshold comes from. Undefined if several could be it. */
export function thresholdVar(
  rows: readonly TemplateRow[],
  script: string,
  { level, value }: Threshold,
): TemplateRow | undefined {
  const sections = varSections(script);
  const candidates = rows.filter(
    ({ name, type, text }) => ['int', 'float'].includes(type) && Number(text) === value && sections.has(name),
  );

  // Among vars with the same value, a name with the level's word, such as `crit`, decides.
  const named = candidates.filter(({ name }) => name.toLowerCase().includes(thresholdWords[level]));
  const [only, ...others] = named.length > 0 ? named : candidates;
  return others.length === 0 ? only : undefined;
}
