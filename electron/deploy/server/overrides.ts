/** Reads and changes options through a member's `/config` route, which Kapacitor 1.5.4 also provides. */
import toml from '@iarna/toml';
import type { ApiClient } from '../../../member/api/client.ts';
import { updateConfigElement, type ConfigBody } from '../../../member/api/routes/config.ts';
import { optionAt, sections, type ShownSections } from '../../../member/config/config.ts';
import type { ConfigValue } from '../../contract/configuration.ts';

/** The options of each element, by the name of its section. */
export function optionsBySection(config: ConfigBody): ShownSections {
  const entries = Object.entries(config.sections).map(([name, { elements }]) => [
    name,
    elements.map(({ options }) => options),
  ]);
  return Object.fromEntries(entries);
}

/** Whether this alert service option holds a file path. Such a file won't exist on other computers. */
export const namesFile = (option: string): boolean => /^ssl-(ca|cert|key)$|-file$/.test(option);

/** Overrides an option, or restores its value from the config file. Returns an error message, or null on success. */
export async function setOverride(
  api: ApiClient,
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
  const elementPath = path.split('.', 2).join('.');
  const element = elementKey === null ? '' : elementName(values[`${elementPath}.${elementKey}`]);

  const update = text === null ? { delete: [key] } : { set: { [key]: parseTomlValue(text) } };
  const changed = await api.send(updateConfigElement(section, element, update));
  return changed.ok ? null : changed.error.message;
}

const parseTomlValue = (text: string): unknown => toml.parse(`value = ${text}`)['value'];

function elementName(value: ConfigValue | undefined): string {
  const name = value === undefined ? '' : parseTomlValue(value.text);
  return typeof name === 'string' ? name : '';
}
