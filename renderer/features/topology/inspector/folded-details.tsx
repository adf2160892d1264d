/** The folded end of the cluster’s inspector: the cluster ID, the links and the rate of gossip. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { clusterIdOf } from '../../../../electron/contract/state.ts';
import { useHost, useIsLab, useWorld } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { allLinks, linksSummary } from '../../../state/selectors/links.ts';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { probeRate, probesPerSecond } from './probe-rate.ts';

interface DetailsProps {
  readonly title: string;
  readonly hasGossip: boolean;
  readonly children?: ReactNode;
}

/** What a newcomer doesn't need. Its content is drawn only while it is open. */
export function FoldedDetails({ title, hasGossip, children }: DetailsProps): ReactElement | null {
  const [isOpen, setOpen] = useState(false);
  const id = useHost((host) => clusterIdOf(host.members));
  const state = useHost((host) => host.members.find((member) => member.clusterState !== null)?.clusterState ?? null);
  if (id === null && !hasGossip) return null;

  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="cursor-pointer px-4 py-2.5 text-xs font-medium text-ink-3">{title}</summary>
      {isOpen && children}
      {isOpen && id !== null && (
        <Section title="Cluster ID" note={state}>
          <div className="flex items-center gap-1 text-xs text-ink-2">
            <span className="mono truncate">{id}</span>
            <CopyButton label="Copy ID" text={id} className="size-5" />
          </div>
        </Section>
      )}
      {isOpen && hasGossip && <LinksSection />}
      {isOpen && hasGossip && <GossipSection />}
    </details>
  );
}

/**
 * Summarises the links in a lab with four or more members, because the map then omits the healthy links. A remote
 * cluster gets no summary, because a member that the app can't reach may still have healthy links.
 */
function LinksSection(): ReactElement | null {
  const host = useWorld((world) => (world.connection === 'lost' ? null : world.host));
  const facts = useWorld((world) => world.facts);
  const isLab = useIsLab();
  if (host === null || !isLab || host.members.length <= 3) return null;

  return (
    <Section title="Links">
      <p className="num text-xs text-ink-2">{linksSummary(allLinks(host, facts))}</p>
    </Section>
  );
}

function GossipSection(): ReactElement {
  const probes = useWorld((world) => world.facts.probes);
  const runningCount = useHost((host) => host.members.filter((member) => member.process === 'running').length);
  const counts = probesPerSecond(probes, useNow(1000));
  const rate = probeRate(counts, runningCount);

  return (
    <Section
      title="Gossip"
      note={<span className="text-ink-2">{rate.toFixed(1)} probes/s per member</span>}
      className="flex-1"
    >
      <Sparkline counts={counts} />
    </Section>
  );
}

function Sparkline({ counts }: { readonly counts: readonly number[] }): ReactElement {
  // The picture is 312 by 44 units. Its line runs between the heights 41, for no probes, and 5.
  const highest = Math.max(3, ...counts);
  const stepPx = 312 / (counts.length - 1);

  const points = counts.map((count, index) => {
    const x = index * stepPx;
    const y = 41 - (count / highest) * 36;
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  });

  const line = `M${points.join('L')}`;

  return (
    <svg
      viewBox="0 0 312 44"
      width="100%"
      height="44"
      preserveAspectRatio="none"
      role="img"
      aria-label="Probes per second, last minute"
    >
      <path d={`${line}L312 44L0 44Z`} fill="var(--kl-hover)" />
      <path d={line} fill="none" stroke="var(--kl-ink-2)" strokeWidth="1.4" vectorEffect="non-scaling-stroke" />
    </svg>
  );
}
