/** The button that turns what a rule's view shows into a script test. */
import { FlaskConical } from 'lucide-react';
import { useState, type ComponentProps, type ReactElement } from 'react';
import { err, ok } from '../../../../member/base/errors/result.ts';
import { defaultPlace } from '../../../../member/pipeline/task-types.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import { useAccess } from '../../../shared/rule-view/use-access.ts';
import { placesOf } from '../../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';
import { SaveTestDialog } from '../../../shared/try-script/save-test-dialog.tsx';
import { Button } from '../../../ui/button.tsx';
import { cutNotice } from './try-data.ts';
import type { GroupChoice, ViewPaneState } from './use-view-pane.ts';

/** Saves the data on screen, and the alerts that the draft raises for it. Of InfluxDB's points, it takes one group's. */
export function SaveAsTest({
  pane,
  tags,
}: {
  readonly pane: ViewPaneState;
  readonly tags: GroupChoice['tags'];
}): ReactElement | null {
  const { bridge } = useLab();
  const access = useAccess();
  const [isOpen, setOpen] = useState(false);

  const {
    sample,
    choice,
    seen,
    subject: { draft },
  } = pane;

  if (!useIsLab() || seen === null) return null;

  const readData: ComponentProps<typeof SaveTestDialog>['readData'] = async () => {
    // Pasted lines, a test or a recording are on the page already. Recent data is read from the host.
    if (sample !== null) {
      const [usual = defaultPlace] = placesOf({ script: draft.script, dbrps: draft.dbrps, vars: null });
      const writes = sample.writes.map(({ place = usual, points }) => ({ ...place, lines: points }));
      return ok({ writes, queries: [...(sample.recorded ?? [])], notice: sample.isCut === true ? cutNotice : '' });
    }

    // `access` says how to read the data. A string says why there is no way.
    if (typeof access === 'string') return err('the lab has no data');

    // `canIsolate` means that one group's points are enough to replay its alerts.
    const { fromMs, toMs, canIsolate } = seen.sight;
    const range = { fromMs: Math.floor(fromMs), toMs: Math.ceil(toMs), tags: canIsolate ? tags : {} };
    const read = await bridge.request('backtest.sample', { ...access, ...range, draft, deployed: null });
    return read.ok ? read : err(read.error.message);
  };

  const groupName = [draft.task, ...Object.values(sample === null ? tags : {})].join('_');

  return (
    <>
      <Button look="ghost" icon={FlaskConical} className="ml-auto" onClick={() => setOpen(true)}>
        Save as test
      </Button>
      {isOpen && (
        <SaveTestDialog
          suggestedName={choice.kind === 'recording' ? (choice.recording?.id ?? '') : groupName}
          test={{ ...draft, dbrps: hasOwnDbrps(draft.script) ? [] : draft.dbrps }}
          readData={readData}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
