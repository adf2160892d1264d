import type { ReactElement } from 'react';
import { alignCommand, itemName } from '../../../electron/contract/alignment.ts';
import { useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { measured } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { itemCommand, type Choice, type Step } from './rows.ts';
import type { Align } from './use-align.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';

/** Lists, in order, the steps that bring one member in line with another. The user can skip individual steps. */
export function StepList({
  choice,
  steps,
  align,
  isAll,
}: {
  readonly choice: Choice;
  readonly steps: readonly Step[];
  readonly align: Align;
  /** False if the members differ in more than these steps. */
  readonly isAll: boolean;
}): ReactElement {
  const { member, like } = choice;
  const kept = steps.filter(({ item }) => !align.leftOut.has(itemName(item)));
  const only = isAll && kept.length === steps.length ? [] : kept.map(({ item }) => itemName(item));
  const isLab = useIsLab();
  const target = useHost((host) => host.members.find(({ name }) => name === member));
  const command = isLab
    ? alignCommand(member, like, only)
    : kept.map(({ item }) => itemCommand(target, item)).join('\n');
  return (
    <section aria-label={`Steps for ${member}`} className="px-5 py-3.5">
      <h2 className="mb-2.5 font-semibold">
        Steps to sync {member} <span className="ml-1 text-xs font-normal text-ink-3">with {like}</span>
      </h2>
      <ol className="rounded-md bg-raised shadow-line">
        <VisibleRows as="li" rows={steps} keyOf={({ item }) => itemName(item)} rowPx={59}>
          {({ item, title, note }, place, index) => {
            const name = itemName(item);
            const result = align.results.get(name);
            return (
              <li
                {...place}
                {...positionIn(steps, index)}
                className={classes(
                  'flex items-start gap-2.5 border-b border-line-1 px-3.5 py-2.5 last:border-b-0',
                  result?.state === 'failed' && 'bg-dead-soft',
                )}
              >
                <input
                  type="checkbox"
                  aria-label={title}
                  checked={!align.leftOut.has(name)}
                  disabled={align.isRunning}
                  onChange={() => align.toggle(name)}
                  className="mt-0.5 size-4 shrink-0 accent-(--kl-solid)"
                />
                <span className="min-w-0 flex-1">
                  <span className="block font-[550] break-words">
                    <Named text={title} />
                  </span>
                  <span className="block text-xs break-words text-ink-2">{result?.error ?? note}</span>
                </span>
                <span role="status" className="num shrink-0 text-xs leading-5 text-ink-3">
                  {result?.state === 'running'
                    ? 'running'
                    : result?.state === 'done'
                      ? `done in ${measured(result.ms)}`
                      : result?.state}
                </span>
              </li>
            );
          }}
        </VisibleRows>
      </ol>
      <OfferCommand line={command} />
    </section>
  );
}
