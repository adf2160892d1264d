/** What a group will still send after an acknowledgement, in words, for the page, the window and the command. */
import { lengthText } from '../base/time/duration.ts';
import type { GroupOutlook } from './silences.ts';

export function outlookText({ id, unreported, reminders, 'held-by': heldBy }: GroupOutlook): string {
  const group = `The group ${id}`;
  if (heldBy !== undefined) return `${group} is ${heldBy === 'silence' ? 'silenced' : 'acknowledged too'}.`;
  const head = unreported ? `${group} will still report this level. It` : group;
  if (reminders === undefined) return `${head} sends no reminders now, but still reports changes.`;
  const others = reminders.alerts === 1 ? '1 alert that is' : `${reminders.alerts} alerts that are`;
  return `${head} goes on reminding every ${lengthText(reminders['every-ms'])}, for ${others} not acknowledged.`;
}

/** Whether the person who has acknowledged will hear of it again, even if nothing changes. */
export function willSend({ unreported, reminders }: GroupOutlook): boolean {
  return unreported || reminders !== undefined;
}

/** Whether acknowledging the group would stop its reminders. One that has a level to report would end that at once. */
export function isWorthAcknowledging({ firing, unreported, reminders }: GroupOutlook): boolean {
  return firing && !unreported && reminders !== undefined;
}
