import type { ReactElement } from 'react';
import { useReceivers } from '../../shared/api/use-receivers.ts';
import { counted } from '../../state/selectors/words.ts';

/** Shown while alerts are allowed to leave this computer. Counts the handlers that send elsewhere, also those in scripts. */
export function OutsideTargets(): ReactElement {
  const places = useReceivers()?.places;
  if (places === undefined) return <span>alerts go to their real targets</span>;
  const count = places['outside'] ?? 0;
  return (
    <span className={count > 0 ? 'text-suspect' : undefined}>{counted(count, 'target')} outside this computer</span>
  );
}
