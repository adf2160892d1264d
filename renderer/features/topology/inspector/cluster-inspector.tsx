/** The inspector for the cluster as a whole, which is shown while nothing is selected on the map. */
import { Unlink } from 'lucide-react';
import type { ReactElement } from 'react';
import { useAreOriginals, useHost, useIsLab, useLacks } from '../../../shared/app/lab-context.tsx';
import { InspectorHead, Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { redundancyInEffect, settingsNote } from '../../../state/selectors/owner-settings.ts';
import { clusterSides, partedText, separateClusters } from '../../../state/selectors/sides.ts';
import { goDuration } from '../../../state/selectors/words.ts';
import { Chip, StatusChip } from '../../../ui/chip.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { OriginalSections } from '../servers/original-sections.tsx';
import { BeliefSection } from './belief-matrix.tsx';
import { CountsSection } from './counts-section.tsx';
import { DownSections } from './down-sections.tsx';
import { FoldedDetails } from './folded-details.tsx';
import { MembersSection } from './members-section.tsx';
import { ProblemsSection } from './problem-sections.tsx';
import { DoubledSection, HealSection, SplitFoot } from './split-sections.tsx';
import { TopicSection } from './topic-section.tsx';
import { UnreachableSections } from './unreachable-sections.tsx';

export function ClusterInspector(): ReactElement {
  const sideCount = useHost((host) => clusterSides(host).sides.length);
  const areOriginals = useAreOriginals();

  return (
    <>
      {!areOriginals && <InspectorHead title="Cluster" chips={<StateChip sideCount={sideCount} />} />}
      <Sections sideCount={sideCount} />
    </>
  );
}

interface SidesProps {
  /** The number of groups of members that reach each other: 1 in a whole cluster, and 0 if no member responds. */
  readonly sideCount: number;
}

function Sections({ sideCount }: SidesProps): ReactElement {
  const isLab = useIsLab();
  const isOneCluster = useHost((host) => separateClusters(host).size === 0);

  if (!isLab) return sideCount === 0 ? <UnreachableSections /> : <ConnectionSections />;
  if (sideCount === 0) return <DownSections />;

  // Members that have formed separate clusters are on several sides too, but no partition keeps them apart.
  const isPartitioned = isOneCluster && sideCount > 1;
  return isPartitioned ? <SplitSections /> : <LabSections />;
}

function StateChip({ sideCount }: SidesProps): ReactElement | null {
  const isLab = useIsLab();
  const partitionText = useHost(partedText);

  if (sideCount === 1) return null;
  if (sideCount === 0 && isLab) return <StatusChip of="dead">none running</StatusChip>;
  if (sideCount === 0) return <StatusChip of="unknown">no response</StatusChip>;

  return (
    <Chip tone="suspect">
      <Icon of={Unlink} size={11} />
      {partitionText}
    </Chip>
  );
}

function LabSections(): ReactElement {
  return (
    <>
      <BeliefSection />
      <ProblemsSection />
      <TopicSection />
      <SettingsSection />
      <CountsSection />
      <FoldedDetails title="Gossip and cluster ID" hasGossip />
    </>
  );
}

function SettingsSection(): ReactElement {
  const plan = useHost((host) => host.lab.plan);
  const redundancy = useHost(redundancyInEffect);

  // The note says why a chosen value is not in effect. In an exercise, the student must find that out.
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
  const lacksMemberList = useLacks('members');
  const areOriginals = useAreOriginals();

  return (
    <>
      {areOriginals ? <OriginalSections /> : <MembersSection />}
      <FoldedDetails title="Gossip and owners" hasGossip={!areOriginals}>
        {!lacksMemberList && <BeliefSection />}
        {!areOriginals && <TopicSection />}
      </FoldedDetails>
    </>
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
