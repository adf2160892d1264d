/**
 * The subscriptions on one InfluxDB server, and which of them the user has selected. Both are kept when the user
 * switches screens.
 */
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { HostError, RequestOutput, ShownSubscription } from '../../../electron/contract/requests.ts';
import { useHost, useLab, type LabHandle } from '../../shared/app/lab-context.tsx';
import { askAgain, forget } from '../../shared/query/query-client.ts';
import { useQuestion, type Asked } from '../../shared/query/use-question.ts';
import { counted, inWords, capital } from '../../state/selectors/words.ts';

export interface InfluxState {
  /**
   * The InfluxDB server's URL, or null for the lab's own InfluxDB. It may contain credentials, which are never
   * displayed once entered.
   */
  readonly url: string | null;
  readonly ticked: ReadonlySet<string>;
  readonly selected: string | null;
}

const stores = new WeakMap<LabHandle, StoreApi<InfluxState>>();

export function influxOf(lab: LabHandle): StoreApi<InfluxState> {
  const known = stores.get(lab);
  if (known !== undefined) return known;
  const made = createStore<InfluxState>(() => ({
    url: null,
    ticked: new Set(),
    selected: null,
  }));
  stores.set(lab, made);
  return made;
}

export function keyOf({ database, retentionPolicy, name }: ShownSubscription): string {
  return JSON.stringify([database, retentionPolicy, name]);
}

const questionKey = (url: string | null) => ['data.subscriptions', url] as const;

/** Reads the subscriptions once there is an address, and ticks those that are safe to drop. */
export function useSubscriptions(): Asked<RequestOutput<'data.subscriptions'>> {
  const lab = useLab();
  const store = influxOf(lab);
  const url = useStore(store, (state) => state.url);
  const hasAddress = useHost((host) => host.data.url !== null) || url !== null;

  const asked = useQuestion<RequestOutput<'data.subscriptions'>>(
    lab.bridge,
    hasAddress
      ? {
          key: questionKey(url),
          keeps: 'answer',
          afterChange: 'never',
          async read({ target, signal }) {
            const answer = await target.request('data.subscriptions', { url });
            if (answer.ok && !signal.aborted) store.setState({ ticked: safeToDrop(answer.value.subscriptions) });
            return answer;
          },
        }
      : null,
  );
  return { ...asked, error: asked.isReading ? null : asked.error };
}

function safeToDrop(subscriptions: readonly ShownSubscription[]): ReadonlySet<string> {
  return new Set(subscriptions.filter(({ isSafeToDrop }) => isSafeToDrop).map(keyOf));
}

/** Reads the subscriptions anew. If that fails, the previous list is kept, provided that it came from the same URL. */
export async function readInflux(lab: LabHandle, url: string | null): Promise<void> {
  const store = influxOf(lab);
  const before = store.getState().url;
  if (before === url) return askAgain(lab.bridge, questionKey(url));

  store.setState({ url });
  forget(lab.bridge, questionKey(before));
}

/** Returns an error if a subscription could not be dropped. The list is reloaded either way. */
export async function dropInflux(lab: LabHandle, dropped: readonly ShownSubscription[]): Promise<HostError | null> {
  const { url } = influxOf(lab).getState();
  const subscriptions = dropped.map(({ database, retentionPolicy, name }) => ({ database, retentionPolicy, name }));
  const answer = await lab.bridge.request('data.dropSubscriptions', { url, subscriptions });
  await readInflux(lab, url);
  return answer.ok ? null : answer.error;
}

export interface Place {
  /** The database and retention policy, such as `telegraf.autogen`. */
  readonly name: string;
  readonly subscriptions: readonly ShownSubscription[];
  readonly isFine: boolean;
}

/** Groups the subscriptions by database and retention policy. Groups with a broken subscription come first. */
export function placesOf(subscriptions: readonly ShownSubscription[]): readonly Place[] {
  const places = new Map<string, ShownSubscription[]>();
  for (const each of subscriptions) {
    const name = `${each.database}.${each.retentionPolicy}`;
    places.set(name, [...(places.get(name) ?? []), each]);
  }
  return [...places]
    .map(([name, own]) => ({ name, subscriptions: own, isFine: own.every(({ state }) => state === 'receives') }))
    .toSorted((a, b) => Number(a.isFine) - Number(b.isFine));
}

/**
 * Summarises subscription problems, for example `kapacitor-1 gets every point twice. Two more subscriptions lead
 * nowhere.` Null if there are none.
 */
export function influxStory(subscriptions: readonly ShownSubscription[]): string | null {
  const twice = [
    ...new Set(subscriptions.flatMap(({ state, member }) => (state === 'duplicate' ? [member ?? ''] : []))),
  ];
  const nowhere = subscriptions.filter(({ state }) => state === 'stale' || state === 'unreachable').length;
  const first =
    twice.length === 0
      ? ''
      : twice.length === 1
        ? `${twice[0] ?? ''} receives each point twice.`
        : `${capital(inWords(twice.length))} members receive each point twice.`;
  const leads = nowhere === 1 ? 'leads' : 'lead';
  const more = first === '' ? '' : ' more';
  const second =
    nowhere === 0
      ? ''
      : `${capital(inWords(nowhere))}${more} ${counted(nowhere, 'subscription').split(/\s/).at(-1) ?? ''} ${leads} nowhere.`;
  const story = [first, second].filter((part) => part !== '').join(' ');
  return story === '' ? null : story;
}
