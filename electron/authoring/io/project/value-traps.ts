/** Finds the values in a project's files that are valid, but don't mean what their author most likely meant. */
import { isPair, isScalar, parseDocument, visit } from 'yaml';
import { ignoredRules } from '../../../contract/check-ignore.ts';
import { isSecret } from '../../../../member/base/secrets/secret.ts';
import { templateAction } from '../../../../member/base/text/text-search.ts';
import {
  isWireList,
  isWireObject,
  type WireObject,
  type WireValue,
} from '../../../../member/base/values/wire-value.ts';
import { commentedValues } from '../../check/yaml-comments.ts';
import { documentOf, findingIn, isScript, type FileFinding, type Source } from './source-file.ts';

export interface Trap extends Pick<FileFinding, 'message' | 'key'> {
  readonly rule: 'misread-value' | 'unfilled-variable';
}

const misread = (message: string): Trap => ({ rule: 'misread-value', message });

/** The traps that a file shows by itself. `more` are those that need its context. */
export function valueTraps(source: Source, more: readonly Trap[] = []): readonly FileFinding[] {
  const document = isScript(source) ? null : documentOf(source);
  const traps = document?.ok === true ? [...yamlTraps(source), ...trapsIn(document.value, [])] : [];
  const ignored = ignoredRules(source);
  return [...(document === null ? scriptTraps(source.text) : traps), ...more]
    .filter(({ rule }) => !ignored.includes(rule))
    .map(({ rule, message, key }) => ({ ...findingIn(source, message, 'warning', rule), key }));
}

/** `vars` have their types, as in the API. */
export function varTraps(vars: WireObject): readonly Trap[] {
  return Object.entries(vars).flatMap(([name, variable]) => {
    const { type, value } = isWireObject(variable) ? variable : ({} as WireObject);
    if (type === 'duration') return durationTraps(`The var "${name}"`, value);
    const isStar = (item: WireValue): boolean =>
      isWireObject(item) && item['type'] === 'string' && item['value'] === '*';
    return isWireList(value) && value.some(isStar)
      ? [misread(`In the var "${name}", "*" is the name of one tag. For all tags, write { type: star, value: "*" }.`)]
      : [];
  });
}

/** Exports write nanoseconds, so whole milliseconds count as meant. */
function durationTraps(what: string, value: WireValue | undefined): readonly Trap[] {
  return typeof value === 'number' && value % 1_000_000 !== 0
    ? [misread(`${what} is ${value} nanoseconds. Give it a unit, as in ${value}s.`)]
    : [];
}

function trapsIn(value: WireValue, path: readonly string[]): readonly Trap[] {
  if (isWireList(value)) return value.flatMap((one) => trapsIn(one, path));
  if (isWireObject(value)) return Object.entries(value).flatMap(([key, one]) => trapsIn(one, [...path, key]));
  const name = path.findLast((key) => key !== 'value') ?? '';
  return scalarTraps(value, name, path).map((trap) => ({ ...trap, key: name }));
}

function scalarTraps(value: WireValue, name: string, path: readonly string[]): readonly Trap[] {
  const isOption = (path[0] === 'handlers' ? path[2] : path[0])?.toLowerCase() === 'options';
  if (typeof value === 'bigint' && String(Number(value)) !== String(value))
    return [
      misread(`"${name}" is deployed as ${Number(value)}, because it has too many digits. Set it in the script.`),
    ];
  if (typeof value !== 'string')
    return isOption && /^(timeout|interval)$/.test(name) ? durationTraps(`"${name}"`, value) : [];
  const holdsKey = (key: string): boolean => /(?:url|headers)$/i.test(key) || isSecret(key, value.trim(), 'definition');
  const isBroken = /^[^\n]+\n$/.test(value) && path.some(holdsKey);
  const lookAlike =
    name === 'description' ? undefined : variableIn(isOption ? value.replace(/\$\$\{|\$\{[A-Za-z_]\w*\}/g, '') : value);
  return [
    ...(isBroken ? [misread(`"${name}" ends in a line break. Write it on the line of its key, or after |-.`)] : []),
    ...(lookAlike === undefined ? [] : [unfilled(`In "${name}", ${lookAlike}`)]),
  ];
}

/** Only the start is returned, because the rest may be a secret. `$x` inside `{{ }}` belongs to a Go template. */
function variableIn(text: string): string | undefined {
  const [found] =
    /\$\{\{|\{\{-?\s*env\b/.exec(text) ??
    /\$\{\s*[A-Za-z]\w*\}?|\$\(?[A-Z][A-Z\d_]+\b\)?|^\$[a-z_]+$|%[A-Z][A-Z_]{2,}%/.exec(
      text.replace(templateAction, ' '),
    ) ??
    [];
  return found;
}

function unfilled(what: string): Trap {
  return {
    rule: 'unfilled-variable',
    message: `${what} stays text. Only \${NAME} in a handler's options is filled in.`,
  };
}

/** Lower-case names are left alone, because links to dashboards use them. */
function scriptTraps(script: string): readonly Trap[] {
  if (!script.includes('$')) return [];
  return [...script.matchAll(/'''[^]*?'''|'(?:\\'|[^'])*'|\/\/.*/g)].flatMap(({ 0: text, index }) => {
    const [found] = text.startsWith('//')
      ? []
      : (/\$\{[A-Z][A-Z\d_]+\}|\$[A-Z][A-Z\d_]+\b/.exec(text.replace(templateAction, '')) ?? []);
    return found === undefined ? [] : [unfilled(`line ${script.slice(0, index).split('\n').length}: ${found}`)];
  });
}

/** What YAML 1.1 makes of a word without quotes. */
function yamlTraps({ path, text }: Source): readonly Trap[] {
  if (path.endsWith('.json')) return [];
  const traps = commentedValues(text).map(({ key, message }): Trap => ({ ...misread(message), key }));
  visit(parseDocument(text, { version: '1.1', logLevel: 'silent' }), {
    Scalar(place, { type, value, source = '', range }, parents) {
      if (place === 'key' || type !== 'PLAIN' || (typeof value !== 'number' && typeof value !== 'boolean')) return;
      const parent = parents.at(-1);
      const isName =
        isPair(parent) && isScalar(parent.key) && /^(id|topic|template-id|db|rp)$/i.test(String(parent.key.value));
      const isOctal = /^[-+]?0\d+$/.test(source) && Number(source) !== value;
      // Kapacitor's parser has no base-60 numbers.
      if (!isOctal && !(isName && String(value) !== source && !source.includes(':'))) return;
      const line = text.slice(0, range?.[0]).split('\n').length;
      const advice = isName ? 'Put it in quotes.' : 'Leave out the zero.';
      traps.push(misread(`line ${line}: YAML reads ${source} as ${value}. ${advice}`));
    },
  });
  return traps;
}
