import { unknownVerdict, verdictOf, type Verdict } from '../../../electron/contract/verdict/verdict.ts';
import type { World } from '../world.ts';
import { staleFor } from './remote-story.ts';

const outOfTouch = unknownVerdict('The app has no recent news from the members.');

/** The cluster's verdict, unless the page's own state is out of date. */
export function shownVerdict({ host, connection }: World, now: number): Verdict {
  return host === null || connection === 'lost' || staleFor(host, now) !== null ? outOfTouch : verdictOf(host);
}
