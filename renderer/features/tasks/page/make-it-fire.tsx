/** Makes one task fire with made-up data, and says what has become of its alert. */
import { BellOff, BellRing, Check, CircleX, Hourglass } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { eventAccounts, obstacleOf } from '../../../../electron/contract/alert-account.ts';
import { publishedAt } from '../../../../electron/contract/alert-times.ts';
import {
  incidentRule,
  isMadeFrom,
  ruleIncidents,
  shortTimesText,
} from '../../../../electron/contract/shipped-rules.ts';
import type { HostState } from '../../../../electron/contract/state.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanBreak, useHost, useIsLost } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { useTaskIncidents } from '../../../shared/make-it-fire/use-task-incidents.ts';
import { clock, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Icon } from '../../../ui/icon.tsx';
import { SaveIncidentAsTest } from '../view/save-as-test.tsx';

/** The made-up data that makes one task fire. */
export interface Simulation {
  readonly task: string;
  readonly fire: () => Promise<void>;
  /** Null unless the lab is writing that data. */
  readonly end: (() => Promise<void>) | null;
  /** Describes the ready-made incident that is going on. */
  readonly incident: string | null;
  /** The last attempt. `refusal` says why the task can't be made to fire. */
  readonly tried: { readonly at: number; readonly refusal: string | null } | null;
}

/**
 * There are two ways to make a task fire. A ready-made rule has an incident on a sample host, which fires within half a
 * minute. For any other task, the lab makes up a series.
 */
export function useSimulation(task: string, script: string): Simulation {
  const incidents = useTaskIncidents();
  const actions = useActions();
  const hosts = useHost(({ data }) => data.hosts);
  const [tried, setTried] = useState<Simulation['tried']>(null);
  const openSeries = incidents.open.find((incident) => incident.task === task);

  // The ready-made rule that the task was made from, if any. A host's `incident` is the name of such a rule.
  const rule = useMemo(
    () => incidentRule.options.find((id) => isMadeFrom(id, shippedScript(id), { id: task, script })),
    [task, script],
  );
  const affectedHost = hosts.find(({ incident }) => incident === rule);
  const host = (affectedHost ?? preferredHost(hosts))?.host;

  const idle = { task, tried, incident: null, end: null };
  const fireWithSeries = async () => setTried({ at: wallNow(), refusal: await incidents.raiseTask(task) });

  // A series that the lab is writing already must be ended as a series, even for a ready-made rule.
  if (openSeries !== undefined) return { ...idle, fire: fireWithSeries, end: () => incidents.end(openSeries) };
  if (rule === undefined || host === undefined) return { ...idle, fire: fireWithSeries };

  const fireOnHost = (): Promise<void> => {
    setTried({ at: wallNow(), refusal: null });
    return actions.incident(host, rule);
  };

  if (affectedHost === undefined) return { ...idle, fire: fireOnHost };

  const incident = `${host} ${ruleIncidents[rule].does}. Meanwhile the lab shortens ${shortTimesText(rule)}.`;
  return { task, tried, incident, fire: fireOnHost, end: () => actions.incident(host, null) };
}

/** A calm host if there is one, and preferably the usual web-03. */
function preferredHost(hosts: HostState['data']['hosts']) {
  const calm = hosts.filter(({ incident }) => incident === null);
  return calm.find(({ host }) => host === 'web-03') ?? calm[0] ?? hosts[0];
}

interface FireButtonProps {
  readonly simulation: Simulation;
  /** Why the task can't be made to fire now. Null if it can. */
  readonly whyOff: string | null;
  readonly onFire: () => Promise<void>;
}

/** Starts or ends the simulation. Only a lab has this button. */
export function FireButton({ simulation: { end }, whyOff, onFire }: FireButtonProps): ReactElement | null {
  const isLost = useIsLost();
  const { isSlim } = useFrame();
  if (!useCanBreak()) return null;

  const { name, icon, run, obstacle } =
    end === null
      ? { name: 'Make it fire', icon: BellRing, run: onFire, obstacle: whyOff }
      : { name: 'End the alert', icon: BellOff, run: end, obstacle: null };

  return (
    <Button
      look="ghost"
      icon={icon}
      isOff={isLost || obstacle !== null}
      aria-label={name}
      title={obstacle ?? name}
      onClick={() => run()}
    >
      {!isSlim && name}
    </Button>
  );
}

interface SimulationNoteProps {
  readonly simulation: Simulation;
  /** The task as the members run it. */
  readonly saved: ListedTask | undefined;
  readonly className: string;
}

const progressLooks = {
  waiting: { icon: Hourglass, ink: 'text-ink-2' },
  delivered: { icon: Check, ink: 'text-alive' },
  failed: { icon: CircleX, ink: 'text-dead' },
};

/** Says how far the simulated alert has got. */
export function SimulationNote({ simulation, saved, className }: SimulationNoteProps): ReactElement | null {
  const isIdle = simulation.tried === null && simulation.end === null;
  const host = useHost((state) => (isIdle ? null : state));
  const progress = host && describeProgress(host, simulation);
  if (progress === null) return null;

  const { icon, ink } = progressLooks[progress.state];
  const { tried } = simulation;

  return (
    <div className={classes('flex items-center gap-2', className)}>
      <p role="status" aria-label="The simulated alert" className="flex gap-1.5 text-xs wrap-anywhere">
        <Icon of={icon} size={14} className={classes('mt-px shrink-0', ink)} />
        {simulation.incident} {progress.text}
      </p>
      {saved !== undefined && tried !== null && progress.isRaised === true && (
        <SaveIncidentAsTest task={saved} sinceMs={tried.at} />
      )}
    </div>
  );
}

interface Progress {
  readonly state: keyof typeof progressLooks;
  readonly text: string;
  /** True once the data has made the rule fire. */
  readonly isRaised?: true;
}

function describeProgress(host: HostState, { task, tried, end }: Simulation): Progress | null {
  if (typeof tried?.refusal === 'string') return { state: 'failed', text: tried.refusal };

  // An event's own time is that of its data, which may lie before the attempt. So the time of its publication counts.
  const triedAt = tried?.at ?? 0;
  const account = eventAccounts(host).find(({ alert }) => alert.task === task && publishedAt(alert) >= triedAt);
  if (account === undefined) {
    const text = 'The lab writes simulated data. The rule fires as soon as its own times allow.';
    return end === null ? null : { state: 'waiting', text };
  }

  const { alert, fate, senders, sentAt } = account;
  const event = `${alert.level} ${alert.event}`;
  if (fate === 'delivered') {
    const where = alert.deliveries.length > 0 ? ' It is in the inbox.' : '';
    const by = senders.length > 0 ? ` by ${listed(senders)}` : '';
    return {
      state: 'delivered',
      isRaised: true,
      text: `${event} was delivered${by} at ${clock(sentAt ?? alert.at)}.${where}`,
    };
  }

  const isUnderWay = fate === 'waiting' && account.error === '';
  const obstacle = obstacleOf(host, account) || 'its delivery is unknown';
  return { state: isUnderWay ? 'waiting' : 'failed', isRaised: true, text: `${event} was raised, but ${obstacle}.` };
}
