/** A change to one service, and the request that makes it on a given member. Has no side effects. */
import type { LabMember } from '../../../electron/contract/state.ts';
import { updateConfigElement, updateConfigSection } from '../../../member/api/routes/config.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import { hideSecrets, possibleKeysIn } from '../../../member/base/secrets/hide-secrets.ts';
import { isMeantToDiffer, isPerMemberOption } from '../../../member/base/cluster/placement.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isSecret } from '../../../member/base/secrets/secret.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { sections } from '../../../member/config/schema.ts';
import type { ApiChange } from '../api/member-api.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { fieldsOf, isEntry, masked, textOf, titleOf, unmasked, type Entry, type EntryName } from './entries.ts';

export interface ServiceChange extends EntryName {
  readonly kind: 'edit' | 'add' | 'remove';
  /** Only the options that the user has touched, so no secret is overwritten by accident. Null restores the file's value. */
  readonly values: Readonly<Record<string, unknown>>;
}

/** Leaves out what `[cluster] intended-differences` names. The change is null if nothing remains. */
export function withoutIntended(
  change: ServiceChange,
  intended: readonly string[],
): { readonly change: ServiceChange | null; readonly skipped: readonly string[] } {
  const { section, kind, values } = change;
  if (isMeantToDiffer(intended, section, '')) return { change: null, skipped: [section] };
  const skipped = Object.keys(values).filter((key) => isMeantToDiffer(intended, section, key));
  const rest = Object.entries(values).filter(([key]) => !skipped.includes(key));
  const isEmpty = kind === 'edit' && rest.length === 0;
  return { change: isEmpty ? null : { ...change, values: Object.fromEntries(rest) }, skipped };
}

/** Turns an edit into an addition, for a member that lacks the entry. `model` is the entry of another member. */
export function asAddition(
  change: ServiceChange,
  model: Entry,
  intended: readonly string[],
): Result<ServiceChange, string> {
  const { section } = change;
  const values: Record<string, unknown> = {};

  for (const [key, field] of Object.entries(fieldsOf(section))) {
    const value = model.options[key] ?? null;
    if (value === null || Object.hasOwn(change.values, key) || isPerMemberOption(intended, section, key)) continue;

    // The API shows only whether a secret is set.
    if (field.secret && value !== false)
      return err(`it has no ${titleOf(change)}. To add it there, enter its ${key} too`);
    if (!field.secret) values[key] = value;
  }

  return ok({ ...change, kind: 'add', values: { ...values, ...change.values } });
}

/** `entries` are those that the member has now. */
export function requestFor(
  change: ServiceChange,
  entries: readonly Entry[],
  member: Pick<LabMember, 'api'> | undefined,
): Result<ApiChange, string> {
  const { section, name, kind } = change;
  const held = entries.find(isEntry(change))?.options;
  const isThere = entries.some(isEntry(change));
  if (kind === 'edit' && !isThere) return err(`it has no ${titleOf(change)}`);
  const isOfList = kind === 'remove' || !isThere;
  const requestWith = (body: object) =>
    isOfList ? updateConfigSection(section, body) : updateConfigElement(section, name, body);
  const bodyWith = (values: ServiceChange['values']): object => {
    const set = Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null));
    const restored = Object.keys(values).filter((key) => values[key] === null);
    if (kind === 'remove') return { remove: [name] };
    if (isOfList) return { add: { [sections[section].elementKey ?? '']: name, ...set } };
    return restored.length === 0 ? { set } : { set, delete: restored };
  };
  const real: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(change.values)) {
    const filled = unmasked(value, held?.[key]);
    if (!filled.ok) return err(`its ${key} lacks the secret that was to stay as it is, so enter the whole value`);
    real[key] = filled.value;
  }
  const command = postCommand(member, requestWith(bodyWith(shownValues(change))));
  return ok({ ...requestWith(bodyWith(real)), command });
}

/** The values as they may be shown and recorded. */
export function shownValues({ section, values }: ServiceChange): ServiceChange['values'] {
  const shown = (key: string, value: unknown): unknown => {
    if (value !== null && value !== '' && fieldsOf(section)[key]?.secret === true) return '[REDACTED]';
    return masked(value);
  };
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, shown(key, value)]));
}

/** Masks an answer. A receiver may repeat a key that it refuses, without saying that it is one. */
export function maskedAnswer(text: string, { section, values = {} }: EntryName & Partial<ServiceChange>): string {
  const entered = Object.entries(values).flatMap(([key, value]) => {
    const isHidden = fieldsOf(section)[key]?.secret === true;
    if (isObject(value)) {
      const texts = Object.entries(value).map(([name, one]) => ({ name, text: textOf(one) }));
      return texts.filter(({ name, text }) => isHidden || isSecret(name, text, 'request')).map(({ text }) => text);
    }
    return isHidden ? [textOf(value), ...possibleKeysIn(textOf(value))] : [];
  });
  // An original names the URL that it has failed to reach, and a webhook's key can be short.
  const inUrls = (text.match(/https?:\/\/[^\s"]*[^\s":]/g) ?? []).flatMap(possibleKeysIn);
  return maskedText(hideSecrets(text, [...entered, ...inUrls], '[REDACTED]'));
}
