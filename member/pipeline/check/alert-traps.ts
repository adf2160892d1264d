/** Traps in alert nodes: IDs, handlers and templates. */
import { perMemberKinds, sharingOption } from '../../base/rules/script-topic.ts';
import { isErrorOf } from '../../base/errors/error-words.ts';
import { hasInOrder, templateAction } from '../../base/text/text-search.ts';
import { retirementNote } from '../../health/warnings/retired-services.ts';
import type { TemplateValue } from '../../template/value.ts';
import { compileTemplate, detailsFunctions, renderTemplate } from '../../template/template.ts';
import { anyMap, goStruct } from '../../template/value.ts';
import { AlertNode } from '../nodes/alert/alert.ts';
import { topicProblem } from '../nodes/alert/definition/topic-problem.ts';
import { insertion, sharesHandlers, warning, type Checked, type Finding, type Fix } from './finding.ts';
import { ungroupedIdTags } from './group-traps.ts';
import { levelTraps } from './level-traps.ts';
import type { Shape } from './shapes.ts';
import { mentions, nameUnknownToOriginals, textTraps } from './text-traps.ts';

export function* alertTraps(checked: Checked): Generator<Finding> {
  for (const node of checked.definition.nodes) {
    if (!(node instanceof AlertNode)) continue;
    yield* sharedId(node, checked);
    yield* ungroupedIdTags(node, checked);
    yield* handlerTraps(node, checked);
    yield* retiredServices(node, checked);
    yield* levelTraps(node, checked);
    yield* textTraps(node, checked);
    for (const key of ['message', 'details'] as const) {
      const trouble = templateTrouble(node[key], checked.inputOf(node), node.watchedName !== '');
      if (trouble === undefined) continue;
      const span = checked.text.property(checked.spanOf(node), key)?.name ?? checked.spanOf(node);
      yield warning('template-types', span, `The ${key} ${trouble.text}`, replaced(trouble, checked.text.script));
    }
  }
}

/** Why one of the alert's texts can't be rendered. Our members then send a plain text, but an original stops the task. */
export function fatalText(node: AlertNode, input: Shape): string | undefined {
  const unknown = nameUnknownToOriginals(node);
  if (unknown !== undefined) return `.${unknown.key}() uses .${unknown.name}, which does not exist`;
  const key = (['message', 'details'] as const).find((one) => templateTrouble(node[one], input, false)?.isFatal);
  return key && `.${key}() compares a field with a value of another type`;
}

function* sharedId(node: AlertNode, { inputOf, text, spanOf, options }: Checked): Generator<Finding> {
  const { groups, pinned } = inputOf(node);
  const id = node.messageId;
  // A template's ID may come from a variable that has no value yet.
  if ((id === '' && options.isTemplate === true) || usesAllTags(id)) return;
  const isNamed = (tag: string): boolean => (tag === '*' ? id.includes('.Tags') : mentions(id, 'Tags').includes(tag));
  const missing = groups.filter((tag) => !pinned.includes(tag) && !isNamed(tag));
  if (missing.length === 0) return;
  const call = text.property(spanOf(node), 'id');
  const added = missing.map((tag) => (tag === '*' ? ':{{ .Group }}' : `:{{ index .Tags ${JSON.stringify(tag)} }}`));
  const written = call === undefined ? '' : text.script.slice(call.args.from, call.args.to).trimEnd();
  const end = (call?.args.from ?? 0) + written.length;
  const quotes = /(?<!')'+$/.exec(written)?.[0].length ?? 0;
  const suffix = added.join('').replaceAll("'", "\\'");
  const edit = quotes === 1 || quotes === 3 ? insertion(end - quotes, suffix) : insertion(end, ` + '${suffix}'`);
  const what = missing.includes('*') ? 'series' : missing.join(' and ');
  yield warning(
    'alert-id',
    call?.name ?? spanOf(node),
    `The ID does not contain the ${what}, so several groups share one alert. One group's OK ends another's alert.`,
    call && { title: `Add the ${what} to the ID`, edits: [edit] },
  );
}

function* handlerTraps(node: AlertNode, { text, spanOf, options }: Checked): Generator<Finding> {
  // Each member is meant to write its own log.
  const inline = node.handlers.find(({ kind }) => !perMemberKinds.includes(kind));
  const unfit = topicProblem(node);
  // This is only a warning, because a task that a member already has keeps working.
  if (unfit !== undefined)
    return yield warning(
      'topic-template',
      text.property(spanOf(node), 'topic')?.name ?? spanOf(node),
      `A new task is refused, because ${unfit}.`,
    );
  if (options.isCluster === true && !sharesHandlers(options) && inline !== undefined)
    yield warning(
      'inline-handler',
      text.property(spanOf(node), inline.kind === 'smtp' ? 'email' : inline.kind)?.name ?? spanOf(node),
      `Every member sends this alert. To send it once, set ${sharingOption} on the members, or use .topic() and a topic handler.`,
    );
  if (node.topic === '' || options.handledTopics?.includes(node.topic) !== false) return;
  const effect = inline === undefined ? 'Nobody is notified' : "Only the script's own handlers are notified";
  const finding = warning(
    'unhandled-topic',
    text.property(spanOf(node), 'topic')?.name ?? spanOf(node),
    `${effect}, because the topic ${node.topic} has no handlers. Add one, or use another topic.`,
  );
  yield { ...finding, unhandledTopic: node.topic };
}

function* retiredServices(node: AlertNode, { spanOf }: Checked): Generator<Finding> {
  for (const { kind, options } of node.handlers) {
    const message = retirementNote(kind, options);
    if (message !== undefined) yield { ...warning('retired-service', spanOf(node), message), severity: 'note' };
  }
}

const examples: Readonly<Record<string, TemplateValue>> = { int: 1n, float: 1.5, string: 'text', bool: true };

interface Trouble {
  readonly text: string;
  readonly action: string;
  readonly corrected: string;
  readonly isFatal?: true;
}

function usesAllTags(template: string): boolean {
  if (/\.Group\b|\{\{-?\s*\.Tags\s*-?\}\}/.test(template)) return true;
  return template.split('}').some((action) => hasInOrder(action, /range|print/, /\.Tags/));
}

/** Renders each action that reads fields with values of their types. Actions in a branch are tried too. */
function templateTrouble(template: string, { fields, isClosed }: Shape, isDeadman: boolean): Trouble | undefined {
  for (const [action, inside = ''] of template.matchAll(templateAction)) {
    const inner = inside.replace(/^-|-$/g, '').trim();
    const names = mentions(inner, 'Fields');
    const missing = isClosed ? names.find((name) => !fields.has(name)) : undefined;
    if (missing !== undefined)
      return {
        text: isDeadman
          ? `shows no value for "${missing}". A deadman counts points, and has only the field emitted.`
          : `shows no value for "${missing}". The points have only ${[...fields.keys()].join(', ')}.`,
        action,
        corrected: action,
      };
    const values = names.map((name) => [name, examples[fields.get(name) ?? '']] as const);
    if (names.length === 0 || values.some(([, value]) => value === undefined)) continue;
    const pipeline = inner.replace(/^(else\s+)?(if|with)\s+/, '');
    const shown = rendered(pipeline, Object.fromEntries(values.map(([name, value]) => [name, value ?? null])));
    const isFloat = names.some((name) => fields.get(name) === 'float');
    const kind = `"${names[0] ?? ''}" is ${isFloat ? 'a float' : fields.get(names[0] ?? '') === 'int' ? 'an integer' : 'not a number'}`;
    if (isErrorOf('template-compares-types', shown)) {
      const corrected = isFloat
        ? action.replace(/(?<=\s)(-?\d+)(?=[\s)}])/, '$1.0')
        : action.replace(/(?<=\s)(-?\d+)\.0\b/, '$1');
      return {
        text: `can't be rendered, so the alert is lost: ${kind}, and is compared with another type.`,
        action,
        corrected,
        isFatal: true,
      };
    }
    const garbled = /%!\w\(/.exec(shown)?.[0];
    if (garbled === undefined) continue;
    const corrected = isFloat ? action.replace('%d', '%.0f') : action.replace(/%[\d.]*f/, '%d');
    return {
      text: `shows "${garbled}…)" instead of the value: ${kind}, and printf expects another type.`,
      action,
      corrected,
    };
  }
  return undefined;
}

/** The text of one action, or its error. */
function rendered(pipeline: string, fields: Readonly<Record<string, TemplateValue>>): string {
  const template = compileTemplate(`{{ ${pipeline} }}`, { name: 'action', html: false, functions: detailsFunctions });
  const shown = template.ok ? renderTemplate(template.value, goStruct('alert', { Fields: anyMap(fields) })) : template;
  return shown.ok ? shown.value : shown.error;
}

function replaced({ action, corrected }: Trouble, script: string): Fix | undefined {
  const from = script.indexOf(action);
  if (from < 0 || corrected === action) return undefined;
  return { title: 'Use the right type', edits: [{ from, to: from + action.length, insert: corrected }] };
}
