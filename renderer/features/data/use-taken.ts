import type { RequestOutput } from '../../../electron/contract/requests.ts';
import type { LabProcess, ProcessState } from '../../../electron/contract/state.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';

export interface Receiver {
  readonly name: string;
  readonly process: ProcessState;
}

/** Where the sample data is written: to the members, or to the lab's InfluxDB, which forwards it to them. */
export function useReceivers(): readonly Receiver[] {
  const members = useHost((host) => host.members);
  const influxd = useHost((host) => (host.data.url === null ? undefined : host.processes.find(isInflux)));
  const url = useHost((host) => host.data.url);
  if (url === null) return members;
  return [{ name: 'influxd', process: influxd?.state ?? 'running' }];
}

const isInflux = ({ name }: LabProcess): boolean => name === 'influxd';

export type Taken = RequestOutput<'data.taken'>;

const nothing: Taken = [];

/**
 * How many points each member has accepted in each second of the last minute. Updated whenever sample data has been
 * written.
 */
export function useTaken(): Taken {
  const { bridge } = useLab();
  const lastPointAt = useHost((host) => host.data.lastPointAt);
  const question = lastPointAt === null ? null : hostCall('data.taken', null, { occasion: lastPointAt });
  return useQuestion(bridge, question, { keepsPrevious: true }).value ?? nothing;
}
