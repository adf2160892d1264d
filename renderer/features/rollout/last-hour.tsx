/**
 * Replays the last hour of the cluster's data through the current version of a task and through the version to be
 * rolled out.
 */
import { History } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { RolloutChange } from '../../../electron/contract/connections.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { Sentence } from '../../shared/text/sentence.tsx';
import { readTryData, type TryData } from '../../shared/try/try-data.ts';
import { tryScript } from '../../shared/try/try-script.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';

const hourMs = 3_600_000;

type Version = NonNullable<RolloutChange['versions']>['before'];

interface Alerts {
  /** When each alert was raised. */
  readonly times: readonly number[];
  /** False if there was too much data to replay in full. */
  readonly isWhole: boolean;
}

/** `before` and `after` hold each version's alerts, or a message explaining why its script did not run. */
interface Played {
  readonly at: number;
  readonly before: Alerts | string;
  readonly after: Alerts | string;
}

/** The time limit for a replay. It must be under 5 s, because the page terminates the worker after 5 s. */
const longestMs = 4_000;

export function LastHour({ versions }: { readonly versions: NonNullable<RolloutChange['versions']> }): ReactElement {
  const { bridge } = useLab();
  const name = useHost((host) => host.lab.plan.name);
  const [isBusy, setBusy] = useState(false);
  const [played, setPlayed] = useState<Played | string | null>(null);
  const play = async (): Promise<void> => {
    setBusy(true);
    const data = await readTryData(bridge, { kind: 'recent', seconds: hourMs / 1_000 });
    const at = wallNow();
    setPlayed(
      data.ok
        ? {
            at,
            before: await alertsOf(versions.before, data.value, at),
            after: await alertsOf(versions.after, data.value, at),
          }
        : data.error.message,
    );
    setBusy(false);
  };
  return (
    <section aria-label="The last hour" className="border-t border-line-1 px-5 py-3">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <h2 className="font-semibold whitespace-nowrap">The last hour</h2>
        <span className="min-w-48 flex-1 text-xs text-ink-3">
          The test reads points from {name}’s InfluxDB and sends no alerts.
        </span>
        <Button icon={History} isOff={isBusy} className="ml-auto" onClick={play}>
          {isBusy ? 'Testing' : 'Test both versions'}
        </Button>
      </div>
      {typeof played === 'string' && (
        <p role="alert" className="mt-2 text-suspect">
          The data could not be read: {played}.
        </p>
      )}
      {played !== null && typeof played === 'object' && <Outcome played={played} />}
      {played !== null && typeof played === 'object' && (
        <dl className="mt-2 grid grid-cols-[auto_1fr_auto] items-center gap-x-4 gap-y-1.5">
          <AlertRow title={`In ${name}`} of={played.before} until={played.at} />
          <AlertRow title="With the change" of={played.after} until={played.at} />
        </dl>
      )}
    </section>
  );
}

function Outcome({ played: { before, after } }: { readonly played: Played }): ReactElement | null {
  if (typeof before === 'string' || typeof after === 'string') return null;
  const isSame = before.isWhole && after.isWhole && before.times.length === after.times.length;
  const strong = `${countText(after)}${isSame ? ', the same as before' : ` instead of ${countText(before)}`}.`;
  return (
    <p role="status" className="mt-2">
      <Sentence parts={[`With this change, the task would have raised `, { strong }]} />
    </p>
  );
}

async function alertsOf({ script, dbrps, vars }: Version, data: TryData, nowMs: number): Promise<Played['before']> {
  const { outcome } = await tryScript({
    script,
    type: null,
    dbrps,
    vars,
    ...data,
    nowMs,
    limits: { timeMs: longestMs },
  });
  if (outcome.kind === 'refused') return outcome.message;
  const raised = outcome.alerts.filter(({ level, isInhibited }) => level !== 'OK' && !isInhibited);
  const times = raised.map(({ timeNs }) => Number(timeNs / 1_000_000n));
  return outcome.taskError ?? { times, isWhole: outcome.isComplete && outcome.cutAlerts === 0 };
}

function AlertRow({
  title,
  of,
  until,
}: {
  readonly title: string;
  readonly of: Played['before'];
  readonly until: number;
}): ReactElement {
  return (
    <>
      <dt className="text-xs text-ink-2">{title}</dt>
      <dd className="relative h-5 rounded-xs bg-sunken shadow-line" aria-hidden="true">
        {typeof of !== 'string' &&
          of.times.map((at, index) => (
            <span
              key={`${at} ${index}`}
              className="absolute inset-y-0.5 w-0.5 bg-critical"
              style={{ left: `${Math.min(100, Math.max(0, 100 - ((until - at) / hourMs) * 100))}%` }}
            />
          ))}
      </dd>
      <dd className="num text-xs">{countText(of)}</dd>
    </>
  );
}

function countText(of: Played['before']): string {
  if (typeof of === 'string') return `does not run: ${of}`;
  return `${of.isWhole ? '' : 'at least '}${counted(of.times.length, 'alert')}`;
}
