/** The manual, in a dialog over any screen. Its pages are part of the app, so it needs no network. */
import { lazy, Suspense, type ReactElement } from 'react';
import { session, useSession } from '../../shared/app/session.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';

/** The pages and their parser load when the manual is first opened. */
const ManualReader = lazy(() => import('./manual-reader.tsx'));

const show = (manualPlace: string | null): void => session.setState({ manualPlace });

export function Manual(): ReactElement {
  const place = useSession((state) => state.manualPlace);
  return (
    <Dialog
      label="Manual"
      isOpen={place !== null}
      onClose={() => show(null)}
      width={1180}
      className="top-[4%]! h-[92%] max-h-none!"
    >
      <Suspense fallback={<LoadingPanel what="Loading the manual" />}>
        {place !== null && <ManualReader place={place} onOpen={show} />}
      </Suspense>
    </Dialog>
  );
}
