/** Decides which values a plan's diff hides, and says what happens to them. This module has no side effects. */
import { isDeepStrictEqual } from 'node:util';
import type { Project } from '../../../member/api/project.ts';
import { isPlainWord } from '../../../member/base/secrets/hide-secrets.ts';
import { optionParts, optionPathText, splitOptionPath } from '../../contract/option-path.ts';
import { isSecret } from '../../../member/base/secrets/secret.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { noteCheck, warningCheck, type Step } from '../change.ts';
import { groupDefinitions, isHandler, type Definition } from '../definition.ts';
import { hostLackingLogin, hostsWithLogin } from '../lab/placeholders.ts';
import { withoutSecrets } from '../secrets.ts';
import type { HandlerDefinition } from '../server/definitions.ts';
import { marksIn, secretMark } from './kept-secrets.ts';

export function handlerOptions(definition: Definition | null): NonNullable<HandlerDefinition['options']> {
  if (definition === null || !isHandler(definition)) return {};
  return definition.options ?? {};
}

/** The options whose texts are no secrets. Any other may have come from `${NAME}` in an earlier version of the file. */
const neverSecret = /^(topics?|by|interval|timeout|channel)$/;

/** Marks the options that a diff must hide. A member's value is shown only if the file has the same, or if it is harmless. */
export function markSecretOptions(step: Step, variableOptions: readonly string[]): Step {
  const newParts = optionParts(handlerOptions(step.wanted));

  const oldSecrets = new Set(variableOptions);
  for (const [path, value] of optionParts(handlerOptions(step.had))) {
    const isPlain = neverSecret.test(path) || typeof value === 'number' || typeof value === 'boolean';
    const isHarmless = newParts.has(path) && (isPlain || isPlainHeader(path, value));
    if (!isHarmless && !isDeepStrictEqual(value, newParts.get(path))) oldSecrets.add(path);
  }

  return {
    ...step,
    had: setSecretOptions(step.had, [...oldSecrets]),
    wanted: setSecretOptions(step.wanted, variableOptions),
  };
}

/** Such as `X-Team: db`. */
function isPlainHeader(path: string, value: unknown): boolean {
  const { header } = splitOptionPath(path);
  return header !== undefined && typeof value === 'string' && isPlainWord(value) && !isSecret(header, value, 'request');
}

function setSecretOptions(definition: Definition | null, secretOptions: readonly string[]): Definition | null {
  if (definition === null || !isHandler(definition)) return definition;

  const { secretOptions: _earlier, ...handler } = definition;
  return secretOptions.length === 0 ? handler : { ...handler, secretOptions };
}

/** Says what happens to a step's secrets, which its diff doesn't show. */
export function secretNotes(
  { had, wanted }: Step,
  variableOptions: readonly string[],
  { isVersion1, isBlind = false }: Pick<Project, 'isVersion1'> & { readonly isBlind?: boolean },
): RolloutCheck[] {
  const checks = [...hiddenOptionChanges(had, wanted, variableOptions), ...scriptSecretChanges(had, wanted)].map(
    (text) => noteCheck(text),
  );
  if (isVersion1) return checks;

  const host = had === null ? undefined : hostLackingLogin(had, wanted, hostsWithLogin([had]));
  if (host !== undefined) checks.push(noteCheck(`Its URL for ${host} loses its login.`));

  if (!isBlind && marksIn(wanted).doubtful > marksIn(had).doubtful) {
    const text = 'A URL has the word "removed", which older exports wrote in place of a key. It is sent as it is.';
    checks.push(warningCheck(text));
  }

  return checks;
}

function hiddenOptionChanges(
  had: Definition | null,
  wanted: Definition | null,
  variableOptions: readonly string[],
): readonly string[] {
  const oldParts = optionParts(handlerOptions(had));
  const newParts = optionParts(handlerOptions(wanted));
  const hidden = had !== null && isHandler(had) ? (had.secretOptions ?? []) : [];
  const changed = hidden.filter(
    (path) => newParts.has(path) && !isDeepStrictEqual(oldParts.get(path), newParts.get(path)),
  );

  return changed.map((path) => {
    const { header } = splitOptionPath(path);
    const isSecretHeader = header !== undefined && isSecret(header, String(newParts.get(path)), 'request');
    return variableOptions.includes(path) || isSecretHeader
      ? `The secret ${optionPathText(path)} changes.`
      : `The ${optionPathText(path)} changes. Its old value is not shown, because it may be a secret.`;
  });
}

/** Both sides of a diff have the same placeholder, so it doesn't show that a secret in a script or a variable changes. */
function scriptSecretChanges(had: Definition | null, wanted: Definition | null): readonly string[] {
  const before = secretsByName(had);
  const changed = [...secretsByName(wanted)].filter(([name, texts]) => {
    const old = before.get(name);
    const isUnfilled = texts.some((text) => text.includes(secretMark));
    return !isUnfilled && old?.length === texts.length && !isDeepStrictEqual(old, texts);
  });
  return changed.map(([name]) => `The secret in ${name} changes.`);
}

function secretsByName(definition: Definition | null): ReadonlyMap<string, readonly string[]> {
  const secrets = new Map<string, readonly string[]>();
  if (definition === null || isHandler(definition)) return secrets;

  withoutSecrets(groupDefinitions([definition]), ({ name, text }) => {
    secrets.set(name, [...(secrets.get(name) ?? []), text]);
    return text;
  });
  return secrets;
}
