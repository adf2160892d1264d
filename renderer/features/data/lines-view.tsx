import { CircleX, Play, Send, Square, Upload } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useStore } from 'zustand';
import { commandLine, curl } from '../../../electron/contract/shell-word.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { withQuery } from '../../../member/api/routes/route.ts';
import { isSeries } from '../../../electron/contract/series/read-series.ts';
import { ratesOf } from '../../shared/api/rates.ts';
import { useCatalog } from '../../shared/api/catalog.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useSamples } from './use-samples.ts';
import type { Dbrp, ListedTask } from '../../shared/api/tasks.ts';
import { readChosenFile } from '../../shared/files/chosen-file.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useCanChange, useHost, useIsLost, useLab } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { apiUrl } from '../../state/selectors/commands.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import { CheckField, NameField, TextField } from '../../ui/fields.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { checkLines, type CheckedLine } from './check-lines.ts';
import { lineProtocol } from './line-protocol.ts';
import { BackToData } from './data-parts.tsx';
import { dbrpOf, ownLinesOf, sendLines, stopSending, type Pace } from './own-lines.ts';
import {
  InsertSeries,
  seriesMistakes,
  SeriesPreview,
  SeriesSteps,
  useSeriesDraft,
  WrittenSeries,
  type SeriesDraft,
} from './series-parts.tsx';
import { OpenSideColumn, SideColumn } from './side-column.tsx';
import { SideSection } from './side-section.tsx';
import { WouldHappen } from './would-happen.tsx';

const noTasks: readonly ListedTask[] = [];

/** Sends the user's line protocol to chosen members. If the text describes series instead, the lab keeps writing them. */
export default function LinesView(): ReactElement {
  const lab = useLab();
  const store = ownLinesOf(lab);
  const own = useStore(store);
  const { text, pace, leftOut, sending, outcome } = own;
  const [place, series] = [dbrpOf(own.place), useSeriesDraft(own)];
  // A lone word is still the start of either.
  const isDescribed = isSeries(text) && /\S\s+\S/.test(text);
  const { isNarrow } = useFrame();
  const lines = useMemo(() => (isDescribed ? [] : checkLines(text)), [text, isDescribed]);
  const running = useAnswering();
  const tasks = useCatalog(running[0] ?? null)?.tasks ?? noTasks;
  const members = running.filter((name) => !leftOut.includes(name));
  const good = lines.filter(({ problem }) => problem === null).length;
  const isLost = useIsLost();
  const isReady = isDescribed ? series.start !== null : lines.length > 0 && good === lines.length && members.length > 0;
  const canSend = useCanChange() && !isLost && isReady && place !== null && sending === null;
  const send = async (): Promise<void> => {
    if (canSend) await (isDescribed ? series.start?.() : sendLines(lab, lines, members, place));
  };
  const sendName = !isDescribed
    ? `Send ${counted(lines.length, 'line')}`
    : series.isWritten
      ? 'Start again'
      : 'Start writing';
  return (
    <>
      <ScreenHeader
        title="Write points"
        lead={<BackToData />}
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
              <Button
                look="primary"
                icon={isDescribed ? Play : Send}
                isOff={!canSend}
                spokenName={sendName}
                onClick={send}
              >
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
          <Settings tasks={tasks} series={isDescribed ? series : null} />
          <CodeEditor
            label="Line protocol or series"
            value={text}
            onChange={(next) => store.setState({ text: next, outcome: null })}
            extensions={isDescribed ? seriesMistakes : lineProtocol}
            notes={useMemo(() => notesOf(lines, pace), [lines, pace])}
            className="min-h-20 flex-1 bg-sunken"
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
          {isDescribed && <SeriesPreview of={series.described} />}
          {isDescribed ? (
            <OfferCommand
              line={commandLine('kapacitor-lab', 'data', 'write', `${own.name || series.usualName}.series`)}
            />
          ) : (
            place && <Command members={members} place={place} />
          )}
        </div>
        <SideColumn label="About these lines">
          {isDescribed && <WrittenSeries />}
          {isDescribed ? <SeriesSteps /> : <LinesSide lines={lines} running={running} tasks={tasks} />}
        </SideColumn>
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
    <>
      <WouldHappen lines={lines} place={place} pace={pace} tasks={tasks} />
      <WrittenSeries />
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
      <SideSection title="Time">
        <p className="text-xs text-ink-2">Lines without a timestamp use the current time.</p>
      </SideSection>
    </>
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

/** `series` is null for line protocol. */
function Settings({
  tasks,
  series,
}: {
  readonly tasks: readonly ListedTask[];
  readonly series: SeriesDraft | null;
}): ReactElement {
  const store = ownLinesOf(useLab());
  const { name, place, pace } = useStore(store);
  const read = tasks.flatMap(({ dbrps }) => dbrps.map(({ db, rp }) => `${db}.${rp}`));
  return (
    <div className="grid shrink-0 grid-cols-[repeat(2,minmax(0,240px))_1fr] gap-3 border-b border-line-1 px-5 py-2.5">
      <NameField
        label="Database and retention policy"
        value={place}
        known={[...new Set(['telegraf.autogen', ...read])].toSorted()}
        error={dbrpOf(place) === null ? 'Write it as telegraf.autogen.' : null}
        onChange={(next) => store.setState({ place: next })}
      />
      {series === null ? (
        <Segmented<Pace>
          label="Pace"
          className="mt-5 self-start justify-self-start"
          value={pace}
          onChange={(next) => store.setState({ pace: next })}
          segments={[
            { value: 'all', label: 'All at once' },
            { value: 'second', label: 'One per second' },
          ]}
        />
      ) : (
        <TextField
          label="Name"
          isMono
          value={name}
          placeholder={series.usualName}
          error={series.isNamed ? null : 'Use only letters, digits, hyphens, dots and underscores.'}
          onChange={(next) => store.setState({ name: next })}
        />
      )}
      <InsertSeries />
    </div>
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
  readonly place: Dbrp;
}): ReactElement | null {
  const first = useHost((host) => host.members.find(({ name }) => name === members[0]));
  return first === undefined ? null : <OfferCommand line={writeCommand(first, place)} />;
}

function writeCommand({ api }: LabMember, { db, rp }: Dbrp): string {
  const url = apiUrl({ api }, { path: withQuery('/write', { db, rp }) });
  return commandLine(curl, '--data-binary', '@lines.txt', url);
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
