/** The banner on the map while it shows the answer to *What if it fails?*, and not what is happening. */
import type { ReactElement } from 'react';
import { takeoverTexts } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { useShownOutlook } from './shown-outlook.ts';

export function OutlookBanner({ topic }: { readonly topic: string | null }): ReactElement | null {
  const outlook = useShownOutlook();
  if (outlook === null) return null;

  const takeovers = outlook.takeovers.filter((takeover) => takeover.topic === topic);
  const [takeoverText] = takeoverTexts(takeovers);
  const [firstLoss] = outlook.losses;

  return (
    <p className="pointer-events-none absolute top-3 left-3 max-w-56 rounded-md bg-raised px-3 py-2 text-xs text-ink-2 shadow-line">
      <b className="block font-semibold text-ink-1">
        Supposing <Named text={outlook.member} /> failed
      </b>
      <Named text={[takeoverText, firstLoss].join(' ')} /> Nothing has been changed.
    </p>
  );
}
