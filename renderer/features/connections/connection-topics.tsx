import type { ReactElement } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { isUnchecked, useFiring, useTopics } from '../../shared/alerts/use-firing.ts';
import { nameOf } from '../../state/selectors/names.ts';
import { listed } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { VisibleRows } from '../../ui/visible-rows.tsx';

/** Lists the cluster's topics and the members that send each topic's alerts. Kapacitor 1.5.4 reports no owners. */
export function ConnectionTopics({ host }: { readonly host: HostState }): ReactElement | null {
  const topics = useTopics();
  const { lists } = useFiring();
  if (topics.length === 0) return null;
  const head = 'h-8 px-2 text-2xs font-normal text-ink-3 first:pl-5 last:pr-5';
  return (
    <table aria-label="Topics" aria-rowcount={topics.length + 1} className="w-full border-t border-line-1 text-start">
      <thead>
        <tr aria-rowindex={1} className="border-b border-line-1">
          <th className={head}>Topic</th>
          <th className={head}>Level</th>
          <th className={head}>Sent by</th>
          <th className={head}>Fallback</th>
        </tr>
      </thead>
      <tbody>
        <VisibleRows as="tr" rows={topics} keyOf={({ topic }) => topic} rowPx={32}>
          {({ topic, level, owners }, place, index) => {
            const [first = '–', ...others] = owners.map((owner) => nameOf(host.members, owner));
            return (
              <tr
                {...place}
                aria-rowindex={index + 2}
                className={classes(
                  'h-(--kl-h-row) border-b border-line-1',
                  '[&>td]:px-2 [&>td:first-child]:pl-5 [&>td:last-child]:pr-5',
                )}
              >
                <td className="font-[550]">
                  <Named text={topic} />
                </td>
                <td>
                  <span className="flex items-center gap-1.5 text-xs">
                    {isUnchecked({ topic, level }, lists) ? (
                      '–'
                    ) : (
                      <>
                        <SeverityGlyph of={level} size={13} /> {level}
                      </>
                    )}
                  </span>
                </td>
                <td>{first}</td>
                <td className="text-ink-2">{others.length === 0 ? '–' : listed(others)}</td>
              </tr>
            );
          }}
        </VisibleRows>
      </tbody>
    </table>
  );
}
