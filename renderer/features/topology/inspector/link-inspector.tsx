/** The inspector for the link between two members. A lane is one direction of the link. */
import type { ReactElement } from 'react';
import { linkFaultKind, type LinkFaultKind } from '../../../../electron/contract/link-faults.ts';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { InspectorHead, Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { faultWord, isLinkFault, linkFaultWords } from '../../../state/selectors/link-faults.ts';
import { allLinks, type Lane, type LaneState } from '../../../state/selectors/links.ts';
import { duration, numberOf } from '../../../state/selectors/words.ts';
import { Chip, type ChipTone } from '../../../ui/chip.tsx';

interface LaneChip {
  readonly word: string;
  readonly tone: ChipTone;
}

const faultlessChips: Readonly<Record<Exclude<LaneState, LinkFaultKind>, LaneChip>> = {
  healthy: { word: 'healthy', tone: 'alive' },
  unanswered: { word: 'no ack', tone: 'suspect' },
  down: { word: 'not probed', tone: 'plain' },
  'not-yet': { word: 'not yet', tone: 'plain' },
};

export function LinkInspector({ a, b }: { readonly a: string; readonly b: string }): ReactElement | null {
  const { host, facts } = useWorld((world) => world);
  const links = host === null ? [] : allLinks(host, facts);
  const link = links.find((candidate) => candidate.a === a && candidate.b === b);
  if (link === undefined) return null;

  return (
    <>
      <InspectorHead title={`${a} to ${b}`} />
      <Section title="Each direction">
        <LaneLine lane={link.there} />
        <LaneLine lane={link.back} />
      </Section>
    </>
  );
}

function LaneLine({ lane }: { readonly lane: Lane }): ReactElement {
  const { word, tone } = laneChip(lane.state);
  return (
    <div className="flex h-8 items-center gap-2 text-xs">
      <span>
        {numberOf(lane.from)} to {numberOf(lane.to)}
      </span>
      <Chip tone={tone}>{word}</Chip>
      <span className="num ml-auto text-ink-2">{laneFigures(lane)}</span>
    </div>
  );
}

function laneChip(state: LaneState): LaneChip {
  return isLinkFault(state) ? { word: faultWord(state), tone: 'fault' } : faultlessChips[state];
}

/** Such as `200 ms set, 402 ms round trip`. */
function laneFigures({ fault, roundTripMs }: Lane): string {
  const measurement = roundTripMs === null ? 'not measured yet' : `${duration(roundTripMs)} round trip`;
  const kind = linkFaultKind(fault);
  if (fault === null || kind === null) return measurement;

  return `${linkFaultWords[kind].amount(fault)} set, ${measurement}`;
}
