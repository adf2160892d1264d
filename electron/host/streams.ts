/**
 * The streams that the page can subscribe to in a lab: state, terminals, logs and observations. Frequent messages are
 * sent in batches.
 */
import type { Noticed } from '../watch/cluster-watch.ts';
import type { StateStore } from '../watch/state-store.ts';
import type { LogLine, ObservationNotice } from '../contract/notices.ts';
import { followFilm } from '../lab/storage/film.ts';
import type { Lab } from '../lab/lab.ts';
import type { StreamSources } from './transport/serve-contract.ts';
import type { Terminals } from './terminals.ts';
import { followBacktest } from './backtests.ts';

const batchMs = 50;
/**
 * Maximum number of items in one message to the page. When the page opens a long log, it receives the lines in several
 * messages.
 */
const batchLimit = 2_000;

/** The streams that every cluster has, whether it is a lab or a remote cluster. */
export function clusterStreams(
  store: StateStore,
  follow: (listener: (noticed: readonly Noticed[]) => void) => () => void,
  followLog: (member: string, listener: (line: LogLine) => void) => () => void,
): Pick<StreamSources, 'state' | 'observations' | 'log'> {
  return {
    state: (_nothing, listener, isVisible) => store.follow({ listener, isVisible }),
    observations: (_nothing, listener) => {
      const batch = new Batch<ObservationNotice>(listener);
      const undo = follow((noticed) => {
        for (const { member, observation } of noticed)
          if ('member' in observation) batch.add({ member, at: observation.at, observation: { ...observation } });
      });
      return batch.endedWith(undo);
    },
    log: (member, listener) => {
      const batch = new Batch<LogLine>(listener);
      return batch.endedWith(followLog(member, (line) => batch.add(line)));
    },
  };
}

export function labStreams(lab: Lab, terminals: Terminals): Omit<StreamSources, 'clusters'> {
  return {
    ...clusterStreams(
      lab.store,
      (listener) => lab.activity.followObservations(listener),
      (member, listener) => lab.activity.followLog(member, listener),
    ),
    project: (_nothing, listener) => lab.project.follow(listener),
    backtest: (job, listener) => followBacktest(lab.programs, { ...job, project: lab.project.state?.dir }, listener),
    terminal: (id, listener) => terminals.follow(id, listener),
    film: (since, listener) => {
      const batch = new Batch<string>((texts) => listener(texts.join('')));
      return batch.endedWith(
        followFilm({ plan: lab.plan, listeners: lab.activity.listeners }, since, (text) => batch.add(text)),
      );
    },
  };
}

class Batch<T> {
  private readonly listener: (items: T[]) => void;
  private items: T[] = [];
  private timer: NodeJS.Timeout | null = null;

  constructor(listener: (items: T[]) => void) {
    this.listener = listener;
  }

  add(item: T): void {
    this.items.push(item);
    if (this.items.length >= batchLimit) this.flush();
    this.timer ??= setTimeout(() => this.flush(), batchMs);
  }

  endedWith(undo: () => void): () => void {
    return () => {
      undo();
      if (this.timer !== null) clearTimeout(this.timer);
      this.items = [];
    };
  }

  private flush(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    const { items } = this;
    this.items = [];
    if (items.length > 0) this.listener(items);
  }
}
