/**
 * *Try*: runs the script as the user types. The data comes from the lab's last few minutes, pasted lines or a
 * recording. Nothing is sent, and no member is affected.
 */
import { memo, useMemo, type ReactElement } from 'react';
import { create } from 'zustand';
import type { TaskType } from '../../../member/pipeline/definition.ts';
import { firedEvents } from '../../../member/pipeline/preview/fired-events.ts';
import type { PreviewOutcome, PreviewShown } from '../../../member/pipeline/preview/outcome.ts';
import { duration } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { LineChart } from '../../ui/line-chart.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import { useFrame } from '../app/frame-context.tsx';
import { useHost, useLacks } from '../app/lab-context.tsx';
import { varsOf } from '../tickscript/script-vars.ts';
import { whySilent } from '../tickscript/why-silent.ts';
import { OutcomeLine } from './outcome-line.tsx';
import type { Tried } from './run-try.ts';
import { tryChart } from './try-chart.ts';
import { cutNotice, useTryData, type TryData, type TryDataState, type TrySource } from './try-data.ts';
import { TryEvents } from './try-events.tsx';
import { TryPoints } from './try-points.tsx';
import { PastedLines, RecordingChoice } from './try-sources.tsx';
import { trySentence } from './try-words.ts';
import { useTry } from './use-try.ts';

export interface TryPanelProps {
  readonly script: string;
  /** If null, the type is taken from the script. */
  readonly type: TaskType | null;
  /** The task's ID, for templates such as `{{ .TaskName }}`. */
  readonly task: string;
  /** Empty if the script declares its own databases. */
  readonly dbrps: readonly Dbrp[];
  /** The script's variables, in the format used by the members' API. */
  readonly vars?: ListedTask['vars'];
  /** The node that the user has selected outside this panel, such as `mean4`. The Points view starts with this node. */
  readonly node?: string | null;
}

type View = 'chart' | 'points' | 'events';

interface TryChoice {
  readonly kind: 'recent' | 'lines' | 'recording';
  readonly text: string;
  readonly recording: { readonly member: string; readonly id: string } | null;
  readonly view: View;
}

const recentSeconds = 300;

/**
 * The input data and view that the user has chosen. All scripts share this choice, so another script can be tried on
 * the same pasted lines.
 */
export const useTryChoice = create<TryChoice>(() => ({ kind: 'recent', text: '', recording: null, view: 'chart' }));

function sourceOf({ kind, text, recording }: TryChoice): TrySource | null {
  if (kind === 'recent') return { kind, seconds: recentSeconds };
  if (kind === 'lines') return text.trim() === '' ? null : { kind, text };
  return recording === null ? null : { kind, ...recording };
}

export const TryPanel = memo(function TryPanel(props: TryPanelProps): ReactElement {
  const { script, type, task, dbrps, vars, node = null } = props;
  const { kind: wanted, ...rest } = useTryChoice();
  // Recent data is offered only for a lab, because a remote cluster does not record what its members receive.
  const isLab = useHost(({ connection }) => connection === null);
  const choice: TryChoice = { ...rest, kind: wanted === 'recent' && !isLab ? 'lines' : wanted };
  const source = sourceOf(choice);
  const read = useTryData(source);
  // A batch script queries InfluxDB itself, so it can only be tried on a recording.
  const isUnfit = type === 'batch' && choice.kind !== 'recording';
  const isBlank = script.trim() === '';
  const isEmpty = read.data !== null && read.data.writes.length === 0 && read.data.recorded === undefined;
  const { tried, isRunning } = useTry(
    read.data === null || isEmpty || isUnfit || isBlank
      ? null
      : { script, type, taskId: task, dbrps, vars: vars ?? {}, ending: 'open', limits: { alerts: 500 }, ...read.data },
  );
  const isUnreadable = read.data === null && read.error !== null;
  const shown = source === null || isUnreadable || isEmpty || isUnfit || isBlank ? null : tried;
  return (
    <section
      aria-label="Try before define"
      className={classes(
        '@container flex shrink-0 flex-col border-t border-line-2',
        choice.view !== 'chart' && 'h-[min(50%,340px)]',
      )}
    >
      <div className="flex min-h-[38px] shrink-0 items-center gap-2.5 pr-3.5 pl-5">
        <span className="font-semibold">Try</span>
        <Segmented
          label="Test data"
          value={choice.kind}
          segments={[
            ...(isLab ? [{ value: 'recent', label: 'Last 5 min' } as const] : []),
            { value: 'lines', label: 'Pasted lines' },
            { value: 'recording', label: 'Recording' },
          ]}
          onChange={(kind) => useTryChoice.setState({ kind })}
        />
        {shown !== null && <Outcome tried={shown} isOld={isRunning} />}
      </div>
      <div className="flex min-h-[112px] flex-1">
        {choice.kind === 'lines' && (
          <PastedLines text={choice.text} onChange={(text) => useTryChoice.setState({ text })} />
        )}
        <div className="flex min-w-0 flex-1 flex-col">
          {isBlank ? (
            <Note>Write a script above to see what it does with this data.</Note>
          ) : shown?.outcome.kind === 'shown' ? (
            <Result of={shown.outcome} view={choice.view} node={node} isOld={isRunning} />
          ) : (
            <Missing choice={choice} read={read} isEmpty={isEmpty} isUnfit={isUnfit} isRefused={shown !== null} />
          )}
        </div>
      </div>
      <div className="flex min-h-8 shrink-0 flex-wrap items-center gap-x-2.5 py-1 pr-3.5 pl-5 text-xs text-ink-3">
        {choice.kind === 'recording' && (
          <RecordingChoice chosen={choice.recording} onChoose={(recording) => useTryChoice.setState({ recording })} />
        )}
        <Remark of={props} outcome={shown?.outcome ?? null} data={read.data} />
        <Segmented
          label="What to show"
          isTight
          value={choice.view}
          segments={[
            { value: 'chart', label: 'Chart' },
            { value: 'points', label: 'Points' },
            { value: 'events', label: 'Events' },
          ]}
          onChange={(view) => useTryChoice.setState({ view })}
        />
      </div>
    </section>
  );
});

function Outcome({ tried, isOld }: { readonly tried: Tried; readonly isOld: boolean }): ReactElement {
  const { isSlim } = useFrame();
  const sentence = useMemo(() => trySentence(tried.outcome, { hasLevels: !isSlim }), [tried, isSlim]);
  return (
    <span className={classes('ml-auto flex min-w-0 items-center gap-1.5 text-xs text-ink-2', isOld && 'opacity-60')}>
      <OutcomeLine label="Trial run result" of={sentence} />
      <span title="How long the run took" className="num shrink-0 @max-[700px]:hidden">
        {duration(Math.max(1, Math.round(tried.tookMs)))}
      </span>
    </span>
  );
}

function Result({
  of: shown,
  view,
  node,
  isOld,
}: {
  readonly of: PreviewShown;
  readonly view: View;
  readonly node: string | null;
  readonly isOld: boolean;
}): ReactElement {
  const chart = useMemo(() => tryChart(shown), [shown]);
  if (view === 'points') return <TryPoints nodes={shown.nodes} node={node} />;
  if (view === 'events') return <TryEvents of={shown} />;
  if (chart === null)
    return (
      <Note>
        Nothing to plot: no alert node had a numeric value to check. Open Points to see what each node passes on.
      </Note>
    );
  return (
    <div className={classes('pr-2 pl-3', isOld && 'opacity-60')}>
      <LineChart height={112} {...chart} />
    </div>
  );
}

/** Explains why the script would fire no alerts, if the cause can be determined. */
function Remark({
  of: { script, vars, dbrps },
  outcome,
  data,
}: {
  readonly of: TryPanelProps;
  readonly outcome: PreviewOutcome | null;
  readonly data: TryData | null;
}): ReactElement {
  const silence = useMemo(() => {
    if (data === null || outcome?.kind !== 'shown' || firedEvents(outcome).length > 0) return null;
    const writes = data.writes.flatMap(({ place = dbrps[0] ?? { db: '', rp: '' }, points }) =>
      typeof points === 'string' ? [{ ...place, lines: points }] : [],
    );
    const places = dbrps.length === 0 ? writes : dbrps;
    return whySilent({ script, vars: varsOf(vars), dbrps: places, outcome, writes });
  }, [script, vars, dbrps, outcome, data]);
  const unheard = useUnheardTopic(outcome);
  const usual =
    unheard === null
      ? 'Nothing is sent. No running task is affected.'
      : `The topic ${unheard} has no handlers. Add one in Topics and handlers.`;
  return (
    <span className={classes('min-w-0 flex-1', (silence?.isFine === false || unheard !== null) && 'text-suspect')}>
      {data?.isCut === true && <b className="font-semibold text-suspect">{cutNotice} </b>}
      {silence === null ? usual : `${silence.title} ${silence.text}`}
    </span>
  );
}

/**
 * A topic that would receive events but has no handlers, or null. Always null for Kapacitor 1.5.4, which does not
 * report its topics.
 */
function useUnheardTopic(outcome: PreviewOutcome | null): string | null {
  const topics = useHost((host) => host.topics);
  const isUnknown = useLacks('alerts');
  if (isUnknown || outcome?.kind !== 'shown') return null;
  const heard = new Set(topics.filter(({ handlers }) => handlers > 0).map(({ topic }) => topic));
  return firedEvents(outcome).find(({ topic, handlers }) => handlers.length === 0 && !heard.has(topic))?.topic ?? null;
}

function Note({ children }: { readonly children: string }): ReactElement {
  return <p className="m-auto max-w-[420px] px-5 text-center text-xs text-balance text-ink-2">{children}</p>;
}

function Missing({
  choice,
  read,
  isEmpty,
  isUnfit,
  isRefused,
}: {
  readonly choice: TryChoice;
  readonly read: TryDataState;
  readonly isEmpty: boolean;
  readonly isUnfit: boolean;
  readonly isRefused: boolean;
}): ReactElement {
  if (read.error !== null) return <Note>{`The data could not be read: ${read.error.message}`}</Note>;
  if (choice.kind === 'lines' && choice.text.trim() === '')
    return <Note>Paste line protocol to see what this script does with it.</Note>;
  if (choice.kind === 'recording' && choice.recording === null)
    return <Note>Choose a recording. You can create one under Recordings.</Note>;
  if (isUnfit) return <Note>This script queries InfluxDB. Record its queries, then try it on the recording.</Note>;
  if (isEmpty) return <Note>No data has arrived in the last 5 minutes. Paste line protocol or use a recording.</Note>;
  if (isRefused) return <Note>The script can't run yet.</Note>;
  return <Note>{read.data === null ? 'Reading the data' : 'Running the script'}</Note>;
}
