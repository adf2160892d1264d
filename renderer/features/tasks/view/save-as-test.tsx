/** The buttons that turn what a rule's view shows, or what has made the rule fire, into a script test. */
import { FlaskConical } from 'lucide-react';
import { useState, type ComponentProps, type ReactElement } from 'react';
import { err, ok } from '../../../../member/base/errors/result.ts';
import { alertsIn } from '../../../../member/health/routes/outline.ts';
import { defaultPlace } from '../../../../member/pipeline/task-types.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import { useAccess } from '../../../shared/rule-view/use-access.ts';
import { versionOf } from '../../../shared/rule-view/use-view.ts';
import { placesOf } from '../../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { SaveTestDialog } from '../../../shared/try-script/save-test-dialog.tsx';
import { Button } from '../../../ui/button.tsx';
import { wallNow } from '../../../ui/clock.ts';
import { cutNotice } from './try-data.ts';
import type { GroupChoice, ViewPaneState } from './use-view-pane.ts';

type ReadData = ComponentProps<typeof SaveTestDialog>['readData'];
type Draft = ViewPaneState['subject']['draft'];

/** Saves the data on screen, and the alerts that the draft raises for it. Of InfluxDB's points, it takes one group's. */
export function SaveAsTest({
  pane,
  tags,
}: {
  readonly pane: ViewPaneState;
  readonly tags: GroupChoice['tags'];
}): ReactElement | null {
  const {
    sample,
    choice,
    seen,
    subject: { draft },
  } = pane;
  const readRange = useRangeReader(draft);
  if (!useIsLab() || seen === null) return null;

  const readData: ReadData = async () => {
    // Pasted lines, a test or a recording are on the page already. Recent data is read from the host.
    if (sample !== null) {
      const [usual = defaultPlace] = placesOf({ script: draft.script, dbrps: draft.dbrps, vars: null });
      const writes = sample.writes.map(({ place = usual, points }) => ({ ...place, lines: points }));
      return ok({ writes, queries: [...(sample.recorded ?? [])], notice: sample.isCut === true ? cutNotice : '' });
    }

    // `canIsolate` means that one group's points are enough to replay its alerts.
    const { fromMs, toMs, canIsolate } = seen.sight;
    return readRange(fromMs, toMs, canIsolate ? tags : {});
  };

  const groupName = [draft.task, ...Object.values(sample === null ? tags : {})].join('_');
  const name = choice.kind === 'recording' ? (choice.recording?.id ?? '') : groupName;
  return <SaveButton {...{ draft, name, readData }} />;
}

/** Enough for the values before an incident, beside the rule's own windows. */
const leadMs = 60_000;

/** Saves the data since *Make it fire* was pressed, and the alerts that the rule raises for it. */
export function SaveIncidentAsTest({
  task,
  sinceMs,
}: {
  readonly task: ListedTask;
  readonly sinceMs: number;
}): ReactElement {
  const draft = versionOf(task);
  const readRange = useRangeReader(draft);
  const windowMs = Math.max(0, ...alertsIn(factsOf(task).outline).map(({ periodMs }) => periodMs));

  return (
    <SaveButton
      draft={draft}
      name={`${task.id}_fires`}
      readData={() => readRange(sinceMs - windowMs - leadMs, wallNow(), {})}
    />
  );
}

/** Returns what reads the lab's points for this rule. */
function useRangeReader(draft: Draft) {
  const { bridge } = useLab();
  const access = useAccess();

  return async (fromMs: number, toMs: number, tags: GroupChoice['tags']): ReturnType<ReadData> => {
    // `access` says how to read the data. A string says why there is no way.
    if (typeof access === 'string') return err('the lab has no data');

    const range = { fromMs: Math.floor(fromMs), toMs: Math.ceil(toMs), tags };
    const read = await bridge.request('backtest.sample', { ...access, ...range, draft, deployed: null });
    return read.ok ? read : err(read.error.message);
  };
}

function SaveButton({
  draft,
  name,
  readData,
}: {
  readonly draft: Draft;
  readonly name: string;
  readonly readData: ReadData;
}): ReactElement {
  const [isOpen, setOpen] = useState(false);

  return (
    <>
      <Button look="ghost" icon={FlaskConical} className="ml-auto" onClick={() => setOpen(true)}>
        Save as test
      </Button>
      {isOpen && (
        <SaveTestDialog
          suggestedName={name}
          test={{ ...draft, dbrps: hasOwnDbrps(draft.script) ? [] : draft.dbrps }}
          readData={readData}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
