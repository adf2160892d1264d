/** The silence that is open in the form. Firing opens it too. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { Match } from '../../../../member/alerts/matchers/matching.ts';
import type { SilenceView } from '../../../../member/api/silences.ts';
import { useTabs } from '../../../shared/app/cluster-tabs.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { goTo, session, useSession } from '../../../shared/app/session.ts';
import { hostCall } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';

export interface OpenSilence {
  /** Without an ID, it is a new silence. */
  readonly silence: Partial<SilenceView>;
  /** Counts the openings, so that each starts with a fresh form. */
  readonly serial: number;
}

const opened = createStore<Readonly<Record<string, OpenSilence | undefined>>>(() => ({}));
let serial = 0;

export function openSilence(silence: Partial<SilenceView>): void {
  opened.setState({ [session.getState().cluster]: { silence, serial: ++serial } });
  goTo('alerts', 'silences');
}

export function closeSilence(): void {
  opened.setState({ [session.getState().cluster]: undefined });
}

export function useOpenSilence(): OpenSilence | undefined {
  const cluster = useSession((state) => state.cluster);
  return useStore(opened, (all) => all[cluster]);
}

/** The narrowest match that covers these alerts. For several, it may cover others too, which the preview shows. */
export function matchFor(alerts: readonly Pick<Firing, 'topic' | 'id' | 'task'>[]): Match {
  const [{ topic, id, task = '' } = { topic: '', id: '' }] = alerts;
  if (alerts.length <= 1) return { topic, id, task: '', tags: {} };
  let start = id;
  for (const other of alerts) while (!other.id.startsWith(start)) start = start.slice(0, -1);
  return {
    topic: alerts.every((other) => other.topic === topic) ? topic : '',
    id: start === '' || alerts.every((other) => other.id === id) ? start : `${start}*`,
    task: alerts.every((other) => other.task === task) ? task : '',
    tags: {},
  };
}

/** The user of the connection's login, or else of this computer. */
export function useAuthor(): string {
  const { window: link } = useTabs();
  const user = useHost((host) => host.connection?.settings.user ?? '');
  const account = useQuestion(link, hostCall('connections.account', null, { afterChange: 'never' }));
  return user === '' ? (account.value ?? 'unknown') : user;
}
