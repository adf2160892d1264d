/** The texts of the map’s card for the data source. */
import { incidentText } from '../../../../electron/contract/sample-data.ts';
import type { HostState } from '../../../../electron/contract/state.ts';
import { isPaused } from '../../../../electron/contract/stoppage.ts';
import type { MemberFacts } from '../../../state/selectors/members.ts';
import { counted, figure, inWords } from '../../../state/selectors/words.ts';

type LabData = HostState['data'];

/** What a lab writes. An incident on a sample host takes the place of the usual title. */
export function dataTitle({ hosts, title, own: userData }: LabData): string {
  const changedHosts = hosts.filter(({ incident }) => incident !== null);
  const [first] = changedHosts;

  if (changedHosts.length > 1) return `${changedHosts.length} hosts changed`;
  if (first !== undefined) return `${first.host} ${incidentText(first.incident ?? '')}`;
  return userData === undefined ? title : counted(userData.measurements, 'measurement');
}

interface Readers {
  readonly members: readonly Pick<MemberFacts, 'process' | 'faults'>[];
  /** The number of sides in a network partition. */
  readonly sideCount: number;
  /** Whether the map arranges the members in a circle. */
  readonly isCircle: boolean;
}

/** Where a lab's data goes, such as `no data`, `to both sides` or `20 points/s`. */
export function dataStatus(data: LabData, { members, sideCount, isCircle }: Readers): string {
  const { state, kind, own: userData } = data;
  if (state === 'failed' || state === 'starting') return state;
  if (userData === undefined && kind === 'none') return 'no data';
  if (userData === undefined && isPaused(data)) return 'paused';

  const readerCount = members.filter(({ process, faults }) => process === 'running' && !faults.isDataCut).length;
  if (readerCount === 0) return 'unread';
  if (members.some(({ faults }) => faults.isDataCut)) return `to ${readerCount} of ${members.length}`;

  if (sideCount === 2) return 'to both sides';
  if (sideCount > 2) return `to all ${inWords(sideCount)} sides`;
  if (isCircle && members.length > 12) return `to all ${members.length}`;

  const pointsPerSecond = data.pointsPerSecond + (userData?.pointsPerSecond ?? 0);
  return `${figure(pointsPerSecond)} points/s`;
}

/** Whether the tasks of a connection's members get data. */
export function remoteDataText(members: HostState['members']): string {
  const running = members.filter(({ process }) => process === 'running');
  const taskCounts = running.flatMap(({ report }) => report?.tasks ?? []);

  // Of a member's `running` tasks, `fed` counts those that have lately got a point.
  if (taskCounts.every((tasks) => tasks.running === 0)) return 'not reported';
  return taskCounts.some(({ fed }) => fed > 0) ? 'arriving' : 'none lately';
}
