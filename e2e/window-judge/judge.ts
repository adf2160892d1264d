/** Plays one seed, and checks the window's claims four times in each simulated second. */
import { eventAccounts, type AlertAccount } from '../../electron/contract/alert-account.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { verdictOf } from '../../electron/contract/verdict/verdict.ts';
import { present } from '../../member/base/errors/assert.ts';
import { randomBelow, seededRandom } from '../../member/base/cores/random.ts';
import { alertFlow, type Flow } from '../../renderer/state/selectors/alert-flow.ts';
import { topicScene } from '../../renderer/state/selectors/deliveries.ts';
import { falseAccount, falseCounts, falseHeadline, falseMap } from './false-claims.ts';
import { playOutages } from './outages.ts';
import { endRuleCase, harmlessCases, ruleFaults } from './rule-cases.ts';
import { topic, type SimulatedCluster } from './simulated-cluster.ts';
import { troubles } from './troubles.ts';
import { VerdictJudge } from './verdict-judge.ts';
import { WatchedState } from './watched-state.ts';

export interface Judgement {
  /** Each false claim, with the time at which it was first made. */
  readonly untrue: readonly string[];
  /** The kinds of claim that were checked, such as `verdict failing` or `waits for turn`. */
  readonly kinds: ReadonlySet<string>;
}

const looksPerSecond = 4;
const calmSeconds = 20;

/** Enough for members to join, to catch up, and to send what has waited. */
const mendSeconds = 90;

type Play = (seconds: number, each?: (second: number) => void) => Promise<void>;

/** Tests pass a faulty `headline` or `verdict`, to show that the judge notices. */
export async function judge(seed: number, { headline = alertFlow, verdict = verdictOf } = {}): Promise<Judgement> {
  const watched = new WatchedState(seed);
  const { cluster } = watched;
  const untrue = new Map<string, number>();
  const kinds = new Set<string>();
  await cluster.found();
  const truth = { cluster, isRemote: watched.isRemote, owners: cluster.owners() };
  const verdicts = new VerdictJudge(cluster, verdict);
  const note = (found: readonly string[], made: readonly string[]): void => {
    for (const text of found) if (!untrue.has(text)) untrue.set(text, cluster.wallMs);
    for (const kind of made) kinds.add(kind);
  };
  const lookAtVerdicts = (host: HostState): void => {
    const seen = watched.isFresh ? verdicts.look(host) : null;
    if (seen !== null)
      note(seen.untrue, [`verdict ${seen.verdict.state}`, ...seen.verdict.problems.map(({ code }) => code)]);
  };
  const lookAtAll = (host: HostState): void => {
    const [accounts, now] = [eventAccounts(host), cluster.wallMs];
    const flow = headline(host, now);
    const found = [
      ...accounts.flatMap((account) => falseAccount(account, accounts, truth)),
      ...falseCounts(accounts, truth),
      ...falseHeadline(flow, verdict(host), truth),
      ...falseMap(topicScene(host, topic, now), flow, truth),
    ];
    note(found, kindsOf(flow, accounts));
    lookAtVerdicts(host);
  };
  const player =
    (looks: number, look: (host: HostState) => void): Play =>
    async (seconds, each) => {
      for (let second = 0; second < seconds; second++) {
        each?.(second);
        cluster.write();
        for (let part = 0; part < looks; part++) {
          await cluster.world.run(1_000 / looks);
          look(watched.read());
        }
      }
    };
  const play = player(looksPerSecond, lookAtAll);
  const faultSeconds = Math.ceil(cluster.options.safetyMs / 1_000);
  const opening = randomBelow(seededRandom(seed), faultSeconds);
  cluster.startFaults();
  await play(faultSeconds, (second) => {
    if (second === opening) verdicts.connect();
    cluster.improvise();
  });
  cluster.endFaults();
  await play(calmSeconds);
  await playTrouble(seed, cluster, verdicts, player(1, lookAtVerdicts));
  await playOutages(seed, truth, note);
  return { untrue: [...untrue].map(([text, at]) => `seed ${seed} at ${at}: ${text}`), kinds };
}

/** Mends the cluster, gives it one trouble, opens a new connection, and mends it again. Then does so for a single rule. */
async function playTrouble(seed: number, cluster: SimulatedCluster, verdicts: VerdictJudge, play: Play): Promise<void> {
  const expect = async (expected: VerdictJudge['expected'], seconds = 6): Promise<void> => {
    verdicts.expected = expected;
    await play(seconds);
    verdicts.expected = null;
  };
  const mend = async (): Promise<void> => {
    cluster.endFaults();
    await play(mendSeconds, (second) => second % 30 === 0 && cluster.mend());
    await expect('mended');
  };
  await mend();
  // Half of the seeds, and a third, already differ from the rest in other ways.
  const trouble = present(troubles[(seed + Math.floor(seed / 6)) % troubles.length], 'a trouble');
  trouble.begin(cluster);
  await play(trouble.noticeSeconds);
  await expect(trouble, trouble === troubles[0] && cluster.world.chance(0.2) ? 3_700 : 20);
  if (cluster.world.chance(0.5)) {
    cluster.restartAll();
    await play(10);
  }
  verdicts.connect();
  await expect(trouble);
  await mend();
  const harmless = present(harmlessCases[Math.floor(seed / 2) % harmlessCases.length], 'a harmless case');
  await expect('mended', harmless.prepare?.(cluster));
  harmless.begin(cluster);
  await expect('mended', harmless.noticeSeconds);
  endRuleCase(cluster);
  cluster.endFaults();
  await play(10);
  const fault = present(ruleFaults[(seed + Math.floor(seed / 18)) % ruleFaults.length], 'a fault');
  await expect('mended', fault.prepare?.(cluster));
  fault.begin(cluster);
  await play(fault.noticeSeconds);
  await expect(fault);
  endRuleCase(cluster);
  await play(10);
  await expect('mended');
}

function kindsOf(flow: Flow, accounts: readonly AlertAccount[]): readonly string[] {
  return [
    `headline ${flow.kind}`,
    ...accounts.map(({ fate, wait }) => (wait === null ? fate : `waits for ${wait.for}`)),
    ...accounts.flatMap(({ times, takenOverBy }) => (times > 1 ? 'doubled' : takenOverBy === null ? [] : 'taken over')),
  ];
}
