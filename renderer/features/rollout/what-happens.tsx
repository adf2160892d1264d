import type { ReactElement } from 'react';
import type { RolloutChange } from '../../../electron/contract/connections.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { numberOf } from '../../state/selectors/words.ts';
import { RoundFigure } from '../../ui/chip.tsx';
import { Checks } from './checks.tsx';
import { watchMs } from './use-rollout.ts';
import { useTaskSharing } from '../../shared/tasks/task-sharing.ts';

/** Shown before a rollout starts. Explains the order in which members are updated and what triggers a rollback. */
export function WhatHappens({ changes }: { readonly changes: readonly RolloutChange[] }): ReactElement {
  const names = useHost((host) => host.members.map(({ name }) => name).join('\n')).split('\n');
  const { sharers } = useTaskSharing();
  const wait = `${watchMs / 1_000} s`;
  return (
    <div
      role="group"
      aria-label="What will happen"
      tabIndex={0}
      className="grid gap-4 overflow-y-auto px-[22px] pb-[18px] text-xs"
    >
      <Checks of={changes} />
      <section>
        <h2 className="mb-2 text-ink-3">One member at a time</h2>
        <ol className="grid gap-2">
          {names.map((name, index) => (
            <li key={name} className="flex items-center gap-2">
              <RoundFigure>{numberOf(name)}</RoundFigure>
              <b className="font-[550]">{name}</b>
              <span className="ml-auto text-ink-2">{index === 0 ? 'first' : `after ${wait} without problems`}</span>
            </li>
          ))}
        </ol>
        <p className="mt-2 text-ink-2">Handlers change on all members at once: new ones first, the others last.</p>
        {sharers.length > 1 && (
          <p className="mt-2 text-suspect">Shared tasks and templates change on all members at once, too.</p>
        )}
      </section>
      <WhenRolledBack />
    </div>
  );
}

export function WhenRolledBack(): ReactElement {
  return (
    <section>
      <h2 className="mb-2 text-ink-3">All changes are rolled back if an updated member</h2>
      <ul className="grid list-disc gap-1 pl-4 text-ink-2">
        <li>does not respond for 10 s</li>
        <li>reports more errors in a changed task than before</li>
        <li>passes no points to a changed task that had them before</li>
        <li>raises far more alerts in a changed task than before</li>
      </ul>
    </section>
  );
}
