import { duration } from '../../../state/selectors/words.ts';
import type { SettingName } from './predictions.ts';

export function settingText(name: SettingName, value: number): string {
  if (name === 'redundancy') return value === 0 ? '0, every member' : String(value);
  return name === 'gossipMembers' ? String(value) : duration(value);
}
