/** The search that History shows. It outlasts a visit to another view, and Firing sets it too. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { goTo, session, useSession } from '../../../shared/app/session.ts';
import { freshFilter, quoted, wholeHistory, type HistoryFilter } from './history-filter.ts';

const filters = createStore<Readonly<Record<string, HistoryFilter | undefined>>>(() => ({}));

export function setHistoryFilter(filter: HistoryFilter): void {
  filters.setState({ [session.getState().cluster]: filter });
}

export function useHistoryFilter(): HistoryFilter {
  const cluster = useSession((state) => state.cluster);
  return useStore(filters, (all) => all[cluster] ?? freshFilter);
}

export function openHistoryOf({ topic, id }: { readonly topic: string; readonly id: string }): void {
  setHistoryFilter({ ...freshFilter, text: quoted(id), topic: quoted(topic), time: wholeHistory });
  session.setState({ alertKey: null });
  goTo('alerts', 'history');
}
