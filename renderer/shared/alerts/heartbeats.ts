/** Tells the events of the task `heartbeat` from incidents. This module has no side effects. */
import type { Firing } from '../../../member/api/firing-account.ts';
import { beatOverdueText, isHeartbeat } from '../../../member/base/rules/heartbeat.ts';

const troubles: Partial<Record<Firing['state'], string>> = {
  stale: 'no member raises it any more',
  'beat-overdue': `there has been ${beatOverdueText}`,
  silenced: 'it is silenced',
  acknowledged: 'it is acknowledged',
  failing: 'its receiver does not accept it',
  'given-up': 'its receiver has refused it',
  'no-owner': 'no owner of its topic can be reached',
  'no-handler': 'no handler gets it',
};

/** Why a heartbeat doesn't reach the dead man's switch. Undefined if nothing is known to stop it. */
export const whyStopped = ({ state }: Firing): string | undefined => troubles[state];

/** All alerts but the heartbeats that work. One that has stopped is a problem, and somebody must act on it. */
export function incidentsIn(alerts: readonly Firing[]): readonly Firing[] {
  return alerts.filter((alert) => !isHeartbeat(alert) || whyStopped(alert) !== undefined);
}
