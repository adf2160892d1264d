/**
 * Applies new configurations to members one at a time. Each member must be ready again before the next one restarts.
 */
import { CircleX, RotateCw } from 'lucide-react';
import { create } from 'zustand';
import { tomlChanges, withTomlChange } from '../../../member/base/config/toml-text.ts';
import { configFile } from './use-configs.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { draftSaved } from '../../shared/app/drafts.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { inWords, listed } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { Feed } from '../../state/store.ts';
import { hasAnswered } from '../../state/selectors/sides.ts';

export interface NewConfig {
  readonly name: string;
  readonly text: string;
}

interface Progress {
  /** The member that is restarting, or whose turn is next. */
  readonly name: string;
  readonly done: number;
  readonly count: number;
  /** Present while the previous member is not ready. A long window can take hours to fill, so the user may end the wait. */
  readonly wait?: { readonly member: string; readonly end: (goesOn: boolean) => void };
}

/** By lab. The restarts go on while another screen is shown. */
const useProgress = create<Readonly<Record<string, Progress | null>>>(() => ({}));

export interface Apply {
  /** Null while nothing is being applied. */
  readonly progress: Progress | null;
  /**
   * Applies the configurations, stopping at the first failure. Returns the members that now run with their new file.
   */
  readonly run: (configs: readonly NewConfig[]) => Promise<readonly string[]>;
}

export function useApply(): Apply {
  const { bridge, feed } = useLab();
  const lab = useHost((host) => host.lab.plan.name);
  const progress = useProgress((labs) => labs[lab] ?? null);
  const setProgress = (next: Progress | null): void => useProgress.setState({ [lab]: next });
  return {
    progress,
    async run(configs) {
      const done: string[] = [];
      const stopped: string[] = [];
      for (const { name, text } of configs) {
        const turn = { name, done: done.length, count: configs.length };
        const previous = done.findLast((member) => !stopped.includes(member));
        if (previous !== undefined && !(await untilReady(feed, previous, (wait) => setProgress({ ...turn, wait })))) {
          showNote({ title: `Saved only on ${listed(done)}.`, text: 'The other members keep their old settings.' });
          break;
        }
        setProgress(turn);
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

/** Resolves with false if the member goes down, or if the user gives up. */
function untilReady(
  { live }: Feed,
  member: string,
  show: (wait: NonNullable<Progress['wait']>) => void,
): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (goesOn: boolean): void => {
      unsubscribe();
      resolve(goesOn);
    };
    const look = (): void => {
      const shown = live.getState().host?.members.find(({ name }) => name === member);
      if (shown?.process !== 'running' && shown?.process !== 'starting') end(false);
      // An original never gives a report, and has nothing to catch up on.
      else if (hasAnswered(shown) && shown.report !== null && shown.report?.isReady !== false) end(true);
    };
    const unsubscribe = live.subscribe(look);
    show({ member, end });
    look();
  });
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
