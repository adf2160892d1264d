import { CircleX } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { configCommand } from '../../../electron/contract/config-command.ts';
import type { ConfigCheck } from '../../../electron/contract/configuration.ts';
import { tomlChanges } from '../../../member/base/config/toml-text.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { configSecrets } from '../../shared/text/secrets.ts';
import { Button } from '../../ui/button.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { Icon } from '../../ui/icon.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { TextDiffView, textDiff } from '../../ui/text-diff.tsx';
import { tomlLanguage } from './config-language.ts';
import { useApply, type Apply } from './use-apply.ts';

/**
 * Shows, below the editor, what would change if the edited configuration were applied now. Hidden while there is
 * nothing to apply.
 */
export function ConfigChanges({
  name,
  running,
  text,
  problem,
  progress,
  onShowProblem,
}: {
  readonly name: string;
  readonly running: string;
  readonly text: string;
  readonly problem: ConfigCheck['problem'];
  readonly progress: Apply['progress'];
  /** Shows the line that has the problem. Null if the problem is not tied to a specific line. */
  readonly onShowProblem: (() => void) | null;
}): ReactElement | null {
  const { added, removed } = useMemo(() => textDiff(running, text), [running, text]);
  const changes = useMemo(() => tomlChanges(running, text), [running, text]);
  const { endWait } = useApply();
  const waitsFor = progress?.waitsFor ?? null;
  if (running === text && progress === null) return null;
  return (
    <section
      aria-label="Your changes to this file"
      className="flex max-h-2/5 min-h-0 shrink-0 flex-col border-t border-line-2"
    >
      <div className="flex h-9 shrink-0 items-center gap-2 pr-3.5 pl-5">
        <span className="font-semibold">Your changes to this file</span>
        <span className="num text-xs text-alive">+{added}</span>
        <span className="num text-xs text-dead">−{removed}</span>
        <span role="status" className="ml-auto flex items-center gap-1.5 text-xs text-ink-3">
          {progress !== null ? (
            <>
              <StatusGlyph of="starting" size={12} />
              {waitsFor === null ? 'Restarting' : 'Next is'} {progress.name}
              {progress.count > 1 && `, ${progress.done + 1} of ${progress.count}`}
            </>
          ) : (
            problem !== null && (
              <>
                <Icon of={CircleX} size={13} className="text-dead" />
                Fix the error before saving
                {onShowProblem !== null && (
                  <Button look="ghost" className="h-6 text-xs" onClick={onShowProblem}>
                    Show error
                  </Button>
                )}
              </>
            )
          )}
        </span>
      </div>
      {waitsFor !== null && (
        <div className="flex shrink-0 flex-wrap items-center gap-2 pr-3.5 pb-2.5 pl-5">
          <span className="mr-auto text-ink-2">Waiting until {waitsFor} is ready.</span>
          <Button onClick={() => endWait(true)}>Don’t wait</Button>
          <Button onClick={() => endWait(false)}>Stop here</Button>
        </div>
      )}
      <TextDiffView
        before={running}
        after={text}
        secrets={configSecrets}
        language={tomlLanguage}
        className="min-h-0 flex-1 pb-2"
      />
      {problem === null && changes.length > 0 && (
        <OfferCommand line={configCommand(name, changes, (path) => optionAt(path)?.field.secret === true)} />
      )}
    </section>
  );
}
