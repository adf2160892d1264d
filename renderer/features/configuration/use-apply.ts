/**
 * Applies new configurations to members one at a time. Each member must be alive again before the next one restarts.
 */
import { CircleX, RotateCw } from 'lucide-react';
import { useState } from 'react';
import { tomlChanges, withTomlChange } from '../../../member/base/toml-text.ts';
import { configFile } from './use-configs.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { draftSaved } from '../../shared/app/drafts.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { inWords, listed } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';

export interface NewConfig {
  readonly name: string;
  readonly text: string;
}

export interface Apply {
  /** The member that is restarting, how many are done, and the total. Null while nothing is being applied. */
  readonly progress: { readonly name: string; readonly done: number; readonly count: number } | null;
  /**
   * Applies the configurations, stopping at the first failure. Returns the members that now run with their new file.
   */
  readonly run: (configs: readonly NewConfig[]) => Promise<readonly string[]>;
}

export function useApply(): Apply {
  const { bridge } = useLab();
  const [progress, setProgress] = useState<Apply['progress']>(null);
  return {
    progress,
    async run(configs) {
      const done: string[] = [];
      const stopped: string[] = [];
      for (const { name, text } of configs) {
        setProgress({ name, done: done.length, count: configs.length });
        const answer = await bridge.request('config.apply', { name, text });
        readAgain();
        if (!answer.ok) {
          showNote({
            title: `${name} did not accept the new file.`,
            original: answer.error.message,
            text:
              done.length === 0
                ? 'Nothing else was changed.'
                : `${listed(done)} already ${done.length === 1 ? 'has' : 'have'} the new file.`,
            icon: CircleX,
            tone: 'bad',
            durationMs: 20_000,
          });
          break;
        }
        draftSaved(configFile(name), text);
        done.push(name);
        if (!answer.value.isRunning) stopped.push(name);
      }
      setProgress(null);
      if (done.length === configs.length && done.length > 0)
        showNote({ title: appliedWords(done, stopped), icon: RotateCw, durationMs: 4_000 });
      return done;
    },
  };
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
