/** `--set member.key=value`: sets one key in a member's kapacitor.conf, or in every member's with `all` or without a member. */
import { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isSectionName, top as topLevelOptions } from '../../../member/config/schema.ts';
import { shareTasksPath } from '../../contract/script-sharing.ts';

export type SettingValue = string | number | boolean | string[];

export const memberSetting = z.object({
  /** Name of a member, or `all`. */
  member: z.string(),
  /** The path of the key, such as `hostname`, `alert.redundancy` or `influxdb.0.timeout`. */
  key: z.string(),
  value: z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]),
});

export type MemberSetting = z.infer<typeof memberSetting>;

/** True if the settings give `[cluster] share-tasks` to all members, also to those that are added later. */
export const sharesTasks = (settings: readonly MemberSetting[]): boolean =>
  settings.findLast(({ member, key }) => member === 'all' && key === shareTasksPath)?.value === true;

export function withTaskSharing(settings: readonly MemberSetting[], isOn: boolean): MemberSetting[] {
  if (sharesTasks(settings) === isOn) return [...settings];
  const others = settings.filter(({ key }) => key !== shareTasksPath);
  return isOn ? [...others, { member: 'all', key: shareTasksPath, value: true }] : others;
}

export function parseMemberSetting(text: string): Result<MemberSetting, string> {
  const [, path = '', value = ''] = /^([\w.-]+)=(.*)$/s.exec(text) ?? [];

  // The path begins with a member's name, unless it begins with a name from the configuration.
  const [first = ''] = path.split('.');
  const isForAll = isSectionName(first) || Object.hasOwn(topLevelOptions, first);
  const key = isForAll ? path : path.slice(first.length + 1);

  if (first === '' || key === '') {
    return err(
      `--set ${text}: write KEY=VALUE or MEMBER.KEY=VALUE, as in logging.level=DEBUG or kapacitor-2.alert.redundancy=1`,
    );
  }
  return ok({ member: isForAll ? 'all' : first, key, value: settingValue(value) });
}

/** The reverse of `parseMemberSetting`. */
export function settingText({ member, key, value }: MemberSetting): string {
  const written = (item: SettingValue): string => (typeof item === 'string' ? `"${item}"` : String(item));
  const text = Array.isArray(value) ? `[${value.map(written).join()}]` : written(value);
  return `${member}.${key}=${text}`;
}

function settingValue(text: string): SettingValue {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);

  if (/^\[.*\]$/s.test(text)) {
    const words = text
      .slice(1, -1)
      .split(',')
      .map((word) => unquoted(word.trim()));
    return words.filter((word) => word !== '');
  }
  return unquoted(text);
}

function unquoted(text: string): string {
  return text.replace(/^"(.*)"$/s, '$1');
}
