import { Split } from 'lucide-react';
import type { ReactElement } from 'react';
import { useReadFirst } from '../../shared/alerts/use-firing.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useLacks } from '../../shared/app/lab-context.tsx';
import { memberFacts } from '../../state/selectors/members.ts';
import { memberOf, nameOf } from '../../state/selectors/names.ts';
import { figure, listed, numberOf } from '../../state/selectors/words.ts';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { moveInRows } from './row-keys.ts';
import type { Source, TopicRow } from './use-topic-data.ts';
import { isInlineTopic } from './who-gets-it.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { VisibleRows, type RowPlace } from '../../ui/visible-rows.tsx';

interface TopicTableProps {
  readonly rows: readonly TopicRow[];
  readonly shown: string | null;
  readonly onShow: (topic: string) => void;
}

export function TopicTable({ rows, shown, onShow }: TopicTableProps): ReactElement {
  const { isNarrow } = useFrame();
  const hasOwners = !useLacks('alerts');
  return (
    <table
      aria-label="Topics"
      aria-rowcount={rows.length + 1}
      onKeyDown={moveInRows}
      className={classes(
        'w-full table-fixed border-collapse [&_td]:h-8 [&_th]:h-8 [&_td,&_th]:border-b [&_td,&_th]:border-line-1',
        '[&_td,&_th]:px-2 [&_td:first-child,&_th:first-child]:pl-5 [&_td:last-child,&_th:last-child]:pr-5',
      )}
    >
      <thead className="sticky top-0 z-10 bg-canvas text-xs text-ink-3">
        <tr aria-rowindex={1}>
          <th scope="col" className={hasOwners ? 'w-[30%]' : 'w-[36%]'}>
            Topic
          </th>
          <th scope="col" className="w-26">
            Level
          </th>
          {hasOwners && (
            <th scope="col" className="w-20">
              Owners
            </th>
          )}
          {!isNarrow && <th scope="col">Event sources</th>}
          <th scope="col" className="w-16 text-right">
            <span title="The events that an owner has got since it started, with repeats. History has the changes.">
              Collected
            </span>
          </th>
          <th scope="col" className="w-22 text-right">
            Handlers
          </th>
        </tr>
      </thead>
      <tbody>
        <VisibleRows
          as="tr"
          rows={rows}
          keyOf={({ topic }) => topic}
          rowPx={32}
          chosen={rows.findIndex(({ topic }) => topic === shown)}
        >
          {(row, place) => (
            <Row row={row} place={place} isShown={row.topic === shown} onShow={() => onShow(row.topic)} />
          )}
        </VisibleRows>
      </tbody>
    </table>
  );
}

function Row({
  row,
  place,
  isShown,
  onShow,
}: {
  readonly row: TopicRow;
  readonly place: RowPlace;
  readonly isShown: boolean;
  readonly onShow: () => void;
}): ReactElement {
  const { isNarrow } = useFrame();
  useReadFirst(row.topic);
  // Only our members count a topic's handlers, and name its owners.
  const areOurs = !useLacks('alerts');
  const handlers = row.state.handlers?.length ?? (areOurs ? row.handlers : null);
  return (
    <tr
      {...place}
      aria-rowindex={place['data-index'] + 2}
      aria-current={isShown || undefined}
      onClick={onShow}
      className={classes(
        'scroll-mt-8',
        isShown ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <td>
        <button type="button" data-row tabIndex={isShown ? 0 : -1} className="block w-full truncate font-[550]">
          <Named text={row.topic} />
        </button>
      </td>
      <td className="text-xs whitespace-nowrap">
        {row.events === null ? (
          '–'
        ) : row.events === 0 && row.level === 'OK' ? (
          <span className="text-ink-2">no events</span>
        ) : (
          <span className="flex items-center gap-1.5">
            <SeverityGlyph of={row.level} size={13} />
            {row.level}
          </span>
        )}
      </td>
      {areOurs && (
        <td>
          <Owners owners={row.owners} />
        </td>
      )}
      {!isNarrow && <td>{row.sources === null ? '–' : <Sources sources={row.sources} />}</td>}
      <td className="num text-right">{row.events === null ? '–' : figure(row.events)}</td>
      <td className="num text-right">
        {isInlineTopic(row.topic) && !handlers ? 'in script' : handlers === null ? 'unknown' : figure(handlers)}
      </td>
    </tr>
  );
}

/** Lists the owners in rank order. The first owner handles the events, and the rest take over if it fails. */
function Owners({ owners }: { readonly owners: readonly string[] }): ReactElement | null {
  const host = useHost((state) => state);
  if (owners.length === 0) return null;
  const known = owners.map((owner) => {
    const member = memberOf(host.members, owner);
    const isDead = member !== undefined && memberFacts(host, member).status === 'dead';
    return { name: nameOf(host.members, owner), isDead };
  });
  const words = known.map(({ name, isDead }) => (isDead ? `${name} (dead)` : name));
  return (
    <Spoken name={listed(words)}>
      <span className="flex gap-1">
        {known.map(({ name, isDead }, rank) => (
          <RoundFigure key={name} isHollow={rank > 0} isDead={isDead}>
            {numberOf(name)}
          </RoundFigure>
        ))}
      </span>
    </Spoken>
  );
}

function Sources({ sources }: { readonly sources: readonly Source[] }): ReactElement {
  if (sources.length === 0) return <span className="text-xs text-ink-2">no task yet</span>;
  return (
    <span className="flex items-center gap-1.5 overflow-hidden text-xs whitespace-nowrap text-ink-2">
      {sources[0]?.kind === 'topic' && <Icon of={Split} size={13} />}
      {sources.length > 3 && <span className="num text-ink-1">{figure(sources.length)} sources:</span>}
      <span className="overflow-hidden text-ellipsis">
        <Named text={sources.map(({ kind, name }) => (kind === 'topic' ? `topic ${name}` : name)).join(', ')} />
      </span>
    </span>
  );
}
