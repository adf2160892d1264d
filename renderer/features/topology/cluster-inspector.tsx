import { Unlink } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { eventAccounts } from '../../../electron/contract/alert-account.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { keptAlerts } from '../../../electron/contract/apply-change.ts';
import { clusterIdOf } from '../../../electron/contract/state.ts';
import { useAreOriginals, useHost, useIsLab, useLacks, useWorld } from '../../shared/app/lab-context.tsx';
import { select, useSession } from '../../shared/app/session.ts';
import { useTopicScene } from '../../shared/map/use-topic-scene.ts';
import { InspectorHead, Section } from '../../shared/screen/inspector-parts.tsx';
import { RatesChart } from '../../shared/screen/rates-chart.tsx';
import { stepsInText, type Owner } from '../../state/selectors/deliveries.ts';
import { eventCounts } from '../../state/selectors/event-counts.ts';
import { allLinks, linksSummary } from '../../state/selectors/links.ts';
import { redundancyInEffect, settingsNote } from '../../state/selectors/owner-settings.ts';
import { clusterSides, partedText, separateClusters } from '../../state/selectors/sides.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { duration, figure, goDuration, inWords, rankWord } from '../../state/selectors/words.ts';
import { Chip, RoundFigure, StatusChip } from '../../ui/chip.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { BeliefSection } from './belief-matrix.tsx';
import { DoubledSection, DownSections, HealSection, SplitFoot } from './cluster-states.tsx';
import { OriginalSections } from './servers/original-sections.tsx';
import { MembersSection, ProblemsSection } from './status-sections.tsx';
import { UnreachableSections } from './unreachable-sections.tsx';

export function ClusterInspector(): ReactElement {
  const sides = useHost((host) => clusterSides(host).sides.length);
  const isLab = useIsLab();
  const isSplit = useHost((host) => separateClusters(host).size === 0) && sides > 1;
  const areOriginals = useAreOriginals();

  const down = isLab ? <DownSections /> : <UnreachableSections />;
  const labSections = isSplit ? <SplitSections /> : <LabSections />;
  const up = isLab ? labSections : <ConnectionSections />;

  return (
    <>
      {!areOriginals && <InspectorHead title="Cluster" chips={<StateChip sides={sides} />} />}
      {sides === 0 ? down : up}
    </>
  );
}

function StateChip({ sides }: { readonly sides: number }): ReactElement | null {
  const isLab = useIsLab();
  const parted = useHost(partedText);
  if (sides === 0)
    return <StatusChip of={isLab ? 'dead' : 'unknown'}>{isLab ? 'none running' : 'no response'}</StatusChip>;
  if (sides > 1) {
    return (
      <Chip tone="suspect">
        <Icon of={Unlink} size={11} />
        {parted}
      </Chip>
    );
  }
  return null;
}

function LabSections(): ReactElement {
  return (
    <>
      <BeliefSection />
      <ProblemsSection />
      <TopicSection />
      <SettingsSection />
      <CountsSection />
      <Details title="Gossip and cluster ID" hasGossip />
    </>
  );
}

function SettingsSection(): ReactElement {
  const plan = useHost((host) => host.lab.plan);
  const redundancy = useHost(redundancyInEffect);
  const note = useHost((host) => (host.exercise === undefined ? settingsNote(host) : ''));
  return (
    <Section title="In effect">
      <dl className="grid grid-cols-[1fr_auto] gap-y-1.5 text-xs [&>dd]:text-right [&>dd]:font-[550]">
        <dt>redundancy</dt>
        <dd className="num">{redundancy}</dd>
        <dt>delay-per-member</dt>
        <dd className="num">{goDuration(plan.delayPerMemberMs)}</dd>
      </dl>
      {note !== '' && <p className="mt-1.5 text-xs text-suspect">{note}</p>}
    </Section>
  );
}

function ConnectionSections(): ReactElement {
  const lacksMembers = useLacks('members');
  const areOriginals = useAreOriginals();

  return (
    <>
      {areOriginals ? <OriginalSections /> : <MembersSection />}
      <Rates />
      <Details title="Gossip and owners" hasGossip={!areOriginals}>
        {!lacksMembers && <BeliefSection />}
        {!areOriginals && <TopicSection />}
      </Details>
    </>
  );
}

/** The chart asks the members for their figures, so it runs only while it is open. */
function Rates(): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)} className="border-b border-line-1">
      <summary className="cursor-pointer px-4 py-2.5 text-xs font-medium text-ink-3">Points per second</summary>
      {isOpen && <RatesChart />}
    </details>
  );
}

interface DetailsProps {
  readonly title: string;
  readonly hasGossip: boolean;
  readonly children?: ReactNode;
}

/** What a newcomer doesn't need. Its content is drawn only while it is open. */
function Details({ title, hasGossip, children }: DetailsProps): ReactElement | null {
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

function SplitSections(): ReactElement {
  return (
    <>
      <DoubledSection />
      <BeliefSection />
      <HealSection />
      <ProblemsSection />
      <SplitFoot />
    </>
  );
}

/** If the cluster has more members than this, the members that don't own the topic are summarised in one line. */
const manyMembers = 4;

export function TopicSection(): ReactElement | null {
  const host = useWorld((world) => world.host);
  const wanted = useSession((state) => state.topic);
  const { owners } = useTopicScene();
  const topic = host === null ? null : shownTopic(host, wanted);
  if (host === null || topic === null) return null;
  if (topic.topic.startsWith('main:'))
    return (
      <Section title="Handlers in the script">
        <p className="text-xs text-ink-2">This rule has no owners. Each member that runs it sends its alerts.</p>
      </Section>
    );
  const others = host.members.map(({ name }) => name).filter((name) => !owners.some((owner) => owner.name === name));
  return (
    <Section title={`Topic ${topic.topic}`}>
      <ul className="flex flex-col gap-1.5">
        {owners.map((owner) => (
          <OwnerLine key={owner.name} name={owner.name} rank={owner.rank}>
            <OwnerDuty owner={owner} />
          </OwnerLine>
        ))}
        {others.length > manyMembers - owners.length ? (
          <li className="flex items-center gap-2 text-xs text-ink-3">
            <RoundFigure isHollow>–</RoundFigure>
            {inWords(others.length)} others
            <span className="ml-auto">publish only</span>
          </li>
        ) : (
          others.map((name) => (
            <OwnerLine key={name} name={name} rank={null}>
              publishes only
            </OwnerLine>
          ))
        )}
      </ul>
    </Section>
  );
}

function OwnerDuty({ owner }: { readonly owner: Owner }): ReactElement {
  const { rank, role, tookOver } = owner;
  if (role === 'idle') return <>no handlers</>;
  if (role === 'silent') return <span className="text-suspect">silent</span>;
  if (owner.isRefused) return <span className="text-fault">does not get through</span>;
  if (tookOver !== null) return <b className="font-[550] text-ink-1">took over</b>;
  if (role === 'waits' && owner.turnAfterMs !== null) return <>waits {duration(owner.turnAfterMs)}, then steps in</>;
  return <>{rank === 0 ? 'handles first' : stepsInText(owner)}</>;
}

interface OwnerLineProps {
  readonly name: string;
  readonly rank: number | null;
  readonly children: ReactNode;
}

function OwnerLine({ name, rank, children }: OwnerLineProps): ReactElement {
  return (
    <li className={`flex items-center gap-2 text-xs ${rank === null ? 'text-ink-3' : ''}`}>
      <RoundFigure isHollow={rank === null}>{rank === null ? '–' : rankWord(rank)}</RoundFigure>
      <button
        type="button"
        onClick={() => select({ kind: 'member', name })}
        className={rank === null ? 'hover:underline' : 'font-[550] hover:underline'}
      >
        {name}
      </button>
      <span className={`ml-auto ${rank === null ? '' : 'text-ink-2'}`}>{children}</span>
    </li>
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

const windowMs = 15 * 60_000;

function CountsSection(): ReactElement {
  const host = useHost((state) => state);
  const now = useNow(1000);
  const recent = host.alerts.filter((alert) => startOf(alert) >= now - windowMs);
  const counts = eventCounts(eventAccounts(host).filter(({ alert }) => startOf(alert) >= now - windowMs));
  // The host keeps only the newest alerts. If they all fall within the last 15 minutes, others from that period may
  // have been dropped, so the title gives the number of events instead of the period.
  const title = recent.length < keptAlerts ? 'Last 15 minutes' : `Last ${figure(keptAlerts)} events`;
  return (
    <Section title={title}>
      <dl className="grid grid-cols-4 gap-1">
        <Count value={counts.events} word="events" />
        <Count value={counts.deliveries} word="deliveries" />
        <Count value={counts.duplicates} word="duplicates" />
        <Count value={counts.lost} word="lost" />
      </dl>
    </Section>
  );
}

function Count({ value, word }: { readonly value: number; readonly word: string }): ReactElement {
  return (
    <div className="flex flex-col-reverse">
      <dt className="text-2xs text-ink-3">{word}</dt>
      <dd className="num text-lg font-semibold tracking-[-.012em]">{figure(value)}</dd>
    </div>
  );
}

const sparkSeconds = 60;

function GossipSection(): ReactElement {
  const probes = useWorld((world) => world.facts.probes);
  const members = useHost((host) => host.members.filter((member) => member.process === 'running').length);
  const now = useNow(1000);
  const last = Math.floor(now / 1000) - 1;
  const counts = Array.from({ length: sparkSeconds }, (_, index) => probes.get(last - sparkSeconds + 1 + index) ?? 0);
  const seconds = Math.min(10, counts.length - counts.findIndex((count) => count > 0));
  const rate = counts.slice(-seconds).reduce((sum, count) => sum + count, 0) / seconds / Math.max(1, members);
  return (
    <Section
      title="Gossip"
      note={<span className="text-ink-2">{rate.toFixed(1)} probes/s per member</span>}
      className="flex-1"
    >
      <Spark counts={counts} />
    </Section>
  );
}

function Spark({ counts }: { readonly counts: readonly number[] }): ReactElement {
  const most = Math.max(3, ...counts);
  const step = 312 / (counts.length - 1);
  const line = counts
    .map(
      (count, index) =>
        `${index === 0 ? 'M' : 'L'}${(index * step).toFixed(1)} ${(41 - (count / most) * 36).toFixed(1)}`,
    )
    .join('');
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
