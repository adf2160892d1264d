/** The form that creates, changes or ends a silence. */
import { BellOff, X } from 'lucide-react';
import { useDeferredValue, useId, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { createSilence, endSilence } from '../../../../member/api/routes/alerts.ts';
import type { SilenceView } from '../../../../member/api/silences.ts';
import { LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { commandWords } from '../../../../electron/contract/silence-command.ts';
import { isCancelled, useMemberApi, type ApiChange } from '../../../shared/api/member-api.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { hasMod, keyText } from '../../../shared/app/keys.ts';
import { useAddress, useCanChange } from '../../../shared/app/lab-context.tsx';
import { useResolvedTask } from '../../../shared/tasks/rule-names.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { counted, dayAndTime } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Kbd } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { TextField } from '../../../ui/fields.tsx';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useAuthor } from './silence-draft.ts';
import { MatchChips, matching } from './silence-list.tsx';
import { endOf, formOf, matchOf, requestOf, type FormErrors, type SilenceForm } from './silence-request.ts';
import { makerOf, statusText, timesText } from './silence-words.ts';
import { OnceFields, WeeklyFields } from './when-fields.tsx';

interface PaneProps {
  readonly silence: Partial<SilenceView>;
  readonly alerts: readonly Firing[];
  /** The member that gets the request, and tells the others. */
  readonly member: string;
  readonly onClose: () => void;
}

const isSaved = (silence: Partial<SilenceView>): silence is SilenceView => silence.id !== undefined;

export function SilencePane(props: PaneProps): ReactElement {
  const { silence, onClose } = props;
  const { isNarrow } = useFrame();
  const canChange = useCanChange();
  const title = isSaved(silence) ? `Silence by ${makerOf(silence)}` : 'New silence';
  return (
    <aside
      data-region="inspector"
      aria-label={title}
      onKeyDown={({ key }) => key === 'Escape' && onClose()}
      className={classes(
        'flex min-h-0 min-w-0 flex-col bg-raised',
        isNarrow ? 'flex-1' : 'w-[470px] max-w-1/2 shrink-0 border-l border-line-1',
      )}
    >
      <div className="flex h-11 shrink-0 items-center gap-2.5 border-b border-line-1 pr-3 pl-4">
        <h2 className="truncate text-md font-semibold">{title}</h2>
        <span className="truncate text-xs text-ink-3">
          {isSaved(silence) ? statusText(silence, wallNow()) : 'on all members'}
        </span>
        <Button look="ghost" bare icon={X} aria-label="Close the form" className="ml-auto" onClick={onClose} />
      </div>
      {canChange && <Form {...props} />}
      {!canChange && isSaved(silence) && (
        <div className="grid gap-2 p-4">
          <p>{silence.reason}</p>
          <p>
            <MatchChips match={silence.match} />
          </p>
          <p className="text-xs text-ink-2">{timesText(silence, wallNow())}</p>
        </div>
      )}
    </aside>
  );
}

interface SavedNote {
  readonly title: string;
  readonly durationMs?: number;
}

function savedNote(answer: { readonly warnings: readonly string[] } | null): SavedNote {
  const warnings = answer?.warnings ?? [];
  if (warnings.length === 0) return { title: 'The silence is saved.' };
  return { title: `The silence is saved, but ${warnings.join(', and ')}.`, durationMs: 15_000 };
}

function Form({ silence, alerts, member, onClose }: PaneProps): ReactElement {
  const [api, author, address] = [useMemberApi(), useAuthor(), useAddress(member)];
  const [form, setForm] = useState(() => formOf(silence, Intl.DateTimeFormat().resolvedOptions().timeZone));
  const [wasTried, setTried] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const set = (part: Partial<SilenceForm>): void => setForm({ ...form, ...part });
  const replaces = silence.status === 'ended' ? undefined : silence.id;
  // The member refuses an ambiguous name, and lists its candidates.
  const task = useResolvedTask(form.task.trim());
  const taskId = task.ok ? task.value : form.task;
  const resolved = useMemo(() => ({ ...form, task: taskId }), [form, taskId]);
  const request = requestOf(resolved, author);
  const json = request.ok ? { ...request.value, replaces } : null;
  const command = json && kapacitorCommand(address, ...commandWords(json));
  const errors = wasTried && !request.ok ? request.error : {};
  const send = async <T,>(change: ApiChange<T>, noteFor: (answer: T | null) => SavedNote): Promise<void> => {
    const answer = await api.change(member, change);
    if (!answer.ok) return setRefusal(isCancelled(answer) ? null : answer.error.message);
    showNote({ icon: BellOff, durationMs: 4_000, ...noteFor(answer.value) });
    onClose();
  };
  const save = async (): Promise<void> => {
    setTried(true);
    if (command !== null && json !== null) await send({ ...createSilence(json), command }, savedNote);
  };
  const end = (id: string): Promise<void> =>
    send(
      {
        ...endSilence(id, author),
        command: kapacitorCommand(address, 'silence', 'end', id),
      },
      () => ({ title: 'The silence has ended.' }),
    );
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key.toLowerCase() !== 's' || !hasMod(event) || event.repeat) return;
    event.preventDefault();
    void save();
  };
  const endMs = endOf(form, wallNow());
  const until =
    form.isWeekly || Number.isNaN(endMs) ? 'in that time' : `until ${dayAndTime(endMs, wallNow()).slice(0, -3)}`;
  const Fields = form.isWeekly ? WeeklyFields : OnceFields;
  return (
    <div className="flex min-h-0 flex-1 flex-col" onKeyDown={onKeyDown}>
      <div className="grid min-h-0 flex-1 auto-rows-max grid-cols-1 gap-3 overflow-y-auto p-4">
        <MatchFields form={form} errors={errors} alerts={alerts} onChange={set} isFirst={silence.match === undefined} />
        <Preview form={resolved} alerts={alerts} />
        <div className="mt-1 flex items-center justify-between">
          <h3 className="font-semibold">When</h3>
          <Segmented
            label="How often"
            value={form.isWeekly ? 'weekly' : 'once'}
            segments={[
              { value: 'once', label: 'Once' },
              { value: 'weekly', label: 'Every week' },
            ]}
            onChange={(choice) => set({ isWeekly: choice === 'weekly', start: '', length: '2h', end: '' })}
          />
        </div>
        <Fields form={form} errors={errors} onChange={set} />
        <TextField
          label="Reason"
          autoFocus={silence.match !== undefined}
          hint={`by ${author}`}
          error={errors.reason}
          value={form.reason}
          onChange={(reason) => set({ reason })}
        />
        <p className="flex gap-2.5 rounded-md bg-hover px-3 py-2.5 text-xs">
          <Icon of={BellOff} size={15} className="shrink-0" />
          <span>
            <b className="font-semibold">No handler sends these alerts {until}.</b> They stay in Firing, and an alert
            that was sent before still sends its recovery. Afterwards, handlers get any level that has changed.
          </span>
        </p>
        {command !== null && <CopyCommand line={command} />}
      </div>
      {refusal !== null && (
        <p role="alert" className="mono bg-dead-soft px-4 py-2 text-xs break-words">
          {refusal}
        </p>
      )}
      <div className="flex h-11 shrink-0 items-center gap-2 border-t border-line-1 px-4">
        {replaces !== undefined && (
          <Button needs="silence" look="danger" onClick={() => end(replaces)}>
            End now
          </Button>
        )}
        <Button look="ghost" className="ml-auto" onClick={onClose}>
          Cancel
        </Button>
        <Button needs="silence" look="primary" onClick={save}>
          {replaces !== undefined ? 'Save changes' : silence.id === undefined ? 'Save silence' : 'Silence again'}
          <Kbd isHint>{keyText('Ctrl S')}</Kbd>
        </Button>
      </div>
    </div>
  );
}

interface MatchFieldsProps {
  readonly form: SilenceForm;
  readonly errors: FormErrors;
  readonly alerts: readonly Firing[];
  readonly onChange: (part: Partial<SilenceForm>) => void;
  /** Whether the first field gets the focus. */
  readonly isFirst: boolean;
}

function MatchFields({ form, errors, alerts, onChange, isFirst }: MatchFieldsProps): ReactElement {
  const id = useId();
  const lists = useMemo(
    () =>
      (['topic', 'task'] as const).map((field) => (
        <datalist key={field} id={`${id}-${field}`}>
          {[...new Set(alerts.flatMap((alert) => alert[field] ?? []))].slice(0, 500).map((name) => (
            <option key={name} value={name} />
          ))}
        </datalist>
      )),
    [alerts, id],
  );
  return (
    <div className="grid grid-cols-2 gap-3">
      <p className="col-span-full">
        <b className="font-semibold">Which alerts</b>{' '}
        <span className="text-xs text-ink-3">
          An alert must match every field you fill in. * is any text. Repeat a tag to match either value.
        </span>
      </p>
      <TextField
        label="Topic"
        autoFocus={isFirst}
        placeholder="Any topic"
        list={`${id}-topic`}
        error={errors.match}
        value={form.topic}
        onChange={(topic) => onChange({ topic })}
      />
      <TextField
        label="Task"
        placeholder="Any task"
        list={`${id}-task`}
        value={form.task}
        onChange={(task) => onChange({ task })}
      />
      <TextField
        label="ID pattern"
        className="col-span-full"
        isMono
        placeholder="Any ID"
        value={form.id}
        onChange={(pattern) => onChange({ id: pattern })}
      />
      <TextField
        label="Tags"
        className="col-span-full"
        isMono
        placeholder="dc=fra1, role!=db"
        error={errors.tags}
        value={form.tags}
        onChange={(tags) => onChange({ tags })}
      />
      {lists}
    </div>
  );
}

function Preview({ form, alerts }: Pick<MatchFieldsProps, 'form' | 'alerts'>): ReactElement | null {
  const typed = useDeferredValue(form);
  const found = useMemo(() => {
    const match = matchOf(typed);
    return match.ok ? matching(alerts, match.value) : null;
  }, [alerts, typed]);
  if (found === null) return null;
  const isMost = found.length > 1 && found.length > alerts.length / 2;
  return (
    <div
      role="status"
      className={classes(
        'grid grid-cols-1 gap-1 rounded-md px-3 py-2.5 text-xs shadow-line-1',
        found.length === 0 || isMost ? 'bg-suspect-soft' : 'bg-sunken',
      )}
    >
      <p className="flex items-center justify-between gap-2 text-sm font-semibold">
        Matches {found.length === 0 ? 'no firing alert' : counted(found.length, 'firing alert')}
        {isMost && ', over half of all'}
        <LevelCounts of={found} />
      </p>
      {found.slice(0, 3).map(({ key, level, id, message }) => (
        <p key={key} className="flex items-center gap-2">
          <SeverityGlyph of={level} size={12} />
          <b className="max-w-1/2 shrink-0 truncate font-[550]">{id}</b>
          <span className="truncate text-ink-2">{message}</span>
        </p>
      ))}
      <p className="text-ink-2">New alerts that match are silenced too.</p>
    </div>
  );
}
