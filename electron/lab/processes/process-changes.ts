/** What a lab does when one of its processes has started, frozen, thawed or exited. */
import { memberState, updateMember } from '../../watch/member-state.ts';
import { sendFaults } from '../faults/member-links.ts';
import { ownerUrl, showFaults } from '../lab-context.ts';
import { findMember, type PlannedMember } from '../provisioning/plan.ts';
import type { RunningLab } from '../running-lab.ts';
import type { ProcessInfo } from './supervisor.ts';

/** Updates the journal, the faults and the state that the page shows. */
export function recordProcessChange(running: RunningLab, info: ProcessInfo): void {
  const { context } = running;
  context.journal.write({ kind: 'process', process: info });
  if (info.state === 'running') context.faults.processHealed(info.name);

  const member = findMember(context.plan, info.name);
  if (member !== undefined) followMember(running, member, info);
  showFaults(context);

  // The only other process is influxd.
  if (member === undefined) running.data.processChanged();
}

/** Shows the member's new state, and watches it for as long as its process exists. */
function followMember({ context, watch }: RunningLab, { name, api }: PlannedMember, info: ProcessInfo): void {
  const wasFrozen = memberState(context, name)?.process === 'frozen';
  const { pid, state: process, since: processSince, reason } = info;
  // In an exercise, the student must find the fault.
  const byFault = info.byFault && context.store.state.exercise === undefined;
  updateMember(context, name, (shown) => ({ ...shown, pid, process, processSince, reason, byFault }));

  if (process === 'stopped' || process === 'crashed' || process === 'failed') watch.close(name);
  if (process !== 'running') return;

  if (wasFrozen) {
    void watch.readNow();
  } else {
    sendFaults(context, name);
    watch.open({ name, url: ownerUrl(context.plan, api) });
  }
}
