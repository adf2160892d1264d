/**
 * *Try*: runs the script as the user types. The data comes from the lab's last few minutes, pasted lines or a
 * recording. Nothing is sent, and no member is affected.
 */
import { memo, useMemo, useRef, type ReactElement } from 'react';
import { isErrorOf } from '../../../../member/base/error-words.ts';
import type { TaskType } from '../../../../member/pipeline/definition.ts';
import { firedEvents } from '../../../../member/authoring/preview/fired-events.ts';
import type { PreviewOutcome, PreviewShown } from '../../../../member/authoring/preview/outcome.ts';
import { duration } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { LineChart } from '../../../ui/line-chart.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { useSize } from '../../../ui/use-size.ts';
import type { Dbrp, ListedTask } from '../../../shared/api/tasks.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { fileName } from '../../../shared/project/use-project.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { whySilent } from './why-silent.ts';
import { OutcomeLine } from '../../../shared/try/outcome-line.tsx';
import type { Tried } from '../../../shared/try/run-try.ts';
import { tryChart } from '../../../shared/try/try-chart.ts';
import { TrySources, useTryChoice, type TryChoice, type View } from '../../../shared/try/try-choice.tsx';
import {
  cutNotice,
  recentLimits,
  useTryData,
  type TryData,
  type TryDataState,
  type TrySource,
} from '../../../shared/try/try-data.ts';
import { TryEvents } from './try-events.tsx';
import { TryPoints } from './try-points.tsx';
import { PastedLines, RecordingChoice } from './try-sources.tsx';
import { trySentence } from '../../../shared/try/try-words.ts';
import { useUnseenData } from './unseen-data.ts';
import { useTry } from '../../../shared/try/use-try.ts';
import { ResizeHandle } from '../../../ui/resize-handle.tsx';
import { useScriptFacts, type ScriptFacts } from './script-facts.ts';
import { StartInflux } from '../../../shared/try/start-influx.tsx';
import { useSession } from '../../../shared/app/session.ts';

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
  /** Whether the panel is beside the script and as high as it, instead of below it. */
  readonly isBeside?: boolean;
}

const recentSeconds = 300;

function sourceOf(
  { kind, text, recording, test }: TryChoice,
  facts: ScriptFacts,
  influx: string | null,
): TrySource | null {
  if (kind === 'recent' && facts.type === 'batch') {
    // A query that runs rarely gets enough time to run at all.
    const seconds = Math.max(recentSeconds, Math.ceil((3 * facts.everyMs) / 1_000));
    return influx === null ? null : { kind: 'queries', seconds, influx, draft: facts.version };
  }
  if (kind === 'recent') return { kind, seconds: recentSeconds };
  if (kind === 'lines') return text.trim() === '' ? null : { kind, text, measurement: facts.measurement };
  if (kind === 'test') return test === null ? null : { kind, path: test.path };
  return recording === null ? null : { kind, ...recording };
}

/** The choice is shared, but not every script is offered all kinds of data. */
export function offeredChoice(choice: TryChoice, task: string, isLab: boolean): TryChoice {
  const test = isLab && choice.test?.task === task ? choice.test : null;
  const kind = choice.kind === 'test' && test === null ? 'recent' : choice.kind;
  return { ...choice, test, kind: kind === 'recent' && !isLab ? 'lines' : kind };
}

export function backtestDraft({ task: name, script, dbrps, vars }: TryPanelProps): void {
  const task = name || 'new_task';
  openBacktest({ subject: task, unsaved: { task, script, dbrps: [...dbrps], vars: vars ?? {} } });
}

/** The script gets its 15 lines first, unless the user has dragged the edge, or the window is narrow. */
function useYieldsToScript(): boolean {
  const { isNarrow } = useFrame();
  return useTryChoice(({ height }) => height === null) && !isNarrow;
}

/** Runs the script on the chosen data. `shown` is null while there is no result to show. */
export function useTryRun({ script, type, task, dbrps, vars }: TryPanelProps) {
  const isLab = useHost(({ connection }) => connection === null);
  const choice = offeredChoice(useTryChoice(), task, isLab);
  const influx = useHost(({ data, lab }) => data.url ?? lab.inbox);
  const facts = useScriptFacts({ task, script, dbrps: [...dbrps], vars: vars ?? {} }, vars);
  const source = sourceOf(choice, facts, influx);
  const read = useTryData(source);

  const isBlank = script.trim() === '';
  const isEmpty =
    read.data !== null &&
    read.data.writes.length === 0 &&
    (read.data.recorded ?? []).every((batches) => batches === '');
  const { tried, isRunning } = useTry(
    read.data === null || isEmpty || isBlank
      ? null
      : {
          script,
          type,
          taskId: task,
          dbrps,
          vars: vars ?? {},
          ending: 'open',
          limits: { alerts: 500, ...(choice.kind === 'recent' && recentLimits) },
          ...(choice.kind === 'lines' && { restNs: BigInt(facts.lagMs) * 1_000_000n }),
          ...read.data,
          ...read.data.settings,
        },
  );
  const isUnreadable = read.data === null && read.error !== null;
  const unseen = useUnseenData(
    { script, vars: vars ?? null, dbrps },
    (source?.kind === 'recent' && read.data?.writes) || null,
  );
  const shown = source === null || isUnreadable || isEmpty || isBlank || unseen !== null ? null : tried;

  return { choice, source, read, shown, unseen, isBlank, isEmpty, isRunning };
}

/** *Try* for a project's file. */
export const TryPanel = memo(function TryPanel(props: TryPanelProps): ReactElement {
  const { node = null, isBeside = false } = props;
  const { choice, source, read, shown, unseen, isBlank, isEmpty, isRunning } = useTryRun(props);
  const height = choice.height ?? (choice.view === 'chart' ? 176 : 260);
  const isDockOpen = useSession(({ panes, screen }) => panes[screen].isDockOpen);
  const yields = useYieldsToScript() && !isBeside;
  const result = useRef<HTMLDivElement>(null);
  const resultHeight = useSize(result)?.height || height;
  return (
    <section
      aria-label="Try before saving"
      className={classes(
        '@container relative flex shrink-0 flex-col border-line-2',
        isBeside ? 'w-[46%] border-l' : 'min-h-10 border-t',
        !isBeside && !yields && 'max-h-[min(70%,100%-9rem)]',
        // Above an open dock, there may be room for the bar only.
        yields && (isDockOpen ? 'max-h-[max(100%-312px,40px)] overflow-y-auto' : 'max-h-[max(100%-320px,112px)]'),
      )}
    >
      {!isBeside && (
        <ResizeHandle
          label="Height of Try"
          value={height}
          min={112}
          max={640}
          onChange={(next) => useTryChoice.setState({ height: next })}
        />
      )}
      <div className="flex min-h-[38px] shrink-0 items-center gap-x-2.5 gap-y-1 py-1 pr-3.5 pl-5 @max-[640px]:flex-wrap">
        <span className="font-semibold">Try</span>
        <TrySources
          value={choice.kind}
          isBatch={source?.kind === 'queries'}
          hasTest={choice.test !== null}
          onChange={(kind) => (kind === 'backtest' ? backtestDraft(props) : useTryChoice.setState({ kind }))}
        />
        {shown !== null && <Outcome tried={shown} isOld={isRunning} />}
      </div>
      <div
        className={classes('flex overflow-hidden', !yields && 'min-h-[112px]', isBeside && 'flex-1 flex-col gap-2')}
        style={{ height }}
      >
        {choice.kind === 'lines' && (
          <PastedLines isAbove={isBeside} text={choice.text} onChange={(text) => useTryChoice.setState({ text })} />
        )}
        <div ref={result} className="flex min-h-0 min-w-0 flex-1 flex-col">
          {isBlank || unseen !== null ? (
            <TryNote>{unseen ?? 'Write a script above to see what it does with this data.'}</TryNote>
          ) : shown?.outcome.kind === 'shown' ? (
            <TryResult of={shown.outcome} view={choice.view} node={node} isOld={isRunning} height={resultHeight} />
          ) : (
            <WhyNoResult choice={choice} read={read} isEmpty={isEmpty} isRefused={shown !== null} />
          )}
        </div>
      </div>
      <Statements
        of={(shown?.outcome.kind === 'shown' ? shown.outcome.statements : undefined) ?? read.data?.statements}
      />
      <div className="flex min-h-8 shrink-0 flex-wrap items-center gap-x-2.5 py-1 pr-3.5 pl-5 text-xs text-ink-3">
        {choice.kind === 'recording' && (
          <RecordingChoice chosen={choice.recording} onChoose={(recording) => useTryChoice.setState({ recording })} />
        )}
        {choice.kind === 'test' && (
          <span className="mono truncate text-ink-2">{fileName(choice.test?.path ?? '')}</span>
        )}
        <TryRemark of={props} outcome={shown?.outcome ?? null} data={read.data} />
        <ViewChoice view={choice.view} />
      </div>
    </section>
  );
});

/** A query node adds its time range and its grouping to the script's text. Points has the rows. */
export function Statements({ of: statements }: { readonly of: readonly string[] | undefined }): ReactElement | null {
  if (statements === undefined || statements.length === 0) return null;
  return (
    <div
      role="region"
      aria-label="Last query"
      tabIndex={0}
      className="max-h-14 shrink-0 overflow-y-auto pt-1 pr-3.5 pl-5 text-2xs wrap-anywhere text-ink-3"
    >
      {[...new Set(statements)].map((statement) => (
        <p key={statement}>
          Last query: <span className="mono text-ink-2 select-text">{statement}</span>
        </p>
      ))}
    </div>
  );
}

function ViewChoice({ view: shown }: { readonly view: View }): ReactElement {
  return (
    <Segmented
      label="What to show"
      isTight
      value={shown}
      segments={[
        { value: 'chart', label: 'Chart' },
        { value: 'points', label: 'Points' },
        { value: 'events', label: 'Events' },
      ]}
      onChange={(view) => useTryChoice.setState({ view })}
    />
  );
}

function Outcome({ tried, isOld }: { readonly tried: Tried; readonly isOld: boolean }): ReactElement {
  const { isSlim } = useFrame();
  const sentence = useMemo(() => trySentence(tried.outcome, { hasLevels: !isSlim }), [tried, isSlim]);
  return (
    <span aria-busy={isOld} className="flex min-w-0 items-center gap-1.5 text-xs text-ink-2 @min-[640px]:ml-auto">
      <OutcomeLine label="Trial run result" of={sentence} />
      <span title="How long the run took" className="num shrink-0 @max-[700px]:hidden">
        {duration(Math.max(1, Math.round(tried.tookMs)))}
      </span>
    </span>
  );
}

export function TryResult({
  of: shown,
  view,
  node,
  isOld,
  height,
}: {
  readonly height: number;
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
      <TryNote>
        Nothing to plot: no alert node had a numeric value to check. Open Points to see what each node passes on.
      </TryNote>
    );
  return (
    <div className={classes('pr-2 pl-3', isOld && 'opacity-60')}>
      <LineChart height={height} {...chart} />
    </div>
  );
}

/** Explains why the script would fire no alerts, if the cause can be determined. */
export function TryRemark({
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
    unheard === null ? 'Try sends nothing.' : `The topic ${unheard} has no handlers. Add one in Topics and handlers.`;
  return (
    <span
      className={classes(
        'min-w-0 flex-1 @max-[400px]:basis-full',
        (silence?.isFine === false || unheard !== null) && 'text-suspect',
      )}
    >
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

export function TryNote({ children }: { readonly children: string }): ReactElement {
  return <p className="m-auto max-w-[420px] px-5 text-center text-xs text-balance text-ink-2">{children}</p>;
}

export function WhyNoResult({
  choice,
  read,
  isEmpty,
  isRefused,
}: {
  readonly choice: TryChoice;
  readonly read: TryDataState;
  readonly isEmpty: boolean;
  readonly isRefused: boolean;
}): ReactElement {
  if (read.error !== null && isErrorOf('needs-influx', read.error.message))
    return <StartInflux why={`The query is ${read.error.message}.`} />;
  if (read.error !== null) return <TryNote>{`The data could not be read: ${read.error.message}`}</TryNote>;
  if (choice.kind === 'lines' && choice.text.trim() === '')
    return <TryNote>Paste line protocol or CSV, or describe a series, to see what this script does with it.</TryNote>;
  if (choice.kind === 'recording' && choice.recording === null)
    return <TryNote>Choose a recording, or make one.</TryNote>;
  if (isEmpty && choice.kind === 'test') return <TryNote>This test has no data.</TryNote>;
  if (isEmpty && read.data?.recorded !== undefined) return <TryNote>The script’s queries return no rows.</TryNote>;
  if (isEmpty)
    return <TryNote>The lab has no data from the last 5 minutes. Paste line protocol or use a recording.</TryNote>;
  if (isRefused) return <TryNote>The script can't run yet.</TryNote>;
  return <TryNote>{read.data === null ? 'Reading the data' : 'Running the script'}</TryNote>;
}
