/** Mechanical edits of a rule's text. Each returns the script as it is if it doesn't apply. Add a newly reported mistake here first. */

/** What the evidence says about the unedited rule. */
export interface RuleFacts {
  readonly groups: number;
  /** The field and the host of its incident. Empty if it has none. */
  readonly field: string;
  readonly host: string;
}

type Edits = Readonly<Record<string, (script: string, facts: RuleFacts) => string>>;

const grouping = /([.|]groupBy\(|var (?:groupBy|groups) = \[)('[^)\]]*)/g;
const condition = /\.(info|warn|crit)\(lambda:(.*)\)[ \t]*$/gm;
const limitVar = /^(var (?:crit|warn|info)(?:Rate)? = )([\d.]+)$/gm;
const inlineLimit = /(\.(?:crit|warn|info)\(lambda: [^<>\n]*[<>]=? )([\d.]+)/g;

export function factsIn(evidence: string): RuleFacts {
  return {
    groups: Number(/watches (\d+)/.exec(evidence)?.[1] ?? 0),
    field: /when "(\w+)"/.exec(evidence)?.[1] ?? '',
    host: /host=([\w-]+)/.exec(evidence)?.[1] ?? '',
  };
}

function scaleLimits(script: string, factor: number): string {
  const scale = (_: string, head: string, limit: string) =>
    head + (Number(limit) * factor).toFixed(limit.includes('.') ? 3 : 0);
  return script.replace(limitVar, scale).replace(inlineLimit, scale);
}

/** Replaces every condition, and the script's only `|alert()`, which may use the first of them. */
function rebuildAlert(script: string, conditions: string, alert: (first: string) => string): string {
  const first = [...script.matchAll(condition)][0]?.[2];
  if (first === undefined || script.split('|alert()').length !== 2) return script;
  return script.replace(condition, conditions).replace('|alert()', alert(first));
}

export const breaks: Edits = {
  'wrong tag': (script, { groups }) =>
    groups > 1 ? script.replace(grouping, (call) => call.replace(/'(\w+)'/, "'$1_id'")) : script,
  'no grouping': (script, { groups }) => (groups > 1 ? script.replace(/[.|]groupBy\([^()]*\)/g, '') : script),
  'unlike sides': (script) => script.replace(/(\s)\|join\(/, '$1|groupBy()\n|join('),
  'no shift': (script) => script.replace(/\|shift\(\w+\)/, ''),
  'wrong field': (script, { field }) =>
    field === ''
      ? script
      : script.replace(new RegExp(`(?<!measurement\\()(["'(])${field}(["')])`, 'g'), `$1${field}_x$2`),
  'wrong text': (script) => script.replace(condition, (call) => call.replace(/== '(\w+)'/g, "== '$1x'")),
  contradiction: (script) => script.replace(condition, '.$1(lambda: ($2) AND !($2))'),
  'tenfold percentage': (script, { field }) => (/percent|usage_/.test(field) ? scaleLimits(script, 10) : script),
  reversed: (script) => script.replace(condition, (call) => call.replace(/[<>]/, (sign) => (sign === '<' ? '>' : '<'))),
  'limit in where': (script) =>
    rebuildAlert(script, '', (first) => `|where(lambda:${first})\n|alert().crit(lambda: TRUE).stateChangesOnly()`),
  'no condition': (script) =>
    script.includes('|deadman(') ? script.replace(/\|deadman\([^)]*\)/, '$&|alert()') : script.replace(condition, ''),
  'crit twice': (script) => script.replace(/\.crit\(lambda: ("[\w.]+") >.*\)$/m, '$&\n.crit(lambda: $1 < 0.5)'),
  'min for mean': (script) => script.replace(/\|mean\(('\w+')\)(\s+\.as)/, '|min($1)$2'),
};

export const correctEdits: Edits = {
  'higher limit': (script) => scaleLimits(script, 1.03),
  'lower limit': (script) => scaleLimits(script, 0.9),
  'longer times': (script) =>
    script.replace(/(?<=^var (?:period|every|hold|window) = )\d+/gm, (count) => String(Number(count) * 3)),
  'new node': (script) => script.replace('|alert()', "|default().tag('team', 'ops')\n|alert()"),
  'new hold': (script) =>
    rebuildAlert(
      script,
      '.$1(lambda: ($2) AND "held" >= 3)',
      (first) => `|stateCount(lambda:${first}).as('held')\n|alert()`,
    ),
  'office hours': (script) =>
    script.replace(condition, '.$1(lambda: ($2) AND hour("time") >= 14 AND hour("time") < 18)'),
  'optional tag': (script) => script.replace(grouping, "$1$2, 'zone'"),
  'one host less': (script, { host, groups }) =>
    host !== '' && groups > 1 ? script.replace('|alert()', `|where(lambda: "host" != '${host}')\n|alert()`) : script,
};
