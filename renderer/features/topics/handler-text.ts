/**
 * Represents a handler as YAML text, which the handler form also edits. Comments and unknown keys are kept. Secrets are
 * masked with dots and restored when the text is saved.
 */
import { isMap, isScalar, LineCounter, parse, parseDocument, Scalar, stringify } from 'yaml';
import { inSequence, userShell, shellWord } from '../../../electron/contract/shell-word.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { JsonValue } from '../../../member/base/cores/store.ts';
import { lookAlikeWarnings, nestingProblem, parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { commentedValues } from '../../../electron/authoring/check/yaml-comments.ts';
import { fillHidden, hideIn } from '../../../member/config/overrides/hidden-options.ts';
import { recordOf, textOf, type JsonObject } from '../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { handlerKeys, ignoredKeys } from '../../../member/tasks/load/definition.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';

const dots = '••••••••';
const written = { lineWidth: 0, singleQuote: true } as const;

export function handlerText({ id, topic, kind, match, options }: HandlerSpec): string {
  const hidden = options === null ? null : hideSecrets(kind, options);
  return stringify(
    {
      id,
      topic,
      kind,
      ...(match === '' ? {} : { match }),
      ...(hidden === null || Object.keys(hidden).length === 0 ? {} : { options: hidden }),
    },
    written,
  ).trimEnd();
}

/** Masks secret options, secret headers, and the keys and passwords in URLs. */
function hideSecrets(kind: string, options: JsonObject): JsonObject {
  const fields = handlerKind(kind)?.form.fields ?? [];
  return mapOptions(options, (value, name) => {
    const field = fields.find((one) => one.name === name.toLowerCase());
    if (field?.isSecret === true && value !== '') return dots;
    // A template is no secret, and could not be edited around a mask.
    const isTemplate = field?.shape === 'json' || field?.shape === 'lines';
    return isTemplate ? value : hideIn(name, value, dots);
  });
}

function mapOptions(options: JsonObject, change: (value: JsonValue, name: string) => unknown): JsonObject {
  // The cast is safe, because masking replaces only texts.
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, change(value, name)])) as JsonObject;
}

/** The first option with a mask that `readHandler` could not restore. Such a handler must not be saved. */
export function maskedOption({ options }: HandlerSpec): string | undefined {
  return Object.entries(options ?? {}).find(([, value]) => JSON.stringify(value).includes(dots))?.[0];
}

export interface TextProblem {
  /** The 1-based line number. */
  readonly line: number;
  readonly message: string;
}

/** Parses a definition. Secrets that are still masked take their values from the `saved` handler. */
export function readHandler(text: string, saved: HandlerSpec | null): Result<HandlerSpec, TextProblem> {
  const deep = nestingProblem(text, 'yaml');
  if (deep !== undefined) return err({ line: 1, message: deep });
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines });
  const [error] = document.errors;
  if (error !== undefined) {
    const [summary = ''] = error.message.split(/ at line |\n/);
    return err({ line: lines.linePos(error.pos[0]).line, message: summary });
  }
  const resolved = parseYamlWith(() => document.toJS(), text);
  if (!resolved.ok) return err({ line: 1, message: resolved.error });
  const { value } = resolved;
  if (!isMap(document.contents) || typeof value !== 'object' || value === null)
    return err({ line: 1, message: 'The YAML must have keys such as id, kind and options.' });
  // If a document was parsed without errors, it contains only JSON values.
  const { id, topic, kind, match, options } = value as JsonObject;
  const lineOf = (key: string): number => {
    const node = document.get(key, true) as { readonly range?: readonly number[] } | undefined;
    return node?.range === undefined ? 1 : lines.linePos(node.range[0] ?? 0).line;
  };
  for (const [name, part] of Object.entries({ id, topic, kind, match }))
    if (part !== undefined && part !== null && typeof part !== 'string')
      return err({ line: lineOf(name), message: `${name} must be a string.` });
  if (options !== undefined && options !== null && (typeof options !== 'object' || Array.isArray(options)))
    return err({ line: lineOf('options'), message: 'options must have keys, such as channel.' });
  const given = options === undefined || options === null ? null : recordOf(options);
  const real = (shown: JsonValue, name: string): unknown => {
    const filled = fillHidden(name, shown, saved?.options?.[name], dots);
    return filled.ok ? filled.value : shown;
  };
  return ok({
    id: textOf(id),
    topic: textOf(topic),
    kind: textOf(kind),
    match: textOf(match),
    options: given === null ? null : mapOptions(given, real),
  });
}

/** What the user should check in pasted text: look-alike characters, and keys that have lost their indentation. */
export function handlerWarnings(text: string): readonly string[] {
  const read = parseYamlWith(parse, text);
  return [
    ...lookAlikeWarnings(text, 'yaml'),
    ...commentedValues(text).map(({ message }) => message),
    ...(read.ok ? ignoredKeys(read.value, text, handlerKeys) : []),
  ];
}

/** Sets the key at `path` in a handler's YAML text. A null value removes the key. */
export function withValue(text: string, path: readonly string[], value: JsonValue): string {
  const document = parseDocument(text);
  if (value === null) {
    if (document.hasIn(path)) document.deleteIn(path);
    const options = document.get('options');
    if (isMap(options) && options.items.length === 0) document.delete('options');
  } else {
    if (path.length > 1 && !isMap(document.get(path[0] ?? ''))) document.delete(path[0] ?? '');
    const [before, next] = [document.getIn(path, true), document.createNode(value)];
    if (isScalar(next)) {
      if (isScalar(before)) Object.assign(next, { comment: before.comment, type: before.type });
      if (typeof value === 'string' && value.includes('\n')) next.type = Scalar.BLOCK_LITERAL;
    }
    document.setIn(path, next);
  }
  return document.toString(written).trimEnd();
}

/**
 * Changes the handler's kind, such as from `slack` to `post`. Removes the options that only the old kind has, because
 * members would reject them, and adds those that the new kind suggests.
 */
export function withKind(text: string, kind: string): string {
  const before = parseDocument(text).get('kind');
  const optionsOf = (name: unknown): readonly string[] =>
    handlerKind(String(name))?.form.fields.map((field) => field.name) ?? [];
  const known = optionsOf(kind);
  const gone = optionsOf(before).filter((name) => !known.includes(name));
  const suggested = before === kind ? [] : Object.entries(handlerKind(kind)?.form.suggested ?? {});
  return [...gone.map((name) => [name, null] as const), ...suggested].reduce(
    (changed, [name, value]) => withValue(changed, ['options', name], value),
    withValue(text, ['kind'], kind),
  );
}

/** The equivalent terminal command for this definition. With a secret, it names only the file, so that no mask is copied. */
export function defineCommand(handler: HandlerSpec, member?: { readonly api: string }): string {
  const { id, topic, kind, match, options } = handler;
  const hidden = options === null ? null : hideSecrets(kind, options);
  const json = JSON.stringify({ topic, id, kind, match, options: hidden });
  const file = `${id}.json`;
  if (json.includes(dots)) return kapacitorCommand(member, 'define-topic-handler', file);
  // In sh and zsh, `echo` would turn the JSON's `\n` into a line break.
  const print = userShell === 'posix' ? `printf '%s\\n'` : 'echo';
  return inSequence([
    `${print} ${shellWord(json)} > ${shellWord(file)}`,
    kapacitorCommand(member, 'define-topic-handler', file),
  ]);
}
