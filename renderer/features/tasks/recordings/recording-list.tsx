/** The list of recordings, newest first and grouped by day. */
import { Activity, Database } from 'lucide-react';
import type { KeyboardEvent, ReactElement } from 'react';
import { commandLine, curl } from '../../../../electron/contract/shell-word.ts';
import { stopRecording } from '../../../../member/api/routes/recordings.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { apiUrl } from '../../../state/selectors/commands.ts';
import { bytes, counted, dayName, numberOf } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { RoundFigure } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Spoken } from '../../../ui/spoken.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { DeleteOld, type Deletion } from './delete-old.tsx';
import { kindText, titleOf, useRecordedFacts, type Recorded, type RecordedFacts } from './recorded.ts';

interface RecordingListProps {
  readonly recordings: readonly Recorded[];
  readonly chosen: Recorded;
  readonly onChoose: (recorded: Recorded) => void;
  readonly onAskToDelete: (deletion: Deletion) => void;
}

export function RecordingList({ recordings, chosen, onChoose, onAskToDelete }: RecordingListProps): ReactElement {
  const { isNarrow } = useFrame();
  // Passing 0 as the current time makes `dayName` return the full date for every recording.
  const days = recordings.map(({ at }) => dayName(at, 0));
  const isGrouped = new Set(days).size > 1;

  const move = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const next = step === undefined ? undefined : recordings[recordings.indexOf(chosen) + step];
    if (next === undefined) return;

    event.preventDefault();
    onChoose(next);
    document.getElementById(rowId(next))?.scrollIntoView({ block: 'nearest' });
  };

  return (
    <div className={classes('flex shrink-0 flex-col border-r border-line-1', isNarrow ? 'w-[190px]' : 'w-[236px]')}>
      <div
        role="listbox"
        aria-label="Recordings"
        tabIndex={0}
        aria-activedescendant={rowId(chosen)}
        onKeyDown={move}
        className="min-h-0 flex-1 overflow-y-auto"
      >
        {recordings.map((recorded, index) => (
          <div key={rowId(recorded)} role="presentation">
            {isGrouped && days[index] !== days[index - 1] && <Day at={recorded.at} />}
            <Row recorded={recorded} isChosen={recorded === chosen} onChoose={() => onChoose(recorded)} />
          </div>
        ))}
      </div>
      <DeleteOld recordings={recordings} onAsk={onAskToDelete} />
    </div>
  );
}

function Day({ at }: { readonly at: number }): ReactElement {
  return (
    <div role="presentation" className="px-5 pt-3 pb-1 text-2xs font-medium text-ink-3">
      {dayName(at, useNow(1000))}
    </div>
  );
}

function rowId({ member, id }: Recorded): string {
  return `recording-${member}-${id}`;
}

interface RowProps {
  readonly recorded: Recorded;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

const spokenStates: Readonly<Record<string, string>> = { running: ', recording', failed: ', failed' };

function sizeText({ status, size }: Recorded, facts: RecordedFacts | null): string {
  if (status === 'failed') return 'failed';
  return facts === null ? ' ' : `${counted(facts.points, 'point')}, ${bytes(size)}`;
}

function Row({ recorded, isChosen, onChoose }: RowProps): ReactElement {
  const { member, id, type, status } = recorded;
  const facts = useRecordedFacts(recorded);
  const process = useHost((host) => host.members.find(({ name }) => name === member)?.process);
  const isGone = process !== 'running';
  const kind = kindText(recorded, facts);
  const state = spokenStates[status] ?? '';

  return (
    <div
      id={rowId(recorded)}
      role="option"
      aria-selected={isChosen}
      onClick={onChoose}
      className={classes(
        'cursor-default border-b border-line-1 py-2.5 pr-3 pl-5',
        isChosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
        isGone && 'opacity-55',
      )}
    >
      <Spoken name={`${titleOf(id)}, ${kind}${state}`} layout="through">
        <span className="grid gap-0.5">
          <span className="overflow-hidden font-[550] text-ellipsis whitespace-nowrap">{titleOf(id)}</span>
          <span className={classes('flex items-center gap-1.5 text-xs', isChosen ? 'text-ink-2' : 'text-ink-3')}>
            <Icon of={type === 'stream' ? Activity : Database} size={12} />
            <span className="min-w-0 overflow-hidden text-ellipsis whitespace-nowrap">{kind}</span>
            <span className="ml-auto">
              <RoundFigure>{numberOf(member)}</RoundFigure>
            </span>
          </span>
          <span className="num text-xs text-ink-2">
            {isGone ? `stored on ${member}, which is ${process ?? 'gone'}` : sizeText(recorded, facts)}
          </span>
        </span>
      </Spoken>
    </div>
  );
}

export function StopButton({ recorded: { member, id } }: { readonly recorded: Recorded }): ReactElement {
  const api = useMemberApi();
  const url = useHost((host) => host.members.find(({ name }) => name === member)?.api ?? '');

  return (
    <Button
      aria-label={`Stop recording ${titleOf(id)}`}
      onClick={async () => {
        const request = stopRecording(id);
        const command = commandLine(curl, '-d', JSON.stringify(request.json), apiUrl({ api: url }, request));
        await api.change(member, { ...request, command });
      }}
    >
      Stop
    </Button>
  );
}
