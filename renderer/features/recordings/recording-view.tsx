import { ChevronDown, FileCode2, Play, Send } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { createReplay } from '../../../member/api/routes/recordings.ts';
import { hasMod } from '../../shared/app/keys.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useCatalog } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost } from '../../shared/app/lab-context.tsx';
import { Sentence } from '../../shared/text/sentence.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { OutcomeLine } from '../../shared/try/outcome-line.tsx';
import { cutNotice, mostPoints } from '../../shared/try/try-data.ts';
import { trySentence, type TrySentence } from '../../shared/try/try-words.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { AlertTable } from './alert-table.tsx';
import { DeleteRecording } from './delete-recording.tsx';
import { titleOf, useRecordedFacts, type Recorded } from './recorded.ts';
import { ReplayChart } from './replay-chart.tsx';
import { outcomeSentence, singleSentence, type Compared } from './replay-words.ts';
import { usePlayhead, useReplay, type Playhead, type Replayed, type Run, type Speed } from './use-replay.ts';
import { VersionsPane } from './versions-pane.tsx';
import { ruleNameOf } from '../../../member/base/rule-name.ts';

export function RecordingView({ recorded }: { readonly recorded: Recorded }): ReactElement {
  const { isNarrow } = useFrame();
  const { member, id, type, status, error } = recorded;
  const tasks = useTasksFor(recorded);
  const lastTask = useSession((state) => state.task);
  const [wanted, setWanted] = useState<string | null>(null);
  const task = tasks?.find((one) => one.id === (wanted ?? lastTask)) ?? tasks?.[0] ?? null;
  const { text: script } = useDraft(task?.id ?? '', task?.script ?? '');
  const draft = task === null || script === task.script ? null : script;
  const replayed = useReplay(recorded, task, draft);
  const facts = useRecordedFacts(recorded);
  const playhead = usePlayhead(facts === null ? 0 : facts.to - facts.from);
  const [speed, setSpeed] = useState<Speed>('at once');
  const [chosen, setChosen] = useState<Compared | null>(null);
  const shown = { replayed, playedMs: playhead.playedMs, chosen, onChoose: setChosen };
  const canChange = useCanChange();
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const differences = replayed.rows.filter(({ change }) => change !== 'same');
    if (event.key === 'Enter' && hasMod(event)) playhead.play(speed);
    else if (event.target !== event.currentTarget) return;
    else if (event.key === ' ') playhead.toggle();
    else if (step !== undefined && differences.length > 0) {
      const at = differences.findIndex((row) => row === chosen);
      setChosen(differences[(at + step + differences.length) % differences.length] ?? null);
    } else return;
    event.preventDefault();
  };
  return (
    <>
      <section
        aria-label={titleOf(id)}
        // Keyboard controls: Space plays or pauses, the left and right arrows jump between differences, and the up and
        // down arrows scroll.
        tabIndex={0}
        onKeyDown={onKeyDown}
        className="flex min-w-0 flex-1 flex-col overflow-y-auto outline-none focus-visible:shadow-[inset_0_0_0_2px_var(--kl-focus)]"
      >
        <div className="flex h-11 shrink-0 items-center gap-2.5 border-b border-line-1 pr-3.5 pl-5">
          <h2
            title={titleOf(id)}
            className="max-w-[70%] shrink-0 overflow-hidden text-md font-semibold text-ellipsis whitespace-nowrap"
          >
            {titleOf(id)}
          </h2>
          {!isNarrow && facts !== null && facts.places.length > 0 && (
            <Chip tone="line" className="mono">
              {facts.places.join(', ')}
            </Chip>
          )}
          <span className="min-w-0 overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
            {!isNarrow && `recorded on ${member} at ${clock(recorded.at).slice(0, 5)}; `}replays send no alerts
          </span>
          {canChange && <DeleteRecording recorded={recorded} />}
        </div>
        {status === 'failed' ? (
          <ErrorPanel
            title="Nothing was recorded."
            original={error}
            next="Delete this recording, fix the problem and try again."
          />
        ) : status === 'running' ? (
          <LoadingPanel
            what={`Recording on ${member}`}
            note="You can replay the recording once it has finished."
            isTimed={false}
          />
        ) : tasks === null ? (
          <LoadingPanel what={`Reading tasks from ${member}`} />
        ) : tasks.length === 0 ? (
          <EmptyPanel icon={FileCode2} title={`${member} has no ${type} tasks`}>
            {type === 'batch'
              ? 'This recording contains the results of a query, which only batch tasks read.'
              : 'This recording contains a stream of points, which only stream tasks read.'}
          </EmptyPanel>
        ) : (
          <>
            <ReplayBar
              recorded={recorded}
              tasks={tasks}
              task={task}
              onTask={(name) => {
                setWanted(name);
                setChosen(null);
              }}
              speed={speed}
              onSpeed={setSpeed}
              playhead={playhead}
            />
            <Outcome replayed={replayed} task={task?.id ?? ''} />
            {facts !== null && (
              <>
                {facts.points > mostPoints && <p className="px-5 text-xs text-suspect">{cutNotice}</p>}
                <ReplayChart {...shown} range={facts} />
                <AlertTable {...shown} from={facts.from} />
              </>
            )}
          </>
        )}
      </section>
      {task !== null && status === 'finished' && (
        <VersionsPane recorded={recorded} task={task} draft={draft} rows={replayed.rows} />
      )}
    </>
  );
}

/** The tasks that this recording can be replayed through. Null until they have loaded. */
function useTasksFor({ member, type }: Recorded): readonly ListedTask[] | null {
  const value = useCatalog(member);
  return useMemo(() => value?.tasks.filter((task) => task.type === type) ?? null, [value, type]);
}

interface ReplayBarProps {
  readonly recorded: Recorded;
  readonly tasks: readonly ListedTask[];
  readonly task: ListedTask | null;
  readonly onTask: (id: string) => void;
  readonly speed: Speed;
  readonly onSpeed: (speed: Speed) => void;
  readonly playhead: Playhead;
}

function ReplayBar({ recorded, tasks, task, onTask, speed, onSpeed, playhead }: ReplayBarProps): ReactElement {
  const canChange = useCanChange();
  return (
    <div className="flex min-h-[52px] shrink-0 flex-wrap items-center gap-2 border-b border-line-1 py-2 pr-3.5 pl-5">
      <label className="flex items-center gap-2 text-xs text-ink-2">
        Replay into
        <select
          aria-label="Task"
          value={task?.id ?? ''}
          onChange={(event) => onTask(event.target.value)}
          className="h-7 max-w-[180px] rounded-sm bg-sunken px-[7px] text-sm text-ink-1 shadow-line-ctl [&>option]:bg-overlay"
        >
          {tasks.map(({ id, script }) => (
            <option key={id} value={id}>
              {ruleNameOf(id, script)}
            </option>
          ))}
        </select>
      </label>
      <Segmented
        label="Speed"
        value={speed}
        segments={[
          { value: 'at once', label: 'At once' },
          { value: '10x', label: '10×' },
          { value: 'real', label: 'Real time' },
        ]}
        onChange={onSpeed}
      />
      <span className="ml-auto flex gap-px">
        <Button look="primary" icon={Play} onClick={() => playhead.play(speed)}>
          Replay again
        </Button>
        {canChange && task !== null && <SendToo recorded={recorded} task={task.id} isReal={speed === 'real'} />}
      </span>
    </div>
  );
}

/**
 * Starts a replay on the member. Unlike a replay that runs inside the app, it appears in `kapacitor list replays` and
 * sends real alerts.
 */
function SendToo({
  recorded: { member, id },
  task,
  isReal,
}: {
  readonly recorded: Recorded;
  readonly task: string;
  readonly isReal: boolean;
}): ReactElement {
  const api = useMemberApi();
  const target = useHost((host) => host.members.find(({ name }) => name === member));
  const flags = isReal ? ['-real-clock'] : [];
  const command = kapacitorCommand(target, 'replay', '-recording', id, '-task', task, '-rec-time', ...flags);
  const run = async (): Promise<void> => {
    const json = { recording: id, task, 'recording-time': true, clock: isReal ? 'real' : 'fast' };
    const begun = await api.change(member, { ...createReplay(json), command });
    if (begun.ok)
      showNote({ title: `${member} is replaying ${titleOf(id)} and sending any alerts it raises.`, icon: Send });
    else showNote({ title: 'Could not start the replay.', original: begun.error.message, tone: 'bad' });
  };
  return (
    <ButtonMenu
      label="More replay options"
      width={300}
      groups={[[{ name: 'Replay and send alerts', icon: Send, command, run: () => void run() }]]}
      trigger={<Button look="primary" bare icon={ChevronDown} aria-label="More replay options" />}
    />
  );
}

function Outcome({ replayed, task }: { readonly replayed: Replayed; readonly task: string }): ReactElement {
  const { running, edited, rows, error, isBusy } = replayed;
  const refused = [running, edited].find((run) => run?.outcome?.kind === 'refused')?.outcome;
  if (error !== null)
    return <ErrorPanel title="The recording could not be read." original={error} onRetry={readAgain} />;
  if (refused?.kind === 'refused') return <ErrorPanel title="The script could not run." original={refused.message} />;
  if (running.shown === null) return <LoadingPanel what="Replaying" label="Outcome" />;
  const troubles =
    edited === null ? troubleOf(running, '') : [...troubleOf(running, 'Running'), ...troubleOf(edited, 'Edited')];
  const isSilent = edited === null ? running.alerts.length === 0 : rows.length === 0;
  const isReplaying = isBusy && rows.length === 0 && edited !== null;
  return (
    <div className="grid justify-items-start gap-1 px-5 pt-3 pb-1">
      {(isReplaying || !isSilent || troubles.length === 0) && (
        <p role="status" aria-label="Outcome" className="text-md tracking-[-.006em]">
          {isReplaying ? (
            'Replaying'
          ) : (
            <Sentence parts={edited === null ? singleSentence(running.alerts, task) : outcomeSentence(rows)} />
          )}
        </p>
      )}
      {troubles.map((sentence) => (
        <OutcomeLine key={sentence.strong} label="Problem" of={sentence} />
      ))}
    </div>
  );
}

/** The problem that a replay found, if any. For example, the alert might have no recipients. */
function troubleOf({ shown }: Run, version: string): readonly TrySentence[] {
  const sentence = shown === null ? null : trySentence(shown);
  if (sentence === null || sentence.tone === 'fine') return [];
  return [version === '' ? sentence : { ...sentence, strong: `${version}: ${sentence.strong}` }];
}
