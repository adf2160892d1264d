import type { ReactElement } from 'react';
import { useWorld } from '../../shared/app/lab-context.tsx';
import { linkFaultKind, type LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import { faultWord, isLinkFault, linkFaultWords } from '../../state/selectors/link-faults.ts';
import { allLinks, type Lane, type LaneState } from '../../state/selectors/links.ts';
import { duration, numberOf } from '../../state/selectors/words.ts';
import { Chip, type ChipTone } from '../../ui/chip.tsx';
import { InspectorHead, Section } from '../../shared/screen/inspector-parts.tsx';

const words: Readonly<Record<Exclude<LaneState, LinkFaultKind>, string>> = {
  healthy: 'healthy',
  unanswered: 'no ack',
  down: 'not probed',
  'not-yet': 'not yet',
};
const tones: Readonly<Record<Exclude<LaneState, LinkFaultKind>, ChipTone>> = {
  healthy: 'alive',
  unanswered: 'suspect',
  down: 'plain',
  'not-yet': 'plain',
};

export function LinkInspector({ a, b }: { readonly a: string; readonly b: string }): ReactElement | null {
  const world = useWorld((each) => each);
  const link =
    world.host === null ? undefined : allLinks(world.host, world.facts).find((each) => each.a === a && each.b === b);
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
  const measured = lane.roundTripMs === null ? 'not measured yet' : `${duration(lane.roundTripMs)} round trip`;
  const kind = linkFaultKind(lane.fault);
  const { state } = lane;
  const [word, tone] = isLinkFault(state) ? [faultWord(state), 'fault' as const] : [words[state], tones[state]];
  const set = lane.fault === null || kind === null ? null : linkFaultWords[kind].amount(lane.fault);
  return (
    <div className="flex h-8 items-center gap-2 text-xs">
      <span>
        {numberOf(lane.from)} to {numberOf(lane.to)}
      </span>
      <Chip tone={tone}>{word}</Chip>
      <span className="num ml-auto text-ink-2">{set === null ? measured : `${set} set, ${measured}`}</span>
    </div>
  );
}
