import { unknownVerdict, verdictOf, type Verdict } from '../../../electron/contract/verdict/verdict.ts';
import type { World } from '../world.ts';
import { staleFor } from './remote-story.ts';

const outOfTouch = unknownVerdict('The app has no recent news from the members.');

const forStudents = new WeakMap<Verdict, Verdict>();

/** The cluster's verdict, unless the page's own state is out of date. A student gets no cause and no problems. */
export function shownVerdict({ host, connection }: World, now: number): Verdict {
  if (host === null || connection === 'lost' || staleFor(host, now) !== null) return outOfTouch;
  const verdict = verdictOf(host);
  if (host.exercise === undefined) return verdict;
  const bare = forStudents.get(verdict) ?? { ...verdict, cause: null, roots: [], problems: [] };
  forStudents.set(verdict, bare);
  return bare;
}
