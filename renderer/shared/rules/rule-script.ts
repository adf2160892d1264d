/**
 * Generates a TICKscript from a rule, and parses it back. A script can be shown as a form only if it survives this
 * round trip unchanged, so the form never loses anything.
 */
import { formatFloatPlain } from '../../../member/base/go/plain-float.ts';
import { expectDataVar } from '../../../member/health/tasks/task-counters.ts';
import { parseScript } from '../../../member/tick/syntax/parser.ts';
import { formatProgram } from '../../../member/tick/syntax/printer.ts';
import { readRule } from './read-rule.ts';
import {
  amountOf,
  firingSide,
  holdOf,
  isFromSums,
  needsFullWindow,
  nodeOf,
  percentileOf,
  recoveryOf,
  secondsOf,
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
  const { db, rp, measurement, only, each: groupTags, message, topic } = rule;
  const fields = usedFields(rule);
  const strings = [db, rp, measurement, only?.value ?? '', ...groupTags, ...fields, message, topic];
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

  // Release 0.6.0 wrote a ratio differently. Up to 0.11.0, only a rate waited for a full window.
  const unfilled = rule.take === 'rate' ? written : written.replace(fillLine, '');
  const accepted = [written, written.replace(ratioNodes, oldRatioNodes), unfilled];
  return accepted.map(canonical).includes(canonical(script)) ? rule : null;
}

/**
 * Returns the same text for scripts that differ only in formatting, or in whether a threshold is written `20` or
 * `20.0`. It leaves out the `eval` node that adds the fields `rounded` and `limit` for the message, so that a user
 * who edits a condition need not edit that node too. Null if the script has an error.
 */
function canonical(script: string): string | null {
  const parsed = parseScript(script);
  if (!parsed.ok) return null;

  const withoutShownFields = formatProgram(parsed.value).replace(shownFieldsPattern(), '');
  const wholeNumberVar = /^(var \w+ = -?\d+)$/gm;
  return withoutShownFields.replaceAll(wholeNumberVar, '$1.0');
}

/** Matches the node that `shownFields` writes. */
function shownFieldsPattern(): RegExp {
  const rounded = String.raw`floor\(float\("\w+"\) \* (10+\.0) \+ 0\.5\) / \1`;
  const limit = String.raw`(?:warn|crit|if\("\w+" \S+ crit, crit, warn\))`;
  return new RegExp(
    String.raw`(?<!\s)\s*\|eval\(lambda: ${rounded}, lambda: ${limit}\)\s*\.as\('rounded', 'limit'\)\s*\.keep\(\)`,
  );
}

const bodies: Readonly<Record<Rule['kind'], (rule: Rule) => string>> = {
  threshold: (rule) => varLines(rule) + valueNodes(rule) + alertNode(rule),
  relative: (rule) =>
    varLines(rule) + valueNodes(rule, { assignment: 'var now = ' }) + changeSinceEarlier(rule) + alertNode(rule),
  deadman: (rule) => `stream
${fromNode(rule)}    |deadman(0.0, ${rule.silence})
${idAndMessage(rule)}${sendingLines(rule)}`,
};

function alertNode(rule: Rule): string {
  return `${shownFields(rule)}${holdNodes(rule)}    |alert()
${idAndMessage(rule)}${levelLines(rule)}${sendingLines(rule)}`;
}

/** Joins each value with the earlier one, and computes the field `change`. */
function changeSinceEarlier(rule: Rule): string {
  const withoutZero = rule.isPercent ? '    |where(lambda: "before.value" != 0.0)\n' : '';
  return `
var before = now
    |shift(${rule.ago})

now
    |join(before)
        .as('now', 'before')
        .tolerance(${rule.every})
${withoutZero}    ${evalNode(changeExpression(rule))}
        .as('change')
        .keep('change', 'now.value', 'before.value')
`;
}

function evalNode(...expressions: readonly (string | undefined)[]): string {
  const lambdas = expressions.map((expression) => `lambda: ${expression}`);
  return `|eval(${lambdas.join(', ')})`;
}

function varLines(rule: Rule): string {
  const lines = levels.flatMap((level) => {
    const value = amountOf(rule, level);
    return value === null ? [] : [`var ${level} = ${floatText(value)}\n`];
  });
  const recovery = recoveryOf(rule);
  if (recovery !== null) lines.push(`var recovery = ${floatText(recovery)}\n`);
  if (holdOf(rule) !== '') lines.push(`var hold = ${rule.hold}\n`);
  if (rule.expectData !== '') lines.push(`var ${expectDataVar} = ${rule.expectData}\n`);
  return lines.length === 0 ? '' : `${lines.join('')}\n`;
}

const comparedField = ({ kind }: Rule): string => (kind === 'relative' ? '"change"' : '"value"');
const usedLevels = (rule: Rule): readonly RuleLevel[] => levels.filter((level) => amountOf(rule, level) !== null);

/** The condition of a level, such as `"value" < crit`. The threshold is a var that is named after the level. */
function breach(rule: Rule, level: RuleLevel): string {
  return `${comparedField(rule)} ${rule.kind === 'relative' ? '>' : rule.limits[level].is} ${level}`;
}

const opposites = { '<': '>=', '<=': '>', '>': '<=', '>=': '<', '==': '!=', '!=': '==' } as const;

const noBreach = (rule: Rule, level: RuleLevel): string => `"value" ${opposites[rule.limits[level].is]} ${level}`;

/** Adds the fields `warn_for` and `crit_for`, with the seconds for which each threshold has been crossed. */
function holdNodes(rule: Rule): string {
  if (holdOf(rule) === '') return '';

  return usedLevels(rule)
    .map((level) => `    |stateDuration(lambda: ${breach(rule, level)})\n        .as('${level}_for')\n`)
    .join('');
}

function levelCondition(rule: Rule, level: RuleLevel): string {
  return holdOf(rule) === '' ? breach(rule, level) : `${breach(rule, level)} AND "${level}_for" * 1s >= hold`;
}

/**
 * What ends a level. A hold needs this too, because its count may start again after a restart or an edit, and that must
 * send no OK. CRITICAL also ends in WARNING, but only once that level's own condition holds.
 */
function resetCondition(rule: Rule, level: RuleLevel): string {
  const used = usedLevels(rule);
  const recovered =
    recoveryOf(rule) === null
      ? used.map((each) => noBreach(rule, each)).join(' AND ')
      : `"value" ${firingSide(rule) === '>' ? '<=' : '>='} recovery`;

  const canFallToWarning = level === 'crit' && used.includes('warn');
  return canFallToWarning
    ? `(${recovered}) OR (${noBreach(rule, 'crit')} AND ${levelCondition(rule, 'warn')})`
    : recovered;
}

function levelLines(rule: Rule): string {
  const hasResets = holdOf(rule) !== '' || recoveryOf(rule) !== null;

  const linesOf = (level: RuleLevel): string => {
    const reset = hasResets ? `        .${level}Reset(lambda: ${resetCondition(rule, level)})\n` : '';
    return `        .${level}(lambda: ${levelCondition(rule, level)})\n${reset}`;
  };
  return usedLevels(rule).map(linesOf).join('');
}

/** Adds the fields `rounded` and `limit`, if the message shows them. */
function shownFields(rule: Rule): string {
  const used = usedLevels(rule);
  const areInMessage = /\.Fields "(?:rounded|limit)"/.test(rule.message);
  if (used.length === 0 || !areInMessage) return '';

  const scale = floatText(10 ** shownDecimals(rule));
  const rounded = `floor(float(${comparedField(rule)}) * ${scale} + 0.5) / ${scale}`;
  const limit = used.length === 1 ? used[0] : `if(${breach(rule, 'crit')}, crit, warn)`;
  return `    ${evalNode(rounded, limit)}
        .as('rounded', 'limit')
        .keep()
`;
}

const mostDecimals = 12;

/** Two decimals, or more if a threshold between 0 and 1 needs them to show three digits. */
function shownDecimals(rule: Rule): number {
  const sizes = usedLevels(rule).map((level) => Math.abs(amountOf(rule, level) ?? 0));
  const smallest = Math.min(1, ...sizes.filter((size) => size > 0));
  return Math.min(mostDecimals, 2 - Math.floor(Math.log10(smallest)));
}

function floatText(value: number): string {
  const text = formatFloatPlain(value);
  return text.includes('.') ? text : `${text}.0`;
}

/** The statements that compute the field `value`. `assignment`, such as `var now = `, goes before the last one. */
function valueNodes(rule: Rule, { assignment } = { assignment: '' }): string {
  const { take, field, whole, over } = rule;
  const stream = `stream\n${fromNode(rule)}`;
  if (take === 'point') return assignment + stream + eachPoint(field);
  if (take === 'ratio')
    return `var data = ${stream}
var whole = data
${windowNodes(rule, whole)}
${assignment}data
${windowNodes(rule, field)}    |join(whole)
        .as('part', 'whole')
${ratioNodes}`;

  const perSecond = take === 'rate' ? valueNode(`float("value") / ${floatText(secondsOf(over))}`) : '';
  return `${assignment}${stream}${windowNodes(rule, field)}${perSecond}`;
}

function eachPoint(field: string): string {
  const value = valueNode(`float(${reference(field)})`);
  return `    |where(lambda: isPresent(${reference(field)}))\n${value}`;
}

function valueNode(expression: string): string {
  return `    ${evalNode(expression)}\n        .as('value')\n`;
}

/** A divisor of 0 counts as tiny, so that failures without any success exceed every limit. 0 of 0 has no value. */
const ratioNodes = `    |where(lambda: float("part.value") != 0.0 OR float("whole.value") != 0.0)
${valueNode('100.0 * float("part.value") / if(float("whole.value") == 0.0, 0.000001, float("whole.value"))')}`;

/** The form of 0.6.0 wrote this. Such a script still opens as a form, and gets `ratioNodes` with its next change. */
const oldRatioNodes = `    |where(lambda: float("whole.value") != 0.0)
${valueNode('100.0 * float("part.value") / float("whole.value")')}`;

const hasCounters = ({ kind, take, isCounter }: Rule): boolean => kind !== 'deadman' && isFromSums(take) && isCounter;

/**
 * Turns a running total into its increases, and drops the fall after a reset. Each series has a total of its own, so
 * `fromNode` groups by all tags, and the rule's groups are formed only here.
 */
function increaseNodes({ each: groupTags }: Rule, field: string): string {
  return `    |difference(${quoted(field)})
        .as(${quoted(field)})
    |where(lambda: float(${reference(field)}) >= 0.0)
    |groupBy(${groupTags.map(quoted).join(', ')})
`;
}

function fromNode(rule: Rule): string {
  const { db, rp, measurement, only, each: groupTags } = rule;
  const filter = only && `${reference(only.tag)} ${only.isNot ? '!=' : '=='} ${quoted(only.value)}`;
  const where = filter === null ? '' : `        .where(lambda: ${filter})\n`;
  const tags = hasCounters(rule) ? '*' : groupTags.map(quoted).join(', ');
  const groups = tags === '' ? '' : `        .groupBy(${tags})\n`;

  return `    |from()
        .database(${quoted(db)})
        .retentionPolicy(${quoted(rp)})
        .measurement(${quoted(measurement)})
${where}${groups}`;
}

const fillLine = '        .fillPeriod()\n';

/**
 * Generates the `window` node and the aggregation after it. Clock-aligned windows are the same on all members,
 * regardless of when their tasks started. Chronograf aligns windows too. Relative rules, which compare a value with an
 * earlier one, need alignment because only values with the same timestamp can be joined. So do ratios.
 */
function windowNodes(rule: Rule, field: string): string {
  const { over, every, take } = rule;
  const percentile = percentileOf(take);
  const isAligned = rule.isAligned || rule.kind === 'relative' || take === 'ratio';

  const filled = needsFullWindow(rule) ? fillLine : '';
  const counted = hasCounters(rule) ? increaseNodes(rule, field) : '';
  const aligned = isAligned ? '        .align()\n' : '';
  const rank = percentile === undefined ? '' : `, ${percentile}.0`;

  return `${counted}    |window()
        .period(${over})
        .every(${every})
${aligned}${filled}    |${nodeOf(take)}(${quoted(field)}${rank})
        .as('value')
`;
}

function changeExpression({ direction, isPercent }: Rule): string {
  const [from, to] = direction === 'down' ? ['now', 'before'] : ['before', 'now'];
  const difference = `float("${to}.value") - float("${from}.value")`;
  const size = direction === 'either' ? `abs(${difference})` : `(${difference})`;
  if (isPercent) return `100.0 * ${size} / abs(float("before.value"))`;
  return direction === 'either' ? size : difference;
}

function idAndMessage({ each: groupTags, message }: Rule): string {
  const tags = groupTags.map((tag) => `:{{ index .Tags ${JSON.stringify(stringLiteral(tag) === null ? '?' : tag)} }}`);
  const template = `{{ .TaskName }}${tags.join('')}`;
  const id = `        .id(${quoted(template)})\n`;
  return message === '' ? id : `${id}        .message(${quoted(message)})\n`;
}

function sendingLines({ onlyChanges, topic }: Rule): string {
  const changesLine = onlyChanges ? '        .stateChangesOnly()\n' : '';
  const topicLine = topic === '' ? '' : `        .topic(${quoted(topic)})\n`;
  return changesLine + topicLine;
}

/** A text that no script can hold is written as `?`, and `textProblem` refuses the rule. */
function quoted(text: string): string {
  return stringLiteral(text) ?? "'?'";
}

function reference(name: string): string {
  return referenceLiteral(name) ?? '"?"';
}
