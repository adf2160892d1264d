/** The two cards at the top of the copy dialog: the source cluster and the destination lab. */
import { ArrowRight, ChevronsUpDown } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { releaseOf } from '../../state/selectors/releases.ts';
import { counted, listed } from '../../state/selectors/words.ts';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';

interface CopyCardsProps {
  readonly from: string;
  /** The name of the lab that gets the copy. Empty if the copy goes into a new lab. */
  readonly into: string;
  readonly onInto: (lab: string) => void;
}

export function CopyCards({ from, into, onInto }: CopyCardsProps): ReactElement {
  const connection = useWorld(({ host }) => host?.connection ?? null);
  const members = useHost((host) => host.members);
  const list = useTabsState((state) => state.list);
  const labs = list?.clusters.filter((cluster) => cluster.connection === null) ?? [];
  const lab = labs.find(({ name }) => name === into);
  const reach = connection?.reach ?? [];
  // Our members give the version of the API that they offer, and name their release elsewhere.
  const versionOf = ({ member, isOurs, report }: (typeof reach)[number]): string | null => {
    const release = releaseOf(members, member);
    if (isOurs || release !== null) return release && `release ${release}`;
    return report?.version ? `Kapacitor ${report.version}` : null;
  };
  const versions = [...new Set(reach.flatMap((one) => versionOf(one) ?? []))];
  const facts = [
    ...(reach.length === 0 ? [] : [counted(reach.length, 'member')]),
    ...(versions.length === 0 ? [] : [listed(versions)]),
  ];
  return (
    <div role="group" aria-label="Source and target" className="col-span-full flex items-center gap-3">
      <Card title={from} text={facts.join(', ')} hue={connection?.settings.hue} className="bg-raised shadow-line">
        {connection?.settings.isProduction === true && <Chip tone="line">production</Chip>}
      </Card>
      <Icon of={ArrowRight} size={15} className="text-ink-3" />
      <Card
        title={lab?.name ?? 'A new lab'}
        text={lab === undefined ? 'Will run on this computer' : `Existing lab, ${counted(lab.members, 'member')}`}
        className="bg-sunken shadow-line-ctl outline-focus has-focus-visible:outline-2"
      >
        <Icon of={ChevronsUpDown} size={14} className="text-ink-2" />
        <select
          aria-label="Into"
          value={into}
          onChange={(event) => onInto(event.target.value)}
          className="absolute inset-0 size-full opacity-0 [&>option]:bg-overlay"
        >
          <option value="">A new lab</option>
          {labs.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </Card>
    </div>
  );
}

interface CardProps {
  readonly title: string;
  readonly text: string;
  readonly hue?: number | undefined;
  readonly className: string;
  readonly children: ReactNode;
}

function Card({ title, text, hue, className, children }: CardProps): ReactElement {
  return (
    <div
      className={classes(
        'relative flex h-13 min-w-0 flex-1 items-center gap-3 overflow-hidden rounded-md pr-3.5',
        className,
      )}
    >
      <span
        className="w-[3px] self-stretch"
        style={hue === undefined ? undefined : { background: `var(--kl-hue-${hue})` }}
      />
      <span className="min-w-0 flex-1">
        <b className="block truncate font-semibold">{title}</b>
        <span className="block truncate text-xs text-ink-2">{text}</span>
      </span>
      {children}
    </div>
  );
}
