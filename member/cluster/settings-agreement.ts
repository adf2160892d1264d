import { formatGoDuration } from '../base/time/duration.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';
import type { MemberRecord } from './member-record.ts';
import type { Setup } from './setup.ts';

export interface AgreedSettings {
  /** The number of owners per topic. 0 means that every member is an owner. */
  readonly redundancy: number;
  readonly delayPerMemberMs: number;
}

export interface SettingsMismatch {
  readonly setting: 'redundancy' | 'delay-per-member';
  /** Each member's value, by member ID. */
  readonly values: Readonly<Record<string, number>>;
}

/**
 * For each setting, all members use the largest value configured on any of them (rule D6). A redundancy of 0 counts as
 * the largest, because it makes every member an owner.
 */
export function agreeOnSettings(members: readonly MemberRecord[]): AgreedSettings {
  const isEveryMember = members.some((member) => member.redundancy === 0);
  return {
    redundancy: isEveryMember ? 0 : Math.max(0, ...members.map((member) => member.redundancy)),
    delayPerMemberMs: Math.max(0, ...members.map((member) => member.delayPerMemberMs)),
  };
}

export function findSettingsMismatches(members: readonly MemberRecord[]): readonly SettingsMismatch[] {
  const mismatches: SettingsMismatch[] = [];
  const compare = (setting: SettingsMismatch['setting'], valueOf: (member: MemberRecord) => number): void => {
    const values = Object.fromEntries(members.map((member) => [member.id, valueOf(member)]));
    if (new Set(Object.values(values)).size > 1) mismatches.push({ setting, values });
  };
  compare('redundancy', (member) => member.redundancy);
  compare('delay-per-member', (member) => member.delayPerMemberMs);
  return mismatches;
}

/**
 * Returns one warning per setting that differs. Members are named by RPC address, so that operators can identify the
 * host.
 */
export function settingsWarnings(members: readonly MemberRecord[]): readonly Warning[] {
  return findSettingsMismatches(members).map(({ setting }) => {
    const values = members.map(({ rpc, redundancy, delayPerMemberMs }) => {
      const value =
        setting === 'redundancy' ? redundancy : formatGoDuration(BigInt(Math.round(delayPerMemberMs * 1e6)));
      return `${rpc} has ${value}`;
    });
    const summary = `members differ in ${setting}, and the largest value applies`;
    return warning('settings-differ', [setting], summary, `: ${values.sort().join(', ')}`);
  });
}

const sharingOptions = [
  { what: 'tasks', flag: 'sharesTasks', condition: '' },
  { what: 'services', flag: 'sharesServices', condition: ' and allow overrides' },
] as const;

/** A member whose setup is unknown causes no warning. */
export function aboutSharing(
  members: readonly { readonly api: string; readonly setup: Setup | null }[],
): readonly Warning[] {
  return sharingOptions.flatMap(({ what, flag, condition }) => {
    const lacking = members.flatMap(({ api, setup }) => (setup === null || setup[flag] === true ? [] : api));
    if (lacking.length === 0 || !members.some(({ setup }) => setup?.[flag] === true)) return [];

    const option = `share-${what}`;
    const summary = `members differ in ${option}, so saved ${what} don't reach ${lacking.sort().join(', ')}`;
    const effect = `Members without the option keep their own versions of ${what}.`;
    const remedy = `Set [cluster] ${option}${condition} on every member, and restart them one by one.`;
    const advice = `: set [cluster] ${option}${condition} on every member`;
    return [{ ...warning('settings-differ', [option], summary, advice), effect, remedy }];
  });
}
