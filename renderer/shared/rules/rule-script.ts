/**
 * Generates a TICKscript from a rule, and parses it back. A script can be shown as a form only if it survives this
 * round trip unchanged, so the form never loses anything.
 */
import { formatFloatPlain } from '../../../member/base/plain-float.ts';
import { expectDataVar } from '../../../member/health/tasks/task-counters.ts';
import { parseScript } from '../../../member/tick/syntax/parser.ts';
import { formatProgram } from '../../../member/tick/syntax/printer.ts';
import type { CallNode, Node, StatementNode } from '../../../member/tick/syntax/node.ts';
import {
  amountOf,
  calculations,
  comparisons,
  followingLimits,
  isFromSums,
  nodeOf,
  percentileOf,
  secondsOf,
  type Calculation,
  type Limit,
  type Rule,
  type RuleLevel,
} from './rule.ts';
import { referenceLiteral, stringLiteral } from './tick-literals.ts';

const levels = ['warn', 'crit'] as const;

export function scriptOf(rule: Rule): string {
  const title = rule.title === '' ? [] : rule.title.split('\n').map((line) => `// ${line}`.trimEnd());
  return [...title, bodies[rule.kind](rule)].join('\n');
}

/** Why one of the rule's texts can't be written into a script. Null if all can. */
export function textProblem(rule: Rule): string | null {
  const { db, rp, measurement, only, each, message, topic } = rule;
  const fields = usedFields(rule);
  const strings = [db, rp, measurement, only?.value ?? '', ...each, ...fields, message, topic];
  const references = [only?.tag ?? '', ...(hasCounters(rule) || rule.take === 'point' ? fields : [])];

  const refused =
    strings.find((text) => stringLiteral(text) === null) ?? references.find((name) => referenceLiteral(name) === null);
  if (refused === undefined) return null;

  const reason = refused.endsWith('\\') ? 'it ends with a backslash' : 'it has an invalid character';
  return `TICKscript can’t hold “${refused}”, because ${reason}.`;
}

function usedFields({ kind, take, field, whole }: Rule): readonly string[] {
  if (kind === 'deadman') return [];
  return take === 'ratio' ? [field, whole] : [field];
}

/**
 * Parses a script back into a rule. Null if the script is not structured like one. Rule fields that the script doesn't
 * specify are copied from `base`.
 */
export function ruleOf(script: string, base: Rule): Rule | null {
  const parsed = parseScript(script);
  if (!parsed.ok) return null;
  const rule = readRule(parsed.value.statements, base);
  const written = scriptOf(rule);
  return [written, written.replace(ratio, oldRatio)].some((one) => canonical(one) === canonical(script)) ? rule : null;
}

/**
 * Returns the same text for scripts that differ only in formatting, or in whether a threshold is written `20` or
 * `20.0`. It leaves out the node of `shownFields`, so that a user who edits a condition need not edit that node too.
 */
function canonical(script: string): string | null {
  const parsed = parseScript(script);
  const rounded = String.raw`floor\(float\("\w+"\) \* (10+\.0) \+ 0\.5\) / \1`;
  const limit = String.raw`(?:warn|crit|if\("\w+" \S+ crit, crit, warn\))`;
  const shown = new RegExp(
    String.raw`(?<!\s)\s*\|eval\(lambda: ${rounded}, lambda: ${limit}\)\s*\.as\('rounded', 'limit'\)\s*\.keep\(\)`,
  );
  return parsed.ok
    ? formatProgram(parsed.value)
        .replace(shown, '')
        .replaceAll(/^(var \w+ = -?\d+)$/gm, '$1.0')
    : null;
}

// ---- writing ----

const bodies: Readonly<Record<Rule['kind'], (rule: Rule) => string>> = {
  threshold: (rule) => `${amounts(rule)}${values(rule, '')}${shownFields(rule)}    |alert()
${texts(rule)}${conditions(rule)}${sending(rule)}`,
  relative: (rule) => `${amounts(rule)}${values(rule, 'var now = ')}
var before = now
    |shift(${rule.ago})

now
    |join(before)
        .as('now', 'before')
        .tolerance(${rule.every})
${rule.isPercent ? '    |where(lambda: "before.value" != 0.0)\n' : ''}    |eval${inParens(`lambda: ${change(rule)}`)}
        .as('change')
        .keep('change', 'now.value', 'before.value')
${shownFields(rule)}    |alert()
${texts(rule)}${conditions(rule)}${sending(rule)}`,
  deadman: (rule) => `stream
${source(rule)}    |deadman(0.0, ${rule.silence})
${texts(rule)}${sending(rule)}`,
};

function inParens(text: string): string {
  return `(${text})`;
}

function amounts(rule: Rule): string {
  const lines = levels.flatMap((level) => {
    const value = amountOf(rule, level);
    return value === null ? [] : [`var ${level} = ${floatText(value)}\n`];
  });
  if (rule.expectData !== '') lines.push(`var ${expectDataVar} = ${rule.expectData}\n`);
  return lines.length === 0 ? '' : `${lines.join('')}\n`;
}

const comparedField = ({ kind }: Rule): string => (kind === 'relative' ? '"change"' : '"value"');
const usedLevels = (rule: Rule): readonly RuleLevel[] => levels.filter((level) => amountOf(rule, level) !== null);

function breach(rule: Rule, level: RuleLevel): string {
  return `${comparedField(rule)} ${rule.kind === 'relative' ? '>' : rule.limits[level].is} ${level}`;
}

function conditions(rule: Rule): string {
  return usedLevels(rule)
    .map((level) => `        .${level}(lambda: ${breach(rule, level)})\n`)
    .join('');
}

/** Adds the fields `rounded` and `limit`, if the message shows them. The value gets two decimals, or more for small limits. */
function shownFields(rule: Rule): string {
  const used = usedLevels(rule);
  if (used.length === 0 || !/\.Fields "(?:rounded|limit)"/.test(rule.message)) return '';
  const smallest = Math.min(1, ...used.map((level) => Math.abs(amountOf(rule, level) || 1)));
  const scale = floatText(10 ** Math.min(12, 2 - Math.floor(Math.log10(smallest))));
  const rounded = `floor(float(${comparedField(rule)}) * ${scale} + 0.5) / ${scale}`;
  const limit = used.length === 1 ? used[0] : `if(${breach(rule, 'crit')}, crit, warn)`;
  return `    |eval${inParens(`lambda: ${rounded}, lambda: ${limit}`)}
        .as('rounded', 'limit')
        .keep()
`;
}

function floatText(value: number): string {
  const text = formatFloatPlain(value);
  return text.includes('.') ? text : `${text}.0`;
}

/** The statements that compute the field `value`. The last one begins with `head`. */
function values(rule: Rule, head: string): string {
  const { take, field, whole, over } = rule;
  const stream = `stream\n${source(rule)}`;
  if (take === 'point') return head + stream + eachPoint(field);
  if (take === 'ratio')
    return `var data = ${stream}
var whole = data
${calculated(rule, whole)}
${head}data
${calculated(rule, field)}    |join(whole)
        .as('part', 'whole')
${ratio}`;
  const perSecond = take === 'rate' ? evaluated(`float("value") / ${floatText(secondsOf(over))}`) : '';
  return `${head}${stream}${calculated(rule, field)}${perSecond}`;
}

function eachPoint(field: string): string {
  const value = evaluated(`float(${reference(field)})`);
  return `    |where(lambda: isPresent(${reference(field)}))\n${value}`;
}

function evaluated(expression: string): string {
  return `    |eval${inParens(`lambda: ${expression}`)}\n        .as('value')\n`;
}

/** A divisor of 0 counts as tiny, so that failures without any success exceed every limit. 0 of 0 has no value. */
const ratio = `    |where(lambda: float("part.value") != 0.0 OR float("whole.value") != 0.0)
${evaluated('100.0 * float("part.value") / if(float("whole.value") == 0.0, 0.000001, float("whole.value"))')}`;

/** The form of 0.6.0 wrote this. Such a script still opens as a form, and gets `ratio` with its next change. */
const oldRatio = `    |where(lambda: float("whole.value") != 0.0)
${evaluated('100.0 * float("part.value") / float("whole.value")')}`;

const hasCounters = ({ kind, take, isCounter }: Rule): boolean => kind !== 'deadman' && isFromSums(take) && isCounter;

/** Each series counts for itself, so the rule's groups are formed afterwards. A fall means that a counter was reset. */
function increases({ each }: Rule, field: string): string {
  return `    |difference(${quoted(field)})
        .as(${quoted(field)})
    |where(lambda: float(${reference(field)}) >= 0.0)
    |groupBy(${each.map(quoted).join(', ')})
`;
}

function source(rule: Rule): string {
  const { db, rp, measurement, only, each } = rule;
  const filter = only && `${reference(only.tag)} ${only.isNot ? '!=' : '=='} ${quoted(only.value)}`;
  const where = filter === null ? '' : `        .where(lambda: ${filter})\n`;
  const tags = hasCounters(rule) ? '*' : each.map(quoted).join(', ');
  const groups = tags === '' ? '' : `        .groupBy(${tags})\n`;
  return `    |from()
        .database(${quoted(db)})
        .retentionPolicy(${quoted(rp)})
        .measurement(${quoted(measurement)})
${where}${groups}`;
}

/**
 * Generates the `window` node and the aggregation after it. Clock-aligned windows are the same on all members,
 * regardless of when their tasks started. Chronograf aligns windows too. Relative rules, which compare a value with an
 * earlier one, need alignment because only values with the same timestamp can be joined. So do ratios.
 */
function calculated(rule: Rule, field: string): string {
  const { over, every, take } = rule;
  const percentile = percentileOf(take);
  const isAligned = rule.isAligned || rule.kind === 'relative' || take === 'ratio';
  // A rate from the first, half-filled window would be too low.
  const filled = take === 'rate' ? '        .fillPeriod()\n' : '';
  return `${hasCounters(rule) ? increases(rule, field) : ''}    |window()
        .period(${over})
        .every(${every})
${isAligned ? '        .align()\n' : ''}${filled}    |${nodeOf(take)}(${quoted(field)}${percentile === undefined ? '' : `, ${percentile}.0`})
        .as('value')
`;
}

function change({ direction, isPercent }: Rule): string {
  const [from, to] = direction === 'down' ? ['now', 'before'] : ['before', 'now'];
  const difference = `float("${to}.value") - float("${from}.value")`;
  const size = direction === 'either' ? `abs(${difference})` : `(${difference})`;
  if (isPercent) return `100.0 * ${size} / abs(float("before.value"))`;
  return direction === 'either' ? size : difference;
}

function texts({ each, message }: Rule): string {
  const tags = each.map((tag) => `:{{ index .Tags ${JSON.stringify(stringLiteral(tag) === null ? '?' : tag)} }}`);
  const id = `        .id(${quoted(`{{ .TaskName }}${tags.join('')}`)})\n`;
  return message === '' ? id : `${id}        .message(${quoted(message)})\n`;
}

function sending({ onlyChanges, topic }: Rule): string {
  return `${onlyChanges ? '        .stateChangesOnly()\n' : ''}${topic === '' ? '' : `        .topic(${quoted(topic)})\n`}`;
}

/** A text that no script can hold is written as `?`, and `textProblem` refuses the rule. */
function quoted(text: string): string {
  return stringLiteral(text) ?? "'?'";
}

function reference(name: string): string {
  return referenceLiteral(name) ?? '"?"';
}

// ---- reading ----

/**
 * Reads as many of a rule's settings from the script as it can. `ruleOf` then checks that the script contains nothing
 * else.
 */
function readRule(statements: readonly StatementNode[], base: Rule): Rule {
  const calls = statements.flatMap(callsIn);
  const argsOf = (name: string): readonly Node[] | undefined => calls.findLast((call) => call.name === name)?.args;
  const text = (name: string, otherwise: string): string => {
    const [arg] = argsOf(name) ?? [];
    return arg?.kind === 'string' ? arg.value : otherwise;
  };
  const duration = (name: string, otherwise: string, at = 0): string => {
    const arg = argsOf(name)?.[at];
    return arg?.kind === 'duration' ? arg.literal : otherwise;
  };
  const kind = argsOf('deadman') !== undefined ? 'deadman' : argsOf('shift') !== undefined ? 'relative' : 'threshold';
  const pointField = kind === 'threshold' ? requiredField(calls) : undefined;
  const take = pointField === undefined ? calculationOf(calls) : 'point';
  const [whole] = calls.find(({ name }) => name === 'sum')?.args ?? [];
  return {
    ...base,
    kind,
    title: titleOf(statements),
    db: text('database', ''),
    rp: text('retentionPolicy', ''),
    measurement: text('measurement', ''),
    only: filterOf(calls),
    each: (argsOf('groupBy') ?? []).flatMap((arg) => (arg.kind === 'string' ? [arg.value] : [])),
    take: take ?? base.take,
    field: take === undefined ? base.field : text(nodeOf(take), pointField ?? ''),
    whole: take === 'ratio' && whole?.kind === 'string' ? whole.value : base.whole,
    isCounter: take !== undefined && isFromSums(take) ? argsOf('difference') !== undefined : base.isCounter,
    over: duration('period', base.over),
    every: duration('every', base.every),
    isAligned:
      kind === 'threshold' && take !== 'ratio' && take !== 'point' ? argsOf('align') !== undefined : base.isAligned,
    ago: duration('shift', base.ago),
    silence: duration('deadman', base.silence, 1),
    expectData: kind === 'deadman' ? base.expectData : expectedIn(statements),
    ...(kind === 'threshold' ? { limits: limitsOf(statements, calls, base) } : {}),
    ...(kind === 'relative' ? changeOf(statements, calls) : {}),
    onlyChanges: argsOf('stateChangesOnly') !== undefined,
    message: text('message', ''),
    topic: text('topic', ''),
  };
}

/** The field in `|where(lambda: isPresent("field"))`, with which a rule for each point begins. */
function requiredField(calls: readonly CallNode[]): string | undefined {
  const [lambda] = calls.findLast(({ name }) => name === 'where')?.args ?? [];
  const test = lambda?.kind === 'lambda' ? lambda.expression : undefined;
  const [field] = test?.kind === 'call' && test.name === 'isPresent' ? test.args : [];
  return field?.kind === 'reference' ? field.name : undefined;
}

function calculationOf(calls: readonly CallNode[]): Calculation | undefined {
  const named = (wanted: string): readonly CallNode[] => calls.filter(({ name }) => name === wanted);
  if (named('sum').length > 1) return 'ratio';
  if (named('fillPeriod').length > 0) return 'rate';
  const rank = named('percentile')[0]?.args[1];
  return calculations.find((name) => (rank === undefined ? named(name).length > 0 : name === `p${numberOf(rank)}`));
}

function callsIn(node: StatementNode): readonly CallNode[] {
  if (node.kind === 'declaration') return callsIn(node.value);
  if (node.kind === 'chain') return [...callsIn(node.left), ...callsIn(node.right)];
  return node.kind === 'call' ? [node] : [];
}

function titleOf([first]: readonly StatementNode[]): string {
  let node = first;
  while (node?.kind === 'chain') node = node.left;
  return node?.comment?.lines.join('\n') ?? '';
}

/** Reads the tag filter from the `from` node. It is the script's first `.where()` property. */
function filterOf(calls: readonly CallNode[]): Rule['only'] {
  const call = calls.find(({ name, callKind }) => name === 'where' && callKind === 'property');
  const [lambda] = call?.args ?? [];
  const condition = lambda?.kind === 'lambda' ? lambda.expression : undefined;
  if (condition?.kind !== 'binary') return null;

  const { left, operator, right } = condition;
  if (left.kind !== 'reference' || right.kind !== 'string') return null;
  return { tag: left.name, value: right.value, ...(operator === '!=' && { isNot: true }) };
}

function expectedIn(statements: readonly StatementNode[]): string {
  for (const one of statements)
    if (one.kind === 'declaration' && one.name.name === expectDataVar && one.value.kind === 'duration')
      return one.value.literal;
  return '';
}

function declaredNumber(statements: readonly StatementNode[], name: string): number | null {
  for (const statement of statements)
    if (statement.kind === 'declaration' && statement.name.name === name) return numberOf(statement.value);
  return null;
}

function numberOf(node: Node): number | null {
  if (node.kind === 'unary' && node.operator === '-') {
    const value = numberOf(node.operand);
    return value === null ? null : -value;
  }
  return node.kind === 'float' || node.kind === 'int' ? Number(node.value) : null;
}

function limitsOf(statements: readonly StatementNode[], calls: readonly CallNode[], base: Rule): Rule['limits'] {
  const limit = (level: RuleLevel): Limit => {
    const [lambda] = calls.find(({ name }) => name === level)?.args ?? [];
    const condition = lambda?.kind === 'lambda' ? lambda.expression : undefined;
    const is = comparisons.find((each) => condition?.kind === 'binary' && condition.operator === each);
    return { is: is ?? base.limits[level].is, value: declaredNumber(statements, level) };
  };
  return followingLimits({ warn: limit('warn'), crit: limit('crit') });
}

/**
 * Reads the settings of a relative rule (one that compares a value with an earlier one) from its script. The expression
 * that computes the change has six forms (up, down or either; absolute or percent), which are told apart by searching
 * its text.
 */
function changeOf(
  statements: readonly StatementNode[],
  calls: readonly CallNode[],
): Pick<Rule, 'changes' | 'direction' | 'isPercent'> {
  const [lambda] = calls.findLast(({ name, args }) => name === 'eval' && args.length === 1)?.args ?? [];
  const written = lambda === undefined ? '' : formatProgram({ statements: [lambda] });
  const isPercent = written.includes('100.0 *');
  const isEither = written.includes('abs(float("now.value")');
  return {
    changes: { warn: declaredNumber(statements, 'warn'), crit: declaredNumber(statements, 'crit') },
    direction: isEither ? 'either' : written.includes('float("before.value") - float("now.value")') ? 'down' : 'up',
    isPercent,
  };
}
