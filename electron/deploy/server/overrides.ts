/** Reads and changes options through a member's `/config` route, which Kapacitor 1.5.4 also provides. */
import toml from '@iarna/toml';
import { z } from 'zod';
import { optionAt, sections, type ShownSections } from '../../../member/config/config.ts';
import type { ConfigValue } from '../../contract/configuration.ts';
import type { KapacitorApi } from './kapacitor-api.ts';

const shownSections = z.object({
  sections: z.record(
    z.string(),
    z.object({ elements: z.array(z.object({ options: z.record(z.string(), z.json()) })) }),
  ),
});

/** Parses a `GET /config` response. Returns null if it has the wrong shape. */
export function readSections(answer: unknown): ShownSections | null {
  const shown = shownSections.safeParse(answer);
  if (!shown.success) return null;
  return Object.fromEntries(
    Object.entries(shown.data.sections).map(([name, { elements }]) => [name, elements.map(({ options }) => options)]),
  );
}

/** Whether this alert service option holds a file path. Such a file won't exist on other computers. */
export const namesFile = (option: string): boolean => /^ssl-(ca|cert|key)$|-file$/.test(option);

/** Overrides an option, or restores its value from the config file. Returns an error message, or null on success. */
export async function setOverride(
  api: KapacitorApi,
  path: string,
  /** The new value in TOML syntax. Null removes the override. */
  text: string | null,
  /** The member's options, by path. */
  values: Readonly<Record<string, ConfigValue>>,
): Promise<string | null> {
  const option = optionAt(path);
  if (option === undefined || option.section === '') return `${path} can't be changed`;
  const { section, key } = option;
  const { elementKey } = sections[section];
  const name = elementKey === null ? '' : nameIn(values[`${path.split('.', 2).join('.')}.${elementKey}`]);
  const json = text === null ? { delete: [key] } : { set: { [key]: toml.parse(`value = ${text}`)['value'] } };
  const changed = await api.call('POST', `/config/${section}/${encodeURIComponent(name)}`, { json });
  if (!changed.ok) return changed.error;
  return changed.value.body.ok ? null : changed.value.body.error;
}

function nameIn(value: ConfigValue | undefined): string {
  const name = value === undefined ? '' : toml.parse(`value = ${value.text}`)['value'];
  return typeof name === 'string' ? name : '';
}
