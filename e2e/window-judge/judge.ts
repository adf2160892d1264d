/** Plays one seed, and checks the window's claims four times in each simulated second. */
import { eventAccounts, type AlertAccount } from '../../electron/contract/alert-account.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { alertFlow, type Flow } from '../../renderer/state/selectors/alert-flow.ts';
import { topicScene } from '../../renderer/state/selectors/deliveries.ts';
import { falseAccount, falseCounts, falseHeadline, falseMap } from './false-claims.ts';
import { topic } from './simulated-cluster.ts';
import { WatchedState } from './watched-state.ts';

export interface Verdict {
  /** Each false claim, with the time at which it was first made. */
  readonly untrue: readonly string[];
  /** The kinds of claim that were checked, such as `headline blocked` or `waits for turn`. */
  readonly kinds: ReadonlySet<string>;
}

const looksPerSecond = 4;
const calmSeconds = 20;

/** Tests pass a faulty `headline`, to show that the judge notices. */
export async function judge(seed: number, headline: typeof alertFlow = alertFlow): Promise<Verdict> {
  const watched = new WatchedState(seed);
  const { cluster } = watched;
  const untrue = new Map<string, number>();
  const kinds = new Set<string>();
  await cluster.found();
  const truth = { cluster, isRemote: watched.isRemote, owners: cluster.owners(), switchedAtMs: 0 };
  let switches = '';
  const look = (host: HostState): void => {
    const [accounts, now] = [eventAccounts(host), cluster.wallMs];
    const flow = headline(host, topic, now);
    const switched = `${cluster.stopped.isDisabled} ${host.members.some(({ process }) => process === 'running')}`;
    if (switched !== switches) [switches, truth.switchedAtMs] = [switched, cluster.world.nowMs];
    const found = [
      ...accounts.flatMap((account) => falseAccount(account, accounts, truth)),
      ...falseCounts(accounts, truth),
      ...falseHeadline(flow, truth),
      ...falseMap(topicScene(host, topic, now), flow, truth),
    ];
    for (const text of found) if (!untrue.has(text)) untrue.set(text, now);
    for (const kind of kindsOf(flow, accounts)) kinds.add(kind);
  };
  const play = async (seconds: number, each: () => void): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      each();
      cluster.write();
      for (let part = 0; part < looksPerSecond; part++) {
        await cluster.world.run(1_000 / looksPerSecond);
        look(watched.read());
      }
    }
  };
  cluster.startFaults();
  await play(cluster.options.safetyMs / 1_000, () => cluster.improvise());
  cluster.endFaults();
  await play(calmSeconds, () => undefined);
  return { untrue: [...untrue].map(([text, at]) => `seed ${seed} at ${at}: ${text}`), kinds };
}

function kindsOf(flow: Flow, accounts: readonly AlertAccount[]): readonly string[] {
  return [
    `headline ${flow.kind}${flow.kind === 'stopped' ? ` by ${flow.stoppage.cause}` : ''}`,
    ...accounts.map(({ fate, wait }) => (wait === null ? fate : `waits for ${wait.for}`)),
    ...accounts.flatMap(({ times, takenOverBy }) => (times > 1 ? 'doubled' : takenOverBy === null ? [] : 'taken over')),
  ];
}
