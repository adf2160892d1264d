import { Lock } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import { Chip } from '../../ui/chip.tsx';
import { Icon } from '../../ui/icon.tsx';

/** Chips that show whether a connection is marked as production or read-only. */
export function SafetyChips({ settings }: { readonly settings: ConnectionSettings }): ReactElement {
  return (
    <>
      {settings.isProduction && <Chip tone="line">production</Chip>}
      {settings.isReadOnly && (
        <Chip tone="line">
          <Icon of={Lock} size={11} />
          read-only
        </Chip>
      )}
    </>
  );
}
