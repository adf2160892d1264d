/** Draws a connection that opens late, after clears and restarts, and that is then lost and returns. */
import { randomBelow, seededRandom } from '../../member/base/cores/random.ts';
import { BrokenConnection } from './broken-connection.ts';
import { falseAccount, falseLoss, type Truth } from './false-claims.ts';
import { hosts, topic } from './simulated-cluster.ts';

/** Enough for a restarted member to join again. */
const restartSeconds = 5;

/** The cluster must be whole. `note` gets the false claims, and the kinds of claim that were checked. */
export async function playOutages(
  seed: number,
  { cluster, owners }: Truth,
  note: (found: readonly string[], kinds: readonly string[]) => void,
): Promise<void> {
  const { world } = cluster;
  const truth = { cluster, owners, isRemote: true };
  // It has its own numbers, so that the other draws of a seed don't depend on it.
  const random = seededRandom(seed + 1);
  const isDrawn = (): boolean => randomBelow(random, 3) > 0;
  let connection: BrokenConnection | null = null;

  const look = (): void => {
    if (connection === null) return;

    const phase = connection.isLost ? 'lost connection' : 'late connection';
    const accounts = connection.read();
    // A lost connection shows the members as they were, so it can't know whom an event waits for.
    const checked = accounts.filter(({ fate }) => fate !== 'waiting');
    const found = [
      ...checked.flatMap((account) => falseAccount(account, accounts, truth)),
      ...accounts.flatMap((account) => falseLoss(account, truth)),
    ];
    note(
      found.map((text) => `on a ${phase}, ${text}`),
      accounts.map(({ fate }) => `${phase} ${fate}`),
    );
  };

  const play = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      cluster.write();
      await world.run(1_000);
      look();
    }
  };

  const clearAndRestart = async (): Promise<void> => {
    const cleared = hosts.filter(isDrawn).flatMap((host) => world.at(0).member?.topics.clear(topic, host) ?? []);
    for (const clearing of cleared) world.track(clearing, () => undefined);
    await play(3);

    for (const member of cluster.members.filter(isDrawn)) {
      world.crash(member);
      world.start(member);
      await play(restartSeconds);
    }
  };

  cluster.changeLevels();
  await play(3);
  await clearAndRestart();
  connection = new BrokenConnection(cluster);
  await play(3);

  // The connection is lost while the receiver has yet to answer.
  cluster.changeLevels();
  cluster.write();
  await world.run(1 + randomBelow(random, 30));
  look();
  connection.isLost = true;
  await play(3);
  await clearAndRestart();

  connection.isLost = false;
  cluster.changeLevels();
  await play(5);
}
