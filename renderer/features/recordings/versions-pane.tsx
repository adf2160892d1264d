/** The replay inspector: how the two scripts differ, how that changed the alerts, and what to do next. */
import { FlaskConical, PanelRightClose } from 'lucide-react';
import { useState, type ComponentProps, type ReactElement } from 'react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import { getRecordedData } from '../../../member/api/routes/recordings.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useIsLab } from '../../shared/app/lab-context.tsx';
import { openTask } from '../../shared/app/session.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { useDefine } from '../../shared/tasks/use-define.tsx';
import { SaveTestDialog } from '../../shared/try/save-test-dialog.tsx';
import { err, ok } from '../../../member/base/result.ts';
import { cutNotice, mostPoints } from '../../shared/try/try-data.ts';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { TextDiffView } from '../../ui/text-diff.tsx';
import { type Recorded } from './recorded.ts';
import { countChanges, type Compared } from './replay-words.ts';

interface VersionsPaneProps {
  readonly recorded: Recorded;
  readonly task: ListedTask;
  readonly draft: string | null;
  readonly rows: readonly Compared[];
}

export function VersionsPane({ recorded, task, draft, rows }: VersionsPaneProps): ReactElement | null {
  const { isNarrow } = useFrame();
  const isOpen = useInspectorOpen();
  if (!isOpen) return null;
  const { gained, lost } = countChanges(rows);
  return (
    <aside
      data-region="inspector"
      aria-label="Inspector"
      className={classes(
        'flex w-[344px] shrink-0 flex-col overflow-y-auto border-l border-line-1 bg-canvas',
        isNarrow && 'absolute inset-y-0 right-0 z-20 shadow-menu',
      )}
    >
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-2.5 pl-4">
        <h2 className="font-[550]">{draft === null ? 'One version' : 'Two versions'}</h2>
        {draft !== null && (
          <span className="num text-xs">
            <span className="text-alive">+{gained}</span> <span className="text-dead">−{lost}</span>
          </span>
        )}
        <Button look="ghost" className="ml-auto" onClick={() => openTask(task.id)}>
          Open script
        </Button>
        <Button
          look="ghost"
          bare
          icon={PanelRightClose}
          aria-label="Close inspector"
          onClick={() => setInspector(false, isNarrow)}
        />
      </div>
      {draft === null ? (
        <p className="px-4 py-3 text-ink-2">
          Edit the script for <b className="font-[550] text-ink-1">{task.id}</b> to see how the alerts for this
          recording would change. Editing does not affect the running task.
        </p>
      ) : (
        <>
          <dl className="grid grid-cols-[72px_1fr] gap-y-1 px-4 py-3">
            <dt className="text-ink-3">Running</dt>
            <dd>on {recorded.member}</dd>
            <dt className="text-ink-3">Edited</dt>
            <dd>your draft, not defined yet</dd>
          </dl>
          <section aria-label="Changes to the script" className="border-y border-line-1 bg-sunken py-2">
            <TextDiffView before={task.script} after={draft} />
          </section>
          <Counts rows={rows} />
        </>
      )}
      <Next recorded={recorded} task={task} draft={draft} />
    </aside>
  );
}

function Counts({ rows }: { readonly rows: readonly Compared[] }): ReactElement {
  const { gained, lost, moved, same } = countChanges(rows);
  const [before, after] = [rows.length - gained, rows.length - lost];
  return (
    <section className="border-b border-line-1 px-4 py-3">
      <h3 className="mb-2 flex text-xs font-medium text-ink-3">
        Alerts for this recording
        <span className="num ml-auto text-ink-2">
          {before} before, {after} after
        </span>
      </h3>
      <dl className="grid grid-cols-4">
        {(
          [
            ['gained', gained, 'text-alive'],
            ['lost', lost, 'text-dead'],
            ['moved', moved, ''],
            ['the same', same, ''],
          ] as const
        ).map(([name, count, ink]) => (
          <div key={name} className="flex flex-col-reverse">
            <dt className="text-2xs text-ink-3">{name}</dt>
            <dd className={classes('num text-lg font-semibold', count > 0 && ink)}>{count}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

function Next({ recorded, task, draft }: Omit<VersionsPaneProps, 'rows'>): ReactElement {
  const [isLab, canChange] = [useIsLab(), useCanChange()];
  const members = useAnswering();
  const define = useDefine();
  const { onSaved } = useDraft(task.id, task.script);
  const api = useMemberApi();
  const [isSaving, setSaving] = useState(false);
  const readData: ComponentProps<typeof SaveTestDialog>['readData'] = async () => {
    const data = await api.read(recorded.member, getRecordedData(recorded.id, mostPoints));
    return data.ok
      ? ok({ ...data.value, notice: data.value.points > mostPoints ? cutNotice : '' })
      : err(data.error.message);
  };
  const script = draft ?? task.script;
  const order = {
    content: {
      id: task.id,
      script,
      templateId: '',
      vars: task.vars,
      dbrps: hasOwnDbrps(script) ? [] : task.dbrps,
    },
    status: task.status,
    onDefined: () => onSaved(script),
  };
  const compare = draft === null ? [] : ['--compare', `${task.id}.tick`];
  return (
    <section className="grid gap-3 px-4 py-3">
      <div className="flex flex-wrap gap-2">
        {draft !== null && canChange && (
          <Button needs="change" onClick={() => define.run(order, members)}>
            Save on {define.isSavedOnce(order.content) ? 'all members' : counted(members.length, 'member')}
          </Button>
        )}
        {isLab && (
          <Button look="ghost" icon={FlaskConical} onClick={() => setSaving(true)}>
            Save as test
          </Button>
        )}
      </div>
      {isLab && (
        <OfferCommand line={commandLine('kapacitor-lab', 'replay', recorded.id, '--task', task.id, ...compare)} />
      )}
      {define.dialog}
      {isSaving && (
        <SaveTestDialog
          suggestedName={recorded.id}
          test={{ task: task.id, script, dbrps: order.content.dbrps, vars: task.vars ?? {} }}
          readData={readData}
          onClose={() => setSaving(false)}
        />
      )}
    </section>
  );
}
