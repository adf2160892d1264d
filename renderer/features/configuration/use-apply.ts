/** Asks the host to give members new configurations, one at a time, and shows how that goes. */
import { CircleX, RotateCw } from 'lucide-react';
import type { NewConfig } from '../../../electron/contract/config-turns.ts';
import type { AppliedInTurn } from '../../../electron/contract/configuration.ts';
import type { Lab } from '../../../electron/contract/state.ts';
import { tomlChanges, withTomlChange } from '../../../member/base/config/toml-text.ts';
import { configFile } from './use-configs.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { draftSaved } from '../../shared/app/drafts.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { inWords, listed } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';

export interface Apply {
  /** Null while nothing is being applied. */
  readonly progress: NonNullable<Lab['saving']> | null;
  readonly endWait: (goesOn: boolean) => void;
  /** Applies the configurations, stopping at the first failure. */
  readonly run: (configs: readonly NewConfig[]) => Promise<void>;
}

const failureLook = { icon: CircleX, tone: 'bad', durationMs: 20_000 } as const;

export function useApply(): Apply {
  const { bridge } = useLab();
  return {
    progress: useHost((host) => host.lab.saving ?? null),
    endWait: (goesOn) => void bridge.request('config.endWait', { goesOn }),
    async run(configs) {
      const answer = await bridge.request('config.applyInTurn', [...configs]);
      readAgain();
      if (!answer.ok) return showNote({ title: 'Could not save.', original: answer.error.message, ...failureLook });

      for (const { name, text } of configs) if (answer.value.done.includes(name)) draftSaved(configFile(name), text);
      tellOutcome(answer.value, configs.length);
    },
  };
}

function tellOutcome({ done, stopped, refusal }: AppliedInTurn, count: number): void {
  if (refusal !== null) {
    const verb = done.length === 1 ? 'has' : 'have';
    const text = done.length === 0 ? 'Nothing else was changed.' : `${listed(done)} already ${verb} the new file.`;
    showNote({
      title: `${refusal.name} did not accept the new file.`,
      original: refusal.message,
      text,
      ...failureLook,
    });
  } else if (done.length < count)
    showNote({ title: `Saved only on ${listed(done)}.`, text: 'The other members keep their old settings.' });
  else if (count > 0) showNote({ title: appliedWords(done, stopped), icon: RotateCw, durationMs: 4_000 });
}

function appliedWords(names: readonly string[], stopped: readonly string[]): string {
  const running = names.filter((name) => !stopped.includes(name));
  const who = running.length > 2 && stopped.length === 0 ? `All ${inWords(running.length)}` : listed(running);
  const runs = `${who} ${running.length === 1 ? 'is' : 'are'} running with the new settings.`;
  const waits = `${listed(stopped)} will start with the new settings.`;
  return [...(running.length > 0 ? [runs] : []), ...(stopped.length > 0 ? [waits] : [])].join(' ');
}

/**
 * Applies the edits between `before` and `now` to the other members' files, leaving the rest of each file untouched.
 */
export function sameChanges(before: string, now: string, others: readonly NewConfig[]): readonly NewConfig[] {
  const changes = tomlChanges(before, now);
  return others.map(({ name, text }) => ({ name, text: changes.reduce(withTomlChange, text) }));
}
