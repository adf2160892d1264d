/** Traps in an alert's ID, message and details: names that a template can never find. */
import { levels } from '../../alerts/model/publication.ts';
import { templateAction } from '../../base/text/text-search.ts';
import type { AlertNode } from '../nodes/alert/alert.ts';
import { warning, type Checked, type Finding, type Fix } from './finding.ts';
import { hasKnownGroups } from './shapes.ts';

export const idNames = ['Name', 'TaskName', 'Group', 'Tags', 'ServerInfo'];
export const messageNames = [...idNames, 'ID', 'Fields', 'Level', 'Time', 'Duration', 'Link'];
export const detailsNames = [...messageNames, 'Message'];

/** The names that a template looks up in `.Tags` or `.Fields`. */
export function mentions(template: string, map: 'Tags' | 'Fields'): readonly string[] {
  const lookups = template.matchAll(new RegExp(String.raw`\.${map}(?:\.(\w+)|\s+["\x60]([^"\x60]+)["\x60])`, 'g'));
  return [...lookups].map(([, short, quoted]) => short ?? quoted ?? '');
}

const textsOf = (node: AlertNode) =>
  [
    ['id', node.messageId, idNames],
    ['message', node.message, messageNames],
    ['details', node.details, detailsNames],
  ] as const;

/** The first name in an alert's texts that InfluxData's Kapacitor lacks. Only our members have `.Link`. */
export function nameUnknownToOriginals(node: AlertNode): { readonly key: string; readonly name: string } | undefined {
  return textsOf(node).flatMap(([key, template, names]) =>
    alertActions(template)
      .flatMap(namesIn)
      .flatMap((name) => (name === 'Link' || !names.includes(name) ? { key, name } : [])),
  )[0];
}

export function* textTraps(node: AlertNode, checked: Checked): Generator<Finding> {
  const { text, spanOf } = checked;
  for (const [key, template, names] of textsOf(node)) {
    const span = text.property(spanOf(node), key)?.name ?? spanOf(node);
    const actions = alertActions(template);
    const fix = (action: string, wrong: string, right: string | undefined): Fix | undefined => {
      const start = text.script.indexOf(action);
      const from = start + action.indexOf(wrong);
      if (start < 0 || right === undefined) return undefined;
      return { title: `Use ${right}`, edits: [{ from, to: from + wrong.length, insert: right }] };
    };
    for (const action of actions) {
      for (const name of namesIn(action).filter((one) => !names.includes(one))) {
        const meant = names.find((one) => one.toLowerCase() === name.toLowerCase());
        const message = `The ${key} can't be rendered, because it has no .${name}. It has .${names.join(', .')}.`;
        yield warning('template-name', span, message, fix(action, `.${name}`, meant && `.${meant}`));
      }
      for (const word of levelWords(action).filter((one) => !levels.some((level) => level === one))) {
        const meant = levels.find((level) => word !== '' && level.startsWith(word.toUpperCase()));
        const message = `The level is never "${word}". It is one of ${levels.join(', ')}.`;
        yield warning('level-name', span, message, fix(action, `"${word}"`, meant && `"${meant}"`));
      }
    }
    for (const tag of absentTags(node, template, checked))
      yield warning(
        'missing-tag',
        span,
        `The ${key} shows no value for the tag "${tag}", because the points are not grouped by it. Add it to groupBy().`,
      );
  }
}

/** The actions in which the dot stands for the alert. Inside `range` and `with`, it stands for something else. */
function alertActions(template: string): readonly string[] {
  const blocks: string[] = [];
  return [...template.matchAll(templateAction)].flatMap(([action, inside = '']) => {
    const [, word = ''] = /^-?\s*(\w*)/.exec(inside) ?? [];
    const isOwn = blocks.every((block) => block === 'if') && !/^\{\{-?\s*\/\*/.test(action);
    if (/^(if|range|with|define|block)$/.test(word)) blocks.push(word);
    if (word === 'end') blocks.pop();
    return isOwn ? [action] : [];
  });
}

const quoted = /(?<!\\)"(?:[^"\\]|\\.)*"|`[^`]*`/g;

function namesIn(action: string): readonly string[] {
  return [...action.replace(quoted, '""').matchAll(/(?<![\w)$])\.([A-Za-z_]\w*)/g)].map(([, name = '']) => name);
}

/** The texts that an action compares with `.Level`. */
function levelWords(action: string): readonly string[] {
  const comparisons = action.matchAll(/\b(?:eq|ne)\s+(?:\.Level((?:\s+"[^"]*")+)|("[^"]*")\s+\.Level\b)/g);
  return [...comparisons].flatMap(([, after, before]) =>
    [...(after ?? before ?? '').matchAll(quoted)].map(([word]) => word.slice(1, -1)),
  );
}

function absentTags(node: AlertNode, template: string, { inputOf, options }: Checked): readonly string[] {
  const { isClosed, groups } = inputOf(node);
  // A template's grouping may come from a variable that has no value yet.
  if (!isClosed || groups.includes('*') || options.isTemplate === true || !hasKnownGroups(node)) return [];
  return usedTags(template).filter((tag) => !groups.includes(tag));
}

/** The tags that a template shows without asking whether they are there. */
export function usedTags(template: string): readonly string[] {
  const actions = alertActions(template);
  const tagsIn = (some: readonly string[]): readonly string[] => some.flatMap((action) => mentions(action, 'Tags'));
  const tested = tagsIn(actions.filter((action) => /\b(if|with|or)\s/.test(action)));
  return tagsIn(actions).filter((tag) => !tested.includes(tag));
}
