/** What a lesson about silent hosts shows besides the map: the racks, and the last page. Both scale with the font size. */
import { Server, ServerOff } from 'lucide-react';
import type { ReactElement } from 'react';
import { isSilent, rackOf } from '../../../electron/contract/sample-data.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { clock } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useHost } from '../app/lab-context.tsx';
import { useInbox } from '../deliveries/use-inbox.ts';

interface PartProps {
  /** The font size in pixels. */
  readonly size: number;
  readonly className?: string;
}

export function Racks({ size, className }: PartProps): ReactElement {
  const hosts = useHost(({ data }) => data.hosts);
  return (
    <div className={classes('flex flex-wrap gap-[.6em] leading-[1.3]', className)} style={{ fontSize: size }}>
      {Array.from(
        grouped(hosts, ({ host }) => rackOf(host)),
        ([rack, own]) => (
          <section
            key={rack}
            aria-label={`Rack ${rack}`}
            className="min-w-fit flex-1 rounded-[.6em] bg-raised p-[.5em] shadow-line"
          >
            <h2 className="mb-[.3em] pl-[.2em] font-semibold text-ink-2">Rack {rack}</h2>
            <ul className="flex gap-[.35em]">
              {own.map(({ host, incident }) => (
                <Host key={host} name={host} isDark={isSilent(incident)} size={size} />
              ))}
            </ul>
          </section>
        ),
      )}
    </div>
  );
}

function Host({
  name,
  isDark,
  size,
}: {
  readonly name: string;
  readonly isDark: boolean;
  readonly size: number;
}): ReactElement {
  return (
    <li
      aria-label={`${name}, ${isDark ? 'dark' : 'sending'}`}
      className={classes(
        'flex flex-1 flex-col items-center gap-[.15em] rounded-[.4em] px-[.4em] py-[.35em] font-[550] whitespace-nowrap transition-colors duration-500',
        isDark ? 'bg-black text-white/70' : 'bg-alive-soft',
      )}
    >
      <Icon of={isDark ? ServerOff : Server} size={1.3 * size} className={isDark ? '' : 'text-alive'} />
      {name}
    </li>
  );
}

export function LastPage({ size, className }: PartProps): ReactElement {
  const { deliveries, error } = useInbox();
  const page = deliveries?.[0];
  return (
    <section
      aria-label="The last page"
      className={classes('rounded-[.7em] bg-raised px-[.9em] py-[.7em] leading-[1.4] shadow-line', className)}
      style={{ fontSize: size }}
    >
      <h2 className="flex gap-2 text-[.85em] font-[550] text-ink-2">
        The person on call reads
        {page !== undefined && <span className="num ml-auto font-normal">{clock(page.at)}</span>}
      </h2>
      {page === undefined ? (
        <p className="text-ink-2">{error === null ? 'Nothing yet.' : `The inbox could not be read: ${error}`}</p>
      ) : (
        <p className="flex gap-[.5em] font-semibold">
          <span className="shrink-0 pt-[.2em]">
            <SeverityGlyph of={page.level} size={size} />
          </span>
          <span className="line-clamp-4 min-w-0 break-words">{page.message}</span>
        </p>
      )}
    </section>
  );
}
