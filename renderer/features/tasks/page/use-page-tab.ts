/** The tab that the user has chosen. A saved task keeps it during a visit to a backtest or another screen. */
import { useState } from 'react';
import { createStore } from 'zustand/vanilla';
import { session } from '../../../shared/app/session.ts';
import type { PageTab } from './page-state.ts';

const keptTab = createStore<PageTab | null>(() => null);

session.subscribe((now, before) => {
  if (now.task !== before.task || now.cluster !== before.cluster) keptTab.setState(null, true);
});

/** The tab is null until the user has chosen one. */
export function usePageTab(): readonly [PageTab | null, (tab: PageTab | null) => void] {
  const [tab, setTab] = useState(keptTab.getState());

  const choose = (next: PageTab | null): void => {
    const isSavedTask = session.getState().task !== null;
    if (isSavedTask) keptTab.setState(next, true);
    setTab(next);
  };

  return [tab, choose];
}
