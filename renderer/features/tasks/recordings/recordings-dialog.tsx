/** All members' recordings: to make one, to replay one in a rule's view or on its member, and to delete them. */
import { CircleDot, Database, Film, Send } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { kapacitorCommand } from '../../../../electron/contract/kapacitor-command.ts';
import { commandLine } from '../../../../electron/contract/shell-word.ts';
import { createReplay } from '../../../../member/api/routes/recordings.ts';
import { isCancelled, useMemberApi } from '../../../shared/api/member-api.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useCanChange, useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { hourMinute } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../../ui/panels.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useDataChoice } from '../view/data-choice.ts';
import { cutNotice, mostPoints } from '../view/try-data.ts';
import { DeleteDialog, type Deletion } from './delete-old.tsx';
import { DeleteRecording } from './delete-recording.tsx';
import { RecordDialog, type RecordKind } from './record-dialog.tsx';
import { titleOf, useRecorded, useRecordedFacts, type Recorded } from './recorded.ts';
import { RecordingList, StopButton } from './recording-list.tsx';
import { useLastMinutesAsRecording } from './use-last-minutes.ts';

const keyOf = ({ member, id }: Pick<Recorded, 'member' | 'id'>): string => `${member} ${id}`;

interface RecordingsDialogProps {
  /** The saved task, which a member can replay. */
  readonly task: ListedTask | undefined;
  readonly onClose: () => void;
}

export function RecordingsDialog({ task, onClose }: RecordingsDialogProps): ReactElement {
  const { recordings, error } = useRecorded();
  const isLab = useIsLab();
  const canChange = useCanChange();
  const replayed = useDataChoice(({ recording }) => recording);
  const [chosenKey, setChosenKey] = useState<string | null>(replayed && keyOf(replayed));
  const shown = recordings?.find((recorded) => keyOf(recorded) === chosenKey) ?? recordings?.[0];
  const show = (member: string, id: string): void => setChosenKey(keyOf({ member, id }));
  const recordLastMinutes = useLastMinutesAsRecording(show);

  // Each is null unless its dialog is open: the one that records this kind of data, or the one that deletes.
  const [recordKind, setRecordKind] = useState<RecordKind | null>(null);
  const [deleting, setDeleting] = useState<Deletion | null>(null);

  const replayShown = (): void => {
    if (shown !== undefined)
      useDataChoice.setState({ kind: 'recording', recording: { member: shown.member, id: shown.id } });
    onClose();
  };

  // Each of the other dialogs takes this one's place.
  if (deleting !== null) return <DeleteDialog {...deleting} onClose={() => setDeleting(null)} />;
  if (recordKind !== null)
    return (
      <RecordDialog kind={recordKind} onKind={setRecordKind} onClose={() => setRecordKind(null)} onRecord={show} />
    );

  const recordButtons = canChange && (
    <>
      <Button needs="change" icon={CircleDot} onClick={() => setRecordKind('stream')}>
        Record the stream
      </Button>
      <Button needs="change" icon={Database} onClick={() => setRecordKind('query')}>
        Record a query
      </Button>
    </>
  );

  const isEmpty = recordings?.length === 0;
  const foot = {
    lead: <span className="flex flex-wrap gap-2">{recordButtons}</span>,
    cancelName: 'Close',
    confirm: { children: 'Use this recording', isOff: shown?.status !== 'finished', onClick: replayShown },
  };

  return (
    <Dialog label="Recordings" isOpen onClose={onClose} width={680} {...(!isEmpty && foot)}>
      <div className="h-[320px] min-h-0 border-t border-line-1">
        {recordings !== null && shown !== undefined && (
          <div className="flex h-full">
            <RecordingList
              recordings={recordings}
              chosen={shown}
              onChoose={(recorded) => setChosenKey(keyOf(recorded))}
              onAskToDelete={setDeleting}
            />
            <RecordingDetails key={keyOf(shown)} recorded={shown} task={task} onAskToDelete={setDeleting} />
          </div>
        )}
        {isEmpty && (
          <EmptyPanel
            icon={Film}
            title="No recordings yet"
            action={
              <span className="flex flex-wrap justify-center gap-2">
                {isLab && canChange && (
                  <Button look="primary" onClick={recordLastMinutes}>
                    Use the last 5 minutes
                  </Button>
                )}
                {recordButtons}
              </span>
            }
          >
            Record a minute of data, then test your script against it as often as you like.
          </EmptyPanel>
        )}
        {recordings === null && error === null && <LoadingPanel what="Reading recordings from each member" />}
        {recordings === null && error !== null && (
          <ErrorPanel
            title="The recordings could not be read."
            original={error}
            next="Start a member, or check its log."
            onRetry={readAgain}
          />
        )}
      </div>
    </Dialog>
  );
}

function RecordingDetails({
  recorded,
  task,
  onAskToDelete,
}: {
  readonly recorded: Recorded;
  readonly task: ListedTask | undefined;
  readonly onAskToDelete: (deletion: Deletion) => void;
}): ReactElement {
  const { member, id, type, status, error } = recorded;
  const facts = useRecordedFacts(recorded);
  const isLab = useIsLab();
  const canChange = useCanChange();
  const canReplay = task?.type === type && status === 'finished';

  return (
    <section
      aria-label={titleOf(id)}
      className="flex min-w-0 flex-1 flex-col items-start gap-2.5 overflow-y-auto px-5 py-3"
    >
      <div className="flex w-full items-center gap-2">
        <h3 className="truncate text-md font-semibold">{titleOf(id)}</h3>
        {canChange && <DeleteRecording recorded={recorded} onAsk={onAskToDelete} />}
      </div>
      <p className="wrap-anywhere text-ink-2">
        {status === 'running'
          ? `Recording on ${member}. You can use it once it has finished.`
          : `Recorded on ${member} at ${hourMinute(recorded.at)}.`}
        {facts !== null && facts.places.length > 0 && ` Its points are in ${facts.places.join(', ')}.`}
      </p>
      {status === 'running' && type === 'stream' && canChange && <StopButton recorded={recorded} />}
      {status === 'failed' && (
        <ErrorPanel
          title="Nothing was recorded."
          original={error}
          next="Delete this recording, fix the problem and try again."
        />
      )}
      {facts !== null && facts.points > mostPoints && <p className="text-suspect">{cutNotice}</p>}
      {task !== undefined && task.type !== type && (
        <p className="text-ink-2">
          It was made for a {type} task, and this is a {task.type} task.
        </p>
      )}
      {canReplay && canChange && <ReplayOnMember recorded={recorded} task={task.id} />}
      {canReplay && isLab && <OfferCommand line={commandLine('kapacitor-lab', 'replay', id, '--task', task.id)} />}
    </section>
  );
}

/** Unlike the view's replay, one on a member appears in `kapacitor list replays` and sends real alerts. */
function ReplayOnMember({
  recorded: { member, id },
  task,
}: {
  readonly recorded: Recorded;
  readonly task: string;
}): ReactElement {
  const api = useMemberApi();
  const target = useHost((host) => host.members.find(({ name }) => name === member));

  const [clock, setClock] = useState<'fast' | 'real'>('fast');

  const replay = async (): Promise<void> => {
    const flags = clock === 'real' ? ['-real-clock'] : [];
    const command = kapacitorCommand(target, 'replay', '-recording', id, '-task', task, '-rec-time', ...flags);
    const begun = await api.change(member, {
      ...createReplay({ recording: id, task, 'recording-time': true, clock }),
      command,
    });

    if (begun.ok)
      showNote({ title: `${member} is replaying ${titleOf(id)} and sending any alerts it raises.`, icon: Send });
    else if (!isCancelled(begun))
      showNote({ title: 'Could not start the replay.', original: begun.error.message, tone: 'bad' });
  };

  return (
    <div className="flex flex-wrap gap-2">
      <Button needs="change" icon={Send} onClick={replay}>
        Replay and send alerts
      </Button>
      <Segmented
        label="Speed"
        value={clock}
        onChange={setClock}
        segments={[
          { value: 'fast', label: 'At once' },
          { value: 'real', label: 'Real time' },
        ]}
      />
    </div>
  );
}
