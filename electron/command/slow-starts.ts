/** Tells the user of a command why it takes so long, while the lab waits for a member that is slow to start. */
import { slowToStart } from '../contract/member-names.ts';
import type { HostState } from '../contract/state.ts';

const everyMs = 5_000;

/** Tells of each start once. Returns a function that ends the watching. */
export function watchSlowStarts(
  read: () => Promise<Pick<HostState, 'members'>>,
  tell: (text: string) => void,
): () => void {
  const told = new Set<string>();
  const look = async (): Promise<void> => {
    for (const { name, processSince } of slowToStart((await read()).members, Date.now())) {
      if (told.has(`${name} ${processSince}`)) continue;
      told.add(`${name} ${processSince}`);
      tell(`${name} is slow to start; the lab waits for up to five minutes, and kapacitor-lab down stops it`);
    }
  };
  const timer = setInterval(() => void look(), everyMs).unref();
  return () => clearInterval(timer);
}
