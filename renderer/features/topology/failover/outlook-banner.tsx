import type { ReactElement } from 'react';
import { takeoverTexts } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { useShownOutlook } from './shown-outlook.ts';

/** Says that the map shows a supposition, and not what is happening. */
export function OutlookBanner({ topic }: { readonly topic: string | null }): ReactElement | null {
  const outlook = useShownOutlook();
  if (outlook === null) return null;
  const [takeover] = takeoverTexts(outlook.takeovers.filter((one) => one.topic === topic));
  return (
    <p className="pointer-events-none absolute top-3 left-3 max-w-56 rounded-md bg-raised px-3 py-2 text-xs text-ink-2 shadow-line">
      <b className="block font-semibold text-ink-1">Supposing {outlook.member} failed</b>
      <Named text={[takeover, outlook.losses[0]].join(' ')} /> Nothing has been changed.
    </p>
  );
}
