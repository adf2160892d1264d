/** Changes that were made through the members' API, and how to undo them. */
import { CircleX, Undo2 } from 'lucide-react';
import type { ConfigValue } from '../../../electron/contract/configuration.ts';
import { updateConfigElement, updateConfigSection } from '../../../member/api/routes/config.ts';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';
import { isSectionName, optionAt, sections } from '../../../member/config/schema.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAddress } from '../../shared/app/lab-context.tsx';
import { postCommand } from '../../state/selectors/commands.ts';
import { showNote } from '../../ui/toasts.tsx';
import { shownValue } from './option-words.ts';

export interface ShownOverride {
  /** The override's label, such as `smtp.host`, or `slack "ops"` if a whole entry was added to a repeatable section. */
  readonly title: string;
  readonly value: string | null;
  /** The request that undoes the override. */
  readonly undo: ChangeRequest;
}

type Values = Readonly<Record<string, ConfigValue>>;

export function overridesIn(values: Values): readonly ShownOverride[] {
  const shown = new Map<string, ShownOverride>();
  for (const [path, value] of Object.entries(values)) {
    const [section = '', index = ''] = path.split('.');
    if (value.source !== 'override' || !isSectionName(section)) continue;
    const { elementKey, repeats } = sections[section];
    const named = values[`${section}.${index}.${elementKey ?? ''}`];
    const element = repeats && named !== undefined ? String(JSON.parse(named.text)) : '';
    // An element is one entry of a repeatable section, such as one `[[slack]]`. If its name was set through the API,
    // the whole element was added that way.
    if (named?.source === 'override') {
      const title = `${section} "${element}"`;
      shown.set(title, { title, value: null, undo: updateConfigSection(section, { remove: [element] }) });
    } else {
      const key = optionAt(path)?.key ?? '';
      const undo = updateConfigElement(section, element, { delete: [key] });
      shown.set(path, { title: path, value: shownValue(path, value), undo });
    }
  }
  return [...shown.values()];
}

export function useTakeBack(member: string): (override: ShownOverride) => Promise<void> {
  const api = useMemberApi();
  const address = useAddress(member);
  return async ({ title, undo }) => {
    const command = postCommand(address, undo);
    const answer = await api.change(member, { ...undo, command });
    if (answer.ok) {
      showNote({ title: `${title} has been reset to the value in the file.`, icon: Undo2, durationMs: 4_000 });
      return;
    }
    const text = 'The member is still using the override.';
    showNote({
      title: `Could not reset ${title}.`,
      original: answer.error.message,
      text,
      icon: CircleX,
      tone: 'bad',
    });
  };
}
