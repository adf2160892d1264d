/** Names the recent series whose alerts a changed `match` would no longer select. */
import { z } from 'zod';
import type { RolloutCheck } from '../../contract/connections.ts';
import { recentElsewhere } from '../../connections/recent-data.ts';
import { note, type Change } from '../change.ts';
import { isHandler } from '../definition.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { runChecker } from './checker.ts';

const [recentSeconds, mostNamed] = [120, 5];

/** It is no warning, because narrowing a `match` is routine, and `--strict` would then never let one through. */
export async function matchChecks(
  changes: readonly Change[],
  api: KapacitorApi | undefined,
  program: string,
): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
  const changed = changes.flatMap((change) => {
    const { had = null, wanted = null } = change.steps[0] ?? {};
    const isChanged =
      had !== null && wanted !== null && isHandler(had) && isHandler(wanted) && had.match !== wanted.match;
    return isChanged && wanted.match.includes('"') ? [{ change, pair: [had.match, wanted.match] }] : [];
  });
  if (changed.length === 0 || api === undefined) return new Map();
  const recent = await recentElsewhere(api, recentSeconds);
  const trials = {
    points: recent.ok && recent.value.map(({ lines }) => lines).join(''),
    matches: changed.map(({ pair }) => pair),
  };
  const lost = recent.ok ? await runChecker(z.array(z.array(z.string())), [program, '--matches'], trials) : recent;
  return new Map(
    changed.map(({ change }, at): [Change, readonly RolloutCheck[]] => {
      if (!lost.ok)
        return [
          change,
          [
            {
              of: 'data',
              result: 'unknown',
              text: `Its match was not tried on the cluster's data, because ${lost.error}.`,
            },
          ],
        ];
      const own = lost.value[at] ?? [];
      const rest = own.length > mostNamed ? ` and ${own.length - mostNamed} more` : '';
      const text = `It no longer gets the alerts of ${own.slice(0, mostNamed).join('; ')}${rest}, which the recent points have.`;
      return [change, own.length === 0 ? [] : [note(text)]];
    }),
  );
}
