import { ChevronDown, CircleX, Send, Square, Upload } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useStore } from 'zustand';
import { commandLine, curl } from '../../../electron/contract/shell-word.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { ratesOf } from '../../shared/api/rates.ts';
import { useCatalog } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useSamples } from '../../shared/api/use-samples.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { readChosenFile } from '../../shared/files/chosen-file.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useCanChange, useHost, useIsLost, useLab } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { withoutSecret } from '../../state/selectors/commands.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import { CheckField } from '../../ui/fields.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { checkLines, type CheckedLine } from './check-lines.ts';
import { lineProtocol } from './line-protocol.ts';
import { ownLinesOf, sendLines, stopSending, type Pace } from './own-lines.ts';
import { OpenSideColumn, SideColumn } from './side-column.tsx';
import { SideSection } from './side-section.tsx';
import { WouldHappen } from './would-happen.tsx';

const noTasks: readonly ListedTask[] = [];

/** Lets the user send their own line protocol to selected members. */
export default function LinesView(): ReactElement {
  const lab = useLab();
  const store = ownLinesOf(lab);
  const { text, place, pace, leftOut, sending, outcome } = useStore(store);
  const { isNarrow } = useFrame();
  const lines = useMemo(() => checkLines(text), [text]);
  const running = useAnswering();
  const tasks = useCatalog(running[0] ?? null)?.tasks ?? noTasks;
  const members = running.filter((name) => !leftOut.includes(name));
  const good = lines.filter(({ problem }) => problem === null).length;
  const isLost = useIsLost();
  const canSend =
    useCanChange() && !isLost && lines.length > 0 && good === lines.length && members.length > 0 && sending === null;
  const send = async (): Promise<void> => {
    if (canSend) await sendLines(lab, lines, members);
  };
  const sendName = `Send ${counted(lines.length, 'line')}`;
  return (
    <>
      <ScreenHeader
        title="Data"
        facts={
          lines.length > 0 && (
            <Fact>
              <b className="num">{good}</b> of {counted(lines.length, 'line')} {good === 1 ? 'is' : 'are'} fine
            </Fact>
          )
        }
        actions={
          <>
            <OpenFile isBare={isNarrow} onText={(opened) => store.setState({ text: opened })} />
            {sending === null ? (
              <Button look="primary" icon={Send} isOff={!canSend} spokenName={sendName} onClick={send}>
                {sendName} <Kbd isHint>{keyText('Ctrl Enter')}</Kbd>
              </Button>
            ) : (
              <Button icon={Square} onClick={() => stopSending(lab)}>
                Stop ({sending.sent} of {sending.total} sent)
              </Button>
            )}
            <OpenSideColumn />
          </>
        }
      />
      <div data-region="canvas" className="relative flex min-h-0 flex-1">
        <div
          className="flex min-h-0 min-w-0 flex-1 flex-col"
          onKeyDownCapture={(event) => {
            if (event.key !== 'Enter' || !hasMod(event)) return;
            event.preventDefault();
            event.stopPropagation();
            void send();
          }}
        >
          <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
            <span className="font-semibold">Line protocol</span>
            <PlaceMenu place={place} tasks={tasks} onChange={(next) => store.setState({ place: next })} />
            <span className="ml-auto" />
            <Segmented<Pace>
              label="Pace"
              value={pace}
              onChange={(next) => store.setState({ pace: next })}
              segments={[
                { value: 'all', label: 'All at once' },
                { value: 'second', label: 'One per second' },
              ]}
            />
          </div>
          <CodeEditor
            label="Line protocol"
            value={text}
            onChange={(next) => store.setState({ text: next, outcome: null })}
            extensions={lineProtocol}
            notes={useMemo(() => notesOf(lines, pace), [lines, pace])}
            className="flex-1 bg-sunken"
          />
          <Mistake lines={lines} text={text} onFix={(next) => store.setState({ text: next })} />
          {outcome !== null && (
            <p
              role="status"
              aria-label="Outcome"
              className={`border-t border-line-1 px-5 py-2 whitespace-pre-wrap ${outcome.isGood ? 'text-ink-2' : 'text-dead'}`}
            >
              {outcome.text}
            </p>
          )}
          <Command members={members} place={place} />
        </div>
        <LinesSide lines={lines} running={running} tasks={tasks} />
      </div>
    </>
  );
}

interface LinesSideProps {
  readonly lines: readonly CheckedLine[];
  /** The running members, to which the user can send line protocol. */
  readonly running: readonly string[];
  readonly tasks: readonly ListedTask[];
}

function LinesSide({ lines, running, tasks }: LinesSideProps): ReactElement {
  const store = ownLinesOf(useLab());
  const { place, pace, leftOut } = useStore(store);
  const isLost = useIsLost();
  const rates = new Map(ratesOf(useSamples()).map(({ name, points }) => [name, points.at(-1)?.value]));
  return (
    <SideColumn label="About these lines">
      <SideSection title="Send to" note={<span className="text-ink-3">points received</span>}>
        <ul className="flex flex-col gap-1">
          {running.map((name) => (
            <li key={name} className="flex items-center justify-between">
              <CheckField
                label={name}
                isOn={!leftOut.includes(name)}
                onChange={(isOn) =>
                  store.setState({
                    leftOut: isOn ? leftOut.filter((other) => other !== name) : [...leftOut, name],
                  })
                }
              />
              <span className="num text-xs text-ink-2">{(isLost ? null : rates.get(name)?.toFixed(1)) ?? '–'} /s</span>
            </li>
          ))}
        </ul>
        <p className="mt-2 text-xs text-ink-2">
          Deselect a member to see what happens when members receive different data.
        </p>
      </SideSection>
      <WouldHappen lines={lines} place={place} pace={pace} tasks={tasks} />
      <SideSection title="Time">
        <p className="text-xs text-ink-2">Lines without a timestamp use the current time.</p>
      </SideSection>
    </SideColumn>
  );
}

function notesOf(lines: readonly CheckedLine[], pace: Pace): ReadonlyMap<number, LineNote> {
  return new Map(
    lines.map(({ number, problem, hasTime }, index) => {
      if (problem !== null) return [number, { text: 'not sent', tone: 'bad' }];
      const when = pace === 'all' || index === 0 ? 'now' : `in ${index} s`;
      return [number, { text: hasTime ? `${when}, using the line’s timestamp` : when }];
    }),
  );
}

function PlaceMenu({
  place,
  tasks,
  onChange,
}: {
  readonly place: string;
  readonly tasks: readonly ListedTask[];
  readonly onChange: (place: string) => void;
}): ReactElement {
  const read = tasks.flatMap(({ dbrps }) => dbrps.map(({ db, rp }) => `${db}.${rp}`));
  const places = [...new Set(['telegraf.autogen', ...read, place])].toSorted();
  return (
    <ButtonMenu
      label="Database and retention policy"
      groups={[places.map((name) => ({ name, isChecked: name === place, run: () => onChange(name) }))]}
      trigger={
        <button
          type="button"
          className="flex h-7 items-center gap-2 rounded-sm bg-sunken px-2.5 shadow-line-ctl hover:bg-overlay"
        >
          <Spoken name={`Database and retention policy, ${place}`}>
            <span className="mono">{place}</span>
            <Icon of={ChevronDown} size={13} />
          </Spoken>
        </button>
      }
    />
  );
}

/** Explains what is wrong with the first line that a member would reject, and offers to fix it. */
function Mistake({
  lines,
  text,
  onFix,
}: {
  readonly lines: readonly CheckedLine[];
  readonly text: string;
  readonly onFix: (text: string) => void;
}): ReactElement | null {
  const line = lines.find(({ problem }) => problem !== null);
  if (line === undefined || line.problem === null) return null;
  const { title, help, original, fixes } = line.problem;
  const { start } = line;
  const fixed = (next: string): string => text.slice(0, start) + next + text.slice(start + line.text.length);
  return (
    <div role="alert" className="flex shrink-0 items-start gap-2.5 border-t border-line-1 bg-dead-soft px-5 py-2.5">
      <Icon of={CircleX} size={15} className="mt-0.5 text-dead" />
      <div className="min-w-0 flex-1">
        <p>
          <b className="font-semibold">
            Line {line.number}: {title}
          </b>{' '}
          <span className="text-ink-2">{help}</span>
        </p>
        <p className="mono truncate text-ink-2">{original}</p>
      </div>
      {fixes.map((fix) => (
        <Button key={fix.label} onClick={() => onFix(fixed(fix.text))}>
          {fix.label}
        </Button>
      ))}
    </div>
  );
}

function Command({
  members,
  place,
}: {
  readonly members: readonly string[];
  readonly place: string;
}): ReactElement | null {
  const first = useHost((host) => host.members.find(({ name }) => name === members[0]));
  return first === undefined ? null : <OfferCommand line={writeCommand(first, place)} />;
}

function writeCommand({ api }: LabMember, place: string): string {
  const dot = place.lastIndexOf('.');
  const query = new URLSearchParams({ db: place.slice(0, dot), rp: place.slice(dot + 1) }).toString();
  return commandLine(curl, '--data-binary', '@lines.txt', `${withoutSecret(api)}/kapacitor/v1/write?${query}`);
}

function OpenFile({
  isBare,
  onText,
}: {
  readonly isBare: boolean;
  readonly onText: (text: string) => void;
}): ReactElement {
  const read = async (file: File): Promise<void> => {
    const text = await readChosenFile(file);
    if (text !== null) onText(text);
  };
  return (
    <FileButton icon={Upload} bare={isBare} aria-label="Open file" label="Line protocol file" onFile={read}>
      {isBare ? null : 'Open file'}
    </FileButton>
  );
}
