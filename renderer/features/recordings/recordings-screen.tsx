/** *Try* with a recording, at full size. It lists all members' recordings and compares two versions of a script on each. */
import { CircleDot, Database, Film, PanelRightOpen } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { commandLine, curl } from '../../../electron/contract/shell-word.ts';
import { createRecording } from '../../../member/api/routes/recordings.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { TryHeader } from '../../shared/try/try-choice.tsx';
import { useCanChange, useIsLab, useLab } from '../../shared/app/lab-context.tsx';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { apiUrl } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { RecordDialog, type RecordKind } from './record-dialog.tsx';
import { useRecorded, type Recorded } from './recorded.ts';
import { RecordingList } from './recording-list.tsx';
import { RecordingView } from './recording-view.tsx';

const keyOf = ({ member, id }: Pick<Recorded, 'member' | 'id'>): string => `${member} ${id}`;

export default function RecordingsScreen(): ReactElement {
  const { recordings, error } = useRecorded();
  const [isLab, canChange] = [useIsLab(), useCanChange()];
  const { isNarrow } = useFrame();
  const isInspectorOpen = useInspectorOpen();
  const [chosen, setChosen] = useState<string | null>(null);
  const [kind, setKind] = useState<RecordKind | null>(null);
  const shown = recordings?.find((one) => keyOf(one) === chosen) ?? recordings?.[0];
  const useLastMinutes = useLastMinutesAsRecording((member, id) => setChosen(keyOf({ member, id })));
  return (
    <>
      <TryHeader
        source="recording"
        actions={
          <>
            {canChange && (
              <>
                <Button
                  needs="change"
                  icon={Database}
                  bare={isNarrow}
                  aria-label="Record a query"
                  {...(isNarrow ? { title: 'Record a query' } : {})}
                  onClick={() => setKind('query')}
                >
                  {isNarrow ? null : 'Record a query'}
                </Button>
                <Button
                  needs="change"
                  icon={CircleDot}
                  className="[&_svg]:text-dead!"
                  onClick={() => setKind('stream')}
                >
                  Record the stream
                </Button>
              </>
            )}
            {!isInspectorOpen && shown !== undefined && (
              <Button
                bare
                icon={PanelRightOpen}
                aria-label="Open inspector"
                onClick={() => setInspector(true, isNarrow)}
              />
            )}
          </>
        }
      />
      {shown !== undefined && recordings !== null ? (
        <div data-region="canvas" className="relative flex min-h-0 flex-1 overflow-hidden">
          <RecordingList recordings={recordings} chosen={shown} onChoose={(one) => setChosen(keyOf(one))} />
          <RecordingView key={keyOf(shown)} recorded={shown} />
        </div>
      ) : recordings !== null ? (
        <EmptyPanel
          icon={Film}
          title="No recordings yet"
          action={
            canChange && (
              <span className="flex gap-2">
                <Button needs="change" onClick={() => setKind('stream')}>
                  Record a minute
                </Button>
                {isLab && (
                  <Button look="primary" onClick={useLastMinutes}>
                    Use the last 5 minutes
                  </Button>
                )}
              </span>
            )
          }
        >
          Record a minute of data, then test your script against it as often as you like.
        </EmptyPanel>
      ) : error === null ? (
        <LoadingPanel what="Reading recordings from each member" />
      ) : (
        <ErrorPanel
          title="The recordings could not be read."
          original={error}
          next="Start a member, or check its log."
          onRetry={readAgain}
        />
      )}
      {kind !== null && (
        <RecordDialog
          kind={kind}
          onKind={setKind}
          onClose={() => setKind(null)}
          onRecord={(member, id) => setChosen(keyOf({ member, id }))}
        />
      )}
    </>
  );
}

/** Returns a function that creates a recording from the data that the lab wrote in the last 5 minutes. */
function useLastMinutesAsRecording(onRecord: (member: string, id: string) => void): () => Promise<void> {
  const { bridge, feed } = useLab();
  const api = useMemberApi();
  return async () => {
    const member = feed.store.getState().host?.members.find(({ process }) => process === 'running');
    const recent = await bridge.request('data.recent', { seconds: 300 });
    const problem = !recent.ok
      ? recent.error.message
      : recent.value.writes.length === 0
        ? 'The lab has no data from the last 5 minutes.'
        : member === undefined
          ? 'No member is running.'
          : null;
    if (problem !== null || !recent.ok || member === undefined)
      return showNote({ title: 'Could not create the recording.', original: problem ?? undefined, tone: 'bad' });
    const id = 'last_5_minutes';
    const request = createRecording('points', { id, writes: joined(recent.value.writes) });
    const command = commandLine(curl, '--data-binary', `@${id}.json`, apiUrl(member, request));
    const made = await api.change(member.name, { ...request, command });
    if (made.ok) onRecord(member.name, id);
    else showNote({ title: 'Could not create the recording.', original: made.error.message, tone: 'bad' });
  };
}

interface Write {
  readonly db: string;
  readonly rp: string;
  readonly lines: string;
}

/**
 * Merges consecutive writes to the same database and retention policy. The lab writes every second, so there are many
 * small writes.
 */
function joined(writes: readonly Write[]): readonly Write[] {
  const all: Write[] = [];
  for (const write of writes) {
    const last = all.at(-1);
    if (last?.db === write.db && last.rp === write.rp)
      all[all.length - 1] = { ...last, lines: last.lines + write.lines };
    else all.push(write);
  }
  return all;
}
