/** The items that are equal, and what could not be compared. */
import { Equal } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { inList } from '../../../electron/contract/verdict/problem.ts';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { counted } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { FoldButton } from '../../ui/fold.tsx';
import { Icon } from '../../ui/icon.tsx';
import { VisibleRows } from '../../ui/visible-rows.tsx';
import type { Row } from './rows.ts';
import type { Findings } from './use-findings.ts';

interface WhatWasComparedProps {
  readonly comparison: Comparison;
  readonly equal: readonly Row[];
  readonly findings: Findings;
  readonly startsOpen: boolean;
}

export function WhatWasCompared({ comparison, equal, findings, startsOpen }: WhatWasComparedProps): ReactElement {
  const [isOpen, setOpen] = useState(startsOpen);
  const isLab = useIsLab();

  return (
    <div className={classes('flex min-h-0 flex-col', !startsOpen && 'max-h-3/5 shrink-0 border-t border-line-1')}>
      <FoldButton isOpen={isOpen} onChange={setOpen} className="h-10 px-5">
        What was compared{' '}
        {findings.gaps.length > 0 && (
          <span className="ml-auto text-xs text-suspect">{counted(findings.gaps.length, 'gap')}</span>
        )}
      </FoldButton>
      {isOpen && (
        <div
          role="group"
          aria-label="What was compared"
          tabIndex={0}
          className="min-h-0 overflow-y-auto px-5 pb-3 text-xs break-words text-ink-2 -outline-offset-2"
        >
          {findings.gaps.map((text) => (
            <p key={text} className="mb-1.5 text-suspect">
              {text}
            </p>
          ))}
          {findings.remarks.map((text) => (
            <p key={text} className="mb-1.5">
              <Named text={text} />
            </p>
          ))}
          <p className="mb-1.5">
            {counted(comparison.equalOptions, 'option')} match. Each member has its own addresses and folders.
            {!isLab && ' The secrets of services that no handler uses are left out.'}
          </p>
          <ul>
            <VisibleRows as="li" rows={equal} keyOf={({ key }) => key} rowPx={24}>
              {({ item, versions, cells }, place) => (
                <li {...place} className="flex h-6 items-center gap-2">
                  <Icon of={Equal} size={13} className="text-ink-3" />
                  <span className="truncate text-ink-1">
                    <Named text={item.id} />
                  </span>{' '}
                  <span className="ml-auto shrink-0 text-ink-3">
                    {Object.values(cells).includes('not placed here')
                      ? `only on ${inList(versions[0]?.members ?? [])}`
                      : item.kind}
                  </span>
                </li>
              )}
            </VisibleRows>
          </ul>
        </div>
      )}
    </div>
  );
}
