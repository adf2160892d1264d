/** Tells the user of a command why it takes so long, while the lab waits for a member that is slow to start. */
import { slowToStart } from '../../contract/member-names.ts';
import type { HostState } from '../../contract/state.ts';

const pollIntervalMs = 5_000;

/** Polls the lab's state, and reports each slow start once. Returns a function that ends the watching. */
export function watchSlowStarts(
  readState: () => Promise<Pick<HostState, 'members'>>,
  report: (text: string) => void,
): () => void {
  const reported = new Set<string>();

  const poll = async (): Promise<void> => {
    const { members } = await readState();

    for (const { name, processSince } of slowToStart(members, Date.now())) {
      const start = `${name} ${processSince}`;
      if (reported.has(start)) continue;
      reported.add(start);
      report(`${name} is slow to start; the lab waits for up to five minutes, and kapacitor-lab down stops it`);
    }
  };

  const timer = setInterval(() => void poll(), pollIntervalMs).unref();
  return () => clearInterval(timer);
}
