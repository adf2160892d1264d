/** Rewords a script's error for editors. The API keeps the original's messages, which speak of Go's types. */
import { goTypes } from '../../tick/text/go-types.ts';

const typeWords: readonly (readonly [string, string])[] = [
  [goTypes.list, 'a list'],
  [goTypes.int, 'an integer'],
  [goTypes.float, 'a float'],
  [goTypes.duration, 'a duration'],
  [goTypes.time, 'a time'],
  [goTypes.regex, 'a regular expression'],
  [goTypes.lambda, 'a lambda'],
  [goTypes.star, '*'],
  [goTypes.reference, 'a field in double quotes'],
  [goTypes.missing, 'a missing value'],
  [goTypes.function, 'a function call'],
  [goTypes.node, 'a node'],
  [goTypes.any, 'any value'],
  [goTypes.nil, 'nothing'],
];

const simpleWords: Readonly<Record<string, string>> = { string: 'a string', bool: 'TRUE or FALSE' };
const word = (type: string): string => simpleWords[type] ?? type;

function mismatch(found: string, wanted: string): string {
  const hint =
    found === goTypes.int && wanted === goTypes.float ? ' Write the number with a decimal point, as in 5.0.' : '';
  return `needs ${word(wanted)}, not ${word(found)}.${hint}`;
}

const call = String.raw`error calling func "(\w+)" on obj \S+: `;

export const unnamedDatabase =
  'A query must name its database and retention policy. Write them before the measurement, as in FROM "telegraf"."autogen"."cpu".';

const rewordings: readonly (readonly [RegExp, (...parts: string[]) => string])[] = [
  [
    /cannot assign \S+ to type string, did you use double quotes.*/,
    () => 'Use single quotes here. Double quotes name a field, inside a lambda.',
  ],
  [
    RegExp(`${call}reflect: (?:Call using|cannot use) (.{1,100}) as type (.{1,100}?)(?: in Call)?$`),
    (name, found, wanted) => `${name}() ${mismatch(found, wanted)}`,
  ],
  [
    RegExp(`${call}reflect.Set: value of type (.{1,100}) is not assignable to type (.{1,100})$`),
    (name, found, wanted) => `${name}() ${mismatch(found, wanted)}`,
  ],
  [
    RegExp(`${call}reflect: Call with too (few|many) input arguments`),
    (name, amount) => `${name}() has too ${amount} arguments.`,
  ],
  [RegExp(`${call}reflect.{0,100}zero Value.*`), (name) => `${name}() got something that has no value.`],
  [RegExp(`${call}reflect.*`), (name) => `${name}() can't be called like this.`],
  [RegExp(`${call}(.*)`), (name, cause) => `${name}(): ${cause}`],
  [/no method or property "(\w+)" on (\S+)/, (name, owner) => `${owner} has no property or node named ${name}.`],
  [/batch query is not allowed to request data from (?:""\.".{0,500}"|".{0,500}"\."")$/, () => unnamedDatabase],
  [/^invalid task type: invalid$/, () => 'A script must start from either stream or batch.'],
];

export function plainError(message: string): string {
  let text = message.replace(/^line \d+ char \d+: /, '');
  const found = rewordings.find(([pattern]) => pattern.test(text));
  if (found !== undefined) text = text.replace(found[0], (_whole, ...parts: string[]) => found[1](...parts));
  for (const [type, words] of typeWords) text = text.replaceAll(type, words);
  return text
    .replace(/\*?pipeline\.(\w+?)(?:NodeData|Node|Handler)?\b/g, (_whole, name: string) => nodeName(name))
    .replace(/\*?ast\.(\w+?)Node\b/g, (_whole, name: string) => `a ${name.toLowerCase()} expression`);
}

function nodeName(goName: string): string {
  if (/^(InfluxQL|chainnode|node)$/.test(goName)) return 'this node';
  const name = goName.replace(/^[A-Z]+?(?=[A-Z][a-z]|[a-z0-9]|$)/, (start) => start.toLowerCase());
  return name === 'stream' || name === 'batch' ? name : `${name}()`;
}
