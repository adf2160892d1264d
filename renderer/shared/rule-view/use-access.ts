/** The InfluxDB that a rule's view reads, with its login. */
import { useEffect, useMemo } from 'react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { ViewJob } from '../../../electron/contract/jobs/rule-view.ts';
import { useAnswering } from '../api/use-live.ts';
import { useTabs } from '../app/cluster-tabs.ts';
import { useHost, useIsLost, useLab } from '../app/lab-context.tsx';
import { addressWithLogin, useClusterInflux } from '../backtest/cluster-influx.ts';
import { useInfluxChoice } from '../backtest/influx-choice.tsx';
import { hostCall } from '../query/question.ts';
import { useQuestion } from '../query/use-question.ts';

export type Access = Pick<ViewJob, 'influx' | 'skipVerify'>;

/** The members' configuration has usually been read by then. */
const patienceMs = 1_500;

/** The InfluxDB to read: `fixed`, or else the lab's, the user's choice or the members'. A code says why there is none. */
export function useAccess(fixed?: Access): Access | 'off' | 'no-influx' | 'no-member' | 'unknown' {
  const choice = useInfluxChoice();
  const configured = useClusterInflux();
  const labInflux = useHost(({ connection, data, lab }) => (connection === null ? (data.url ?? lab.inbox) : null));
  const isOff = useHost(({ connection }) => connection?.settings.isReplayOff === true);
  const hasMember = useAnswering().length > 0;
  const isCutOff = useIsLost() || !hasMember;
  const reported = useReportedInflux(!isOff && !isCutOff && fixed === undefined && !choice.influx && configured === '');
  const ofMembers = useLastKnown(configured || reported || '', isCutOff);

  const address = choice.influx || ofMembers;
  const influx = fixed?.influx ?? labInflux ?? (URL.canParse(address) ? addressWithLogin(address, choice) : null);
  const skipVerify = fixed?.skipVerify ?? choice.skipVerify;
  const access = useMemo(() => (influx === null ? null : { influx, skipVerify }), [influx, skipVerify]);

  if (isOff) return 'off';
  if (labInflux === null && choice.keeper === undefined) return 'unknown';
  if (access !== null) return access;
  if (isCutOff) return 'no-member';
  return reported === undefined ? 'unknown' : 'no-influx';
}

const lastKnown = new WeakMap<LabBridge, string>();

/** While no member can be asked, the address that they have named last stays in use. */
function useLastKnown(address: string, isCutOff: boolean): string {
  const { bridge } = useLab();
  useEffect(() => {
    if (address !== '') lastKnown.set(bridge, address);
  }, [bridge, address]);

  return isCutOff && address === '' ? (lastKnown.get(bridge) ?? '') : address;
}

/** What the members say to a login that may not read their configuration. Undefined until they have been asked. */
function useReportedInflux(isWanted: boolean): string | null | undefined {
  const { window: link } = useTabs();
  const name = useHost(({ connection }) => connection?.settings.name);
  const question =
    isWanted && name !== undefined
      ? hostCall('connections.influx', { name }, { settleMs: patienceMs, afterChange: 'never' })
      : null;
  const { value, error, isPrevious } = useQuestion(link, question, { keepsPrevious: true });

  if (name === undefined) return null;
  // An earlier failure says nothing about the members once they are back.
  return error !== null && !isPrevious ? null : (value ?? undefined);
}
