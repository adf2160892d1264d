/**
 * Shows the results of the pre-rollout checks: a summary of all changes, and each change's problems and evidence.
 */
import { Check, Download, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import type { RolloutChange } from '../../../electron/contract/connections.ts';
import { awayText } from '../../../electron/contract/member-names.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { download } from '../../shared/files/download.ts';
import { EvidenceLine } from '../../shared/tasks/edit-evidence.tsx';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { checkSummary } from './check-summary.ts';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';

export function Checks({ of: changes }: { readonly of: readonly RolloutChange[] }): ReactElement {
  const away = useHost(awayText);
  const lines = checkSummary(changes, away);
  return (
    <section>
      <h2 className="mb-2 text-ink-3">Checks</h2>
      <ul aria-label="Checks" tabIndex={0} className="-my-1 max-h-80 overflow-y-auto">
        <VisibleRows as="li" rows={lines} keyOf={({ text }) => text} rowPx={48}>
          {({ isGood, text }, place, index) => (
            <li {...place} {...positionIn(lines, index)} className="flex gap-2 py-1">
              <Icon
                of={isGood ? Check : TriangleAlert}
                className={isGood ? 'shrink-0 text-alive' : 'shrink-0 text-suspect'}
              />
              <span className="min-w-0 break-words">{text}</span>
            </li>
          )}
        </VisibleRows>
      </ul>
    </section>
  );
}

/** The evidence that a change works. Its problems are shown above its diff. */
export function PassedChecks({ of: { checks } }: { readonly of: RolloutChange }): ReactElement {
  const passed = checks.filter(({ result }) => result === 'good');
  return (
    <div role="group" aria-label="What it does" className="grid gap-2 text-ink-2 empty:hidden">
      {passed.map((check) => (
        <EvidenceLine key={check.text} of={check} />
      ))}
    </div>
  );
}

export function Problems({ of: { checks, loadFile } }: { readonly of: RolloutChange }): ReactElement | null {
  const open = checks.filter(({ result }) => result !== 'good');
  if (open.length === 0) return null;
  return (
    <ul aria-label="Problems" className="grid gap-1.5 rounded-md bg-suspect-soft px-3.5 py-2.5">
      {open.map(({ of, text }) => (
        <li key={text} className="flex gap-2">
          <Icon of={TriangleAlert} className="mt-0.5 shrink-0 text-suspect" />
          <span className="min-w-0 break-words">{text}</span>
          {of === 'load' && loadFile !== null && (
            <Button icon={Download} className="ml-auto" onClick={() => download(loadFile.name, loadFile.text)}>
              Save as file
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
