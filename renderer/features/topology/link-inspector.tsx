import { CircleDotDashed, Timer, Undo2, Unlink } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useCanBreak, useWorld } from '../../shared/app/lab-context.tsx';
import { cutFault, useActions } from '../../shared/app/use-actions.tsx';
import { linkCommand, linkFaultKind, type LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import { faultWord, isLinkFault, linkFaultWords } from '../../state/selectors/link-faults.ts';
import { allLinks, type Lane, type LaneState } from '../../state/selectors/links.ts';
import { duration, numberOf } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip, type ChipTone } from '../../ui/chip.tsx';
import { CopyCommand } from '../../ui/copy-button.tsx';
import { faultDefaults } from './fault-menus.tsx';
import { InspectorHead, Section } from '../../shared/screen/inspector-parts.tsx';
import { classes } from '../../ui/class-names.ts';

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
  const canBreak = useCanBreak();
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
      {canBreak && <BreakSection a={a} b={b} hasFault={link.hasFault} />}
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

/** Sets faults with custom values. The link's menu offers the common presets. */
function BreakSection({
  a,
  b,
  hasFault,
}: {
  readonly a: string;
  readonly b: string;
  readonly hasFault: boolean;
}): ReactElement {
  const actions = useActions();
  const [delayMs, setDelay] = useState<number>(faultDefaults.delayMs);
  const [jitterMs, setJitter] = useState(0);
  const [loss, setLoss] = useState<number>(faultDefaults.loss * 100);
  return (
    <Section title="Add a fault" className="flex flex-1 flex-col gap-2.5">
      <div className="flex flex-wrap gap-1.5">
        <Button icon={Unlink} onClick={() => actions.faultLink(a, b, cutFault)}>
          Cut both ways
        </Button>
        <Button icon={Undo2} isOff={!hasFault} onClick={() => actions.healLink(a, b)}>
          Heal this
        </Button>
      </div>
      <div className="flex items-end gap-1.5">
        <Figure label="Delay" unit="ms" value={delayMs} most={60_000} onChange={setDelay} />
        <Figure label="Jitter" unit="ms" value={jitterMs} most={60_000} onChange={setJitter} />
        <Button
          icon={Timer}
          className="ml-auto"
          onClick={() => actions.faultLink(a, b, { ...healthyLink, delayMs, jitterMs })}
        >
          Slow
        </Button>
      </div>
      <div className="flex items-end gap-1.5">
        <Figure label="Loss" unit="%" value={loss} most={100} onChange={setLoss} />
        <Button
          icon={CircleDotDashed}
          className="ml-auto"
          onClick={() => actions.faultLink(a, b, { ...healthyLink, loss: loss / 100 })}
        >
          Lossy
        </Button>
      </div>
      <div className="mt-auto pt-2">
        <CopyCommand line={linkCommand(a, b, { ...healthyLink, delayMs, jitterMs })} />
      </div>
    </Section>
  );
}

interface FigureProps {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  readonly most: number;
  readonly onChange: (value: number) => void;
}

function Figure({ label, unit, value, most, onChange }: FigureProps): ReactElement {
  return (
    <label className="flex flex-col gap-1 text-2xs text-ink-3">
      {label}
      <span
        className={classes(
          'flex h-7 w-[92px] items-center gap-1 rounded-sm bg-sunken px-2 text-xs text-ink-1',
          'shadow-line-ctl',
          'focus-within:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)]',
        )}
      >
        <input
          type="number"
          aria-label={`${label} in ${unit === '%' ? 'percent' : unit}`}
          min={0}
          max={most}
          value={value}
          onChange={(event) => onChange(Math.min(most, Math.max(0, Number(event.target.value) || 0)))}
          className="num min-w-0 flex-1 bg-transparent outline-none"
        />
        <span className="text-ink-3">{unit}</span>
      </span>
    </label>
  );
}
