/**
 * The card beside the map during a chaos test: the last fault, the time that is left, and then the verdict. The host
 * calls a chaos test a *stir*.
 */
import { Check, RotateCcw, Square, X } from 'lucide-react';
import type { ReactElement } from 'react';
import { stirMs, verdictText, type StirRun } from '../../../electron/contract/stir.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { useCardPlace } from '../../shared/lesson-player/player-card.tsx';
import { age } from '../../state/selectors/words.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';

/** The chaos test that is running or has just ended. Null while a scenario has the card’s place. */
export function useChaosRun(): StirRun | null {
  return useHost((host) => (host.scenario === null ? (host.stir ?? null) : null));
}

/** `className` replaces the card's place beside the map. */
export function ChaosCard({ className }: { readonly className?: string }): ReactElement | null {
  const stir = useChaosRun();
  const actions = useActions();
  const place = useCardPlace();
  if (stir === null) return null;

  const isOver = stir.phase === 'over';

  return (
    <section aria-label="Chaos test" className={className ?? classes(place, 'px-4 py-3')}>
      <div className="flex items-center gap-2 text-xs">
        <h2 className="font-semibold">Chaos test</h2>
        <span className="num mr-auto text-ink-3">seed {stir.seed}</span>
        {isOver ? (
          <>
            <Button icon={RotateCcw} onClick={() => void actions.stir(stir.seed)}>
              Run again
            </Button>
            <Button bare icon={X} aria-label="Close" onClick={actions.stopStir} />
          </>
        ) : (
          <Button icon={Square} onClick={actions.stopStir}>
            Stop and heal
          </Button>
        )}
      </div>
      {isOver ? <Verdict stir={stir} /> : <Progress stir={stir} />}
    </section>
  );
}

function Progress({ stir }: { readonly stir: StirRun }): ReactElement {
  const now = useNow(250);
  const doneMs = Math.min(stirMs, now - stir.startedAt);

  return (
    <>
      <p className="mt-1.5 min-h-10 text-ink-2">{progressText(stir)}</p>
      <Bar label="Time elapsed" fraction={doneMs / stirMs} className="mt-1.5" valueText={age(doneMs)} />
    </>
  );
}

function progressText({ phase, steps }: StirRun): string {
  if (phase === 'settling') return 'All faults are healed. Waiting for the members to send what they hold.';

  const last = steps.at(-1);
  if (last === undefined) return 'Three alerts change their levels while members, links and the inbox fail.';
  return `At ${age(last.afterMs)}: ${last.text}`;
}

function Verdict({ stir: { verdict, error } }: { readonly stir: StirRun }): ReactElement {
  const isGood = verdict?.violations.length === 0;
  const title = isGood ? 'Good verdict' : 'Bad verdict';

  return (
    <div role="status" className="mt-1.5 max-h-44 overflow-y-auto text-ink-2">
      <p className="flex items-center gap-1.5 text-lg font-semibold text-ink-1">
        {verdict !== null && <Icon of={isGood ? Check : X} size={18} className={isGood ? 'text-alive' : 'text-dead'} />}
        {verdict === null ? 'No verdict' : title}
      </p>
      {verdict !== null && <p>{verdictText(verdict)}</p>}
      {verdict?.violations.map(({ invariant, text }) => (
        <p key={text} className="mt-1 text-xs text-dead">
          Invariant {invariant}: {text}
        </p>
      ))}
      {error !== null && <p>The chaos test did not finish: {error}.</p>}
    </div>
  );
}
