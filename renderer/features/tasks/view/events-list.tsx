/** The events that a replay has raised, and where they would go. */
import { FlaskConical } from 'lucide-react';
import { useState, type ComponentProps, type ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rule-view.ts';
import { err, ok } from '../../../../member/base/result.ts';
import { defaultPlace } from '../../../../member/pipeline/task-types.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import { placesOf } from '../../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';
import { Time } from '../../../shared/text/time.tsx';
import { SaveTestDialog } from '../../../shared/try/save-test-dialog.tsx';
import { figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { rowLook } from './groups-table.tsx';
import { cutNotice } from './try-data.ts';
import type { GroupChoice, ViewPaneState } from './use-view-pane.ts';
import { useAccess } from '../../../shared/rule-view/use-access.ts';

export function EventsList({ view: { events, eventCount } }: { readonly view: RuleView }): ReactElement {
  if (events.length === 0)
    return <p className="border-t border-line-1 px-6 py-3 text-ink-2">The replay raises no event.</p>;

  return (
    <>
      <ul aria-label="Events that would fire">
        {events.map(({ atMs, level, id, name, message, goesTo }, index) => (
          <li key={index} title={`${id} goes to ${goesTo}`} className={classes(rowLook, 'py-1 select-text')}>
            <SeverityGlyph of={level} size={14} />
            <span className="sr-only">{level} </span>
            <Time at={atMs} className="num shrink-0 text-xs text-ink-2" />{' '}
            <b className="max-w-[30%] truncate font-[550]">{name}</b>{' '}
            <span className="line-clamp-2 min-w-0 flex-1 text-ink-2 wrap-anywhere">{message}</span>{' '}
            <span className="max-w-[25%] truncate text-xs text-ink-3">{goesTo}</span>
          </li>
        ))}
      </ul>
      {eventCount > events.length && (
        <p className="px-6 py-2 text-xs text-ink-3">
          {figure(eventCount - events.length)} earlier ones are not listed.
        </p>
      )}
    </>
  );
}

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
    if (sample !== null) {
      const [usual = defaultPlace] = placesOf({ script: draft.script, dbrps: draft.dbrps, vars: null });
      const writes = sample.writes.map(({ place = usual, points }) => ({ ...place, lines: points }));
      return ok({ writes, queries: [...(sample.recorded ?? [])], notice: sample.isCut === true ? cutNotice : '' });
    }
    if (typeof access === 'string') return err('the lab has no data');

    const { fromMs, toMs, canIsolate } = seen.sight;
    const range = { fromMs: Math.floor(fromMs), toMs: Math.ceil(toMs), tags: canIsolate ? tags : {} };
    const read = await bridge.request('backtest.sample', { ...access, ...range, draft, deployed: null });
    return read.ok ? read : err(read.error.message);
  };

  return (
    <>
      <Button look="ghost" icon={FlaskConical} className="ml-auto" onClick={() => setOpen(true)}>
        Save as test
      </Button>
      {isOpen && (
        <SaveTestDialog
          suggestedName={
            choice.kind === 'recording'
              ? (choice.recording?.id ?? '')
              : [draft.task, ...Object.values(sample === null ? tags : {})].join('_')
          }
          test={{ ...draft, dbrps: hasOwnDbrps(draft.script) ? [] : draft.dbrps }}
          readData={readData}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
