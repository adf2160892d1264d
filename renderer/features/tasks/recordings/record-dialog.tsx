/** The form that starts a recording of a task's stream, or of a query. */
import { useState, type ReactElement } from 'react';
import { createRecording } from '../../../../member/api/routes/recordings.ts';
import { useCatalog } from '../../../shared/api/catalog.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { wallNow } from '../../../ui/clock.ts';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { SelectField, TextField } from '../../../ui/fields.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { QueryField } from './query-field.tsx';
import { idFor } from './recorded.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';

export type RecordKind = 'stream' | 'query';

interface RecordDialogProps {
  readonly kind: RecordKind;
  readonly onKind: (kind: RecordKind) => void;
  readonly onClose: () => void;
  /** Called once recording has started. */
  readonly onRecord: (member: string, id: string) => void;
}

const lengthSeconds = { '1m': 60, '5m': 300, '15m': 900, '1h': 3_600 } as const;
type Length = keyof typeof lengthSeconds;
const lengthNames: Readonly<Record<Length, string>> = { '1m': '1 min', '5m': '5 min', '15m': '15 min', '1h': '1 h' };

const whatHappens: Readonly<Record<RecordKind, string>> = {
  stream: 'The member stores the points that reach a task, so every replay sees the same points.',
  query: 'The member queries InfluxDB once and stores the result, so every replay sees the same points.',
};

/** What the dialog shows and does. `member` and `task` are the ones in effect, and are empty if there is none. */
interface RecordForm {
  readonly members: readonly string[];
  readonly member: string;
  /** The member's stream tasks. */
  readonly taskOptions: readonly { readonly value: string; readonly name: string }[];
  readonly task: string;
  readonly command: string;
  /** What the user must do before recording can start. Null if nothing is missing. */
  readonly missing: string | null;
  readonly error: string | null;
  readonly record: () => Promise<void>;
}

/** What the user has entered. `member` and `task` are empty until they are chosen. */
interface Entered {
  readonly member: string;
  readonly name: string;
  readonly task: string;
  readonly length: Length;
  readonly query: string;
  /** The type of task that a recorded query is for. */
  readonly type: 'stream' | 'batch';
}

const blank: Entered = { member: '', name: '', task: '', length: '1m', query: '', type: 'stream' };

function missingIn(kind: RecordKind, { member, name, task, query }: Entered): string | null {
  if (member === '') return 'To record, start a member.';
  if (kind === 'stream' && task === '') return 'To record, choose a member with a stream task.';

  const empty: string[] = [];
  if (name.trim() === '') empty.push('a name');
  if (kind === 'query' && query.trim() === '') empty.push('a query');

  return empty.length === 0 ? null : `To record, enter ${listed(empty)}.`;
}

function useRecordForm({ kind, onClose, onRecord }: RecordDialogProps, entered: Entered): RecordForm {
  const api = useMemberApi();

  // Until the user chooses, the first member and its first stream task count. Each is empty if there is none.
  const members = useAnswering();
  const member = members.find((name) => name === entered.member) ?? members[0] ?? '';
  const target = useHost((host) => host.members.find(({ name }) => name === member));
  const catalog = useCatalog(member === '' ? null : member);
  const tasks = (catalog?.tasks ?? []).filter(({ type }) => type === 'stream');
  const taskOptions = tasks.map((stream) => ({ value: stream.id, name: factsOf(stream).name }));
  const task = (tasks.find(({ id }) => id === entered.task) ?? tasks[0])?.id ?? '';
  const [error, setError] = useState<string | null>(null);

  const { name, length, query, type } = entered;
  const id = idFor(name);
  const words =
    kind === 'stream'
      ? ['stream', '-task', task, '-duration', length]
      : ['query', '-type', type, '-query', query.replaceAll(/\s+/g, ' ').trim()];
  const command = kapacitorCommand(target, 'record', ...words, ...(id === '' ? [] : ['-recording-id', id]));

  return {
    members,
    member,
    taskOptions,
    task,
    command,
    error,
    missing: missingIn(kind, { ...entered, member, task }),
    record: async () => {
      const stop = new Date(wallNow() + lengthSeconds[length] * 1_000).toISOString();
      const json = kind === 'stream' ? { id, task, stop } : { id, query, type };
      const answer = await api.change(member, { ...createRecording(kind, json), command });
      if (!answer.ok) return setError(answer.error.message);

      onRecord(member, id);
      onClose();
    },
  };
}

export function RecordDialog(props: RecordDialogProps): ReactElement {
  const { kind, onKind, onClose } = props;
  const [entered, setEntered] = useState(blank);
  const { members, member, taskOptions, task, command, missing, error, record } = useRecordForm(props, entered);
  const set = (part: Partial<Entered>): void => setEntered({ ...entered, ...part });

  return (
    <Dialog
      label="Record data"
      isOpen
      onClose={onClose}
      width={560}
      foot={
        <>
          <span id="record-note" className="text-xs text-ink-2">
            {missing ?? 'Recordings are stored on the member that made them.'}
          </span>
          <Button look="ghost" className="ml-auto" onClick={onClose}>
            Cancel
          </Button>
          <Button look="primary" isOff={missing !== null} aria-describedby="record-note" onClick={record}>
            Record
          </Button>
        </>
      }
    >
      <div className="grid gap-3.5 overflow-y-auto px-[22px] pb-4">
        <div className="flex items-start gap-3">
          <p className="min-w-0 flex-1 text-ink-2">{whatHappens[kind]}</p>
          <Segmented
            label="What to record"
            value={kind}
            segments={[
              { value: 'stream', label: 'Stream' },
              { value: 'query', label: 'Query' },
            ]}
            onChange={onKind}
          />
        </div>
        <TextField
          label="Name"
          value={entered.name}
          hint="For example: alert for web-03"
          onChange={(name) => set({ name })}
        />
        {kind === 'stream' ? (
          <div className="grid grid-cols-2 gap-3">
            <SelectField
              label="Task to record"
              value={task}
              options={taskOptions}
              hint={taskOptions.length === 0 ? 'This member has no stream tasks.' : undefined}
              onChange={(wanted) => set({ task: wanted })}
            />
            <SelectField
              label="For"
              value={entered.length}
              options={(Object.keys(lengthSeconds) as Length[]).map((value) => ({ value, name: lengthNames[value] }))}
              onChange={(length) => set({ length })}
            />
          </div>
        ) : (
          <QueryField value={entered.query} onChange={(query) => set({ query })} />
        )}
        <div className="grid grid-cols-2 gap-3">
          <SelectField
            label="Stored on"
            value={member}
            options={members.map((value) => ({ value, name: value }))}
            onChange={(name) => set({ member: name })}
          />
          {kind === 'query' && (
            <SelectField
              label="Task type"
              value={entered.type}
              options={[
                { value: 'stream', name: 'stream' },
                { value: 'batch', name: 'batch' },
              ]}
              onChange={(type) => set({ type })}
            />
          )}
        </div>
        {error !== null && (
          <span role="alert" className="mono text-xs break-words text-dead">
            {error}
          </span>
        )}
        <CopyCommand line={command} />
      </div>
    </Dialog>
  );
}
