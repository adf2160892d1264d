/** A change to one service, and the request that makes it on a given member. Has no side effects. */
import type { LabMember } from '../../../../electron/contract/state.ts';
import { textWithoutSecrets } from '../../../../member/base/find-secrets.ts';
import { isMeantToDiffer } from '../../../../member/base/placement.ts';
import { err, ok, type Result } from '../../../../member/base/result.ts';
import type { WireValue } from '../../../../member/base/wire-value.ts';
import { hideIn } from '../../../../member/config/overrides/hidden-options.ts';
import { sections } from '../../../../member/config/schema.ts';
import type { ApiChange } from '../../../shared/api/member-api.ts';
import { postCommand } from '../../../state/selectors/commands.ts';
import { fieldsOf, isEntry, titleOf, type Entry, type EntryName } from './entries.ts';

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

/** `entries` are those that the member has now. */
export function requestFor(
  change: ServiceChange,
  entries: readonly Entry[],
  member: Pick<LabMember, 'api'> | undefined,
): Result<ApiChange, string> {
  const { section, name, kind } = change;
  const isThere = entries.some(isEntry(change));
  if (kind === 'edit' && !isThere) return err(`it has no ${titleOf(change)}`);
  const isOfList = kind === 'remove' || !isThere;
  const path = `/config/${section}${isOfList ? '' : `/${encodeURIComponent(name)}`}`;
  const bodyWith = (values: ServiceChange['values']): object => {
    const set = Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null));
    const restored = Object.keys(values).filter((key) => values[key] === null);
    if (kind === 'remove') return { remove: [name] };
    if (isOfList) return { add: { [sections[section].elementKey ?? '']: name, ...set } };
    return restored.length === 0 ? { set } : { set, delete: restored };
  };
  const command = postCommand(member, path, bodyWith(shownValues(change)));
  return ok({ method: 'POST', path, json: bodyWith(change.values), command });
}

/** The values as they may be shown and recorded. */
export function shownValues({ section, values }: ServiceChange): ServiceChange['values'] {
  const shown = (key: string, value: unknown): unknown => {
    if (value !== null && value !== '' && fieldsOf(section)[key]?.secret === true) return '[REDACTED]';
    // The cast is safe, because a form gives only JSON values.
    return typeof value === 'string' ? textWithoutSecrets(value) : hideIn(value as WireValue);
  };
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, shown(key, value)]));
}
