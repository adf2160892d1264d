/** Makes one task fire with made-up data, and says what has become of its alert. */
import { BellOff, BellRing, Check, CircleX, Hourglass, type LucideIcon } from 'lucide-react';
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
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanBreak, useHost, useIsLost } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { useTaskIncidents } from '../../../shared/rules/use-task-incidents.ts';
import { clock, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Icon } from '../../../ui/icon.tsx';

export interface Firing {
  readonly task: string;
  readonly fire: () => Promise<void>;
  /** Null unless the lab is writing the data that makes the task fire. */
  readonly end: (() => Promise<void>) | null;
  /** Describes the ready-made incident that is going on. */
  readonly incident: string | null;
  /** The last attempt. `refusal` says why the task can't be made to fire. */
  readonly tried: { readonly at: number; readonly refusal: string | null } | null;
}

/** A ready-made rule has an incident of its own, which fires within half a minute. */
export function useFiring(task: string, script: string): Firing {
  const incidents = useTaskIncidents();
  const actions = useActions();
  const hosts = useHost(({ data }) => data.hosts);
  const [tried, setTried] = useState<Firing['tried']>(null);
  const open = incidents.open.find((one) => one.task === task);

  const rule = useMemo(
    () => incidentRule.options.find((one) => isMadeFrom(one, shippedScript(one), { id: task, script })),
    [task, script],
  );
  const calm = hosts.filter(({ incident }) => incident === null);
  const hit = hosts.find(({ incident }) => incident === rule);
  const host = (hit ?? calm.find((one) => one.host === 'web-03') ?? calm[0] ?? hosts[0])?.host;

  if (rule === undefined || host === undefined || open !== undefined)
    return {
      task,
      tried,
      incident: null,
      fire: async () => setTried({ at: wallNow(), refusal: await incidents.raiseTask(task) }),
      end: open === undefined ? null : () => incidents.end(open),
    };

  return {
    task,
    tried,
    incident:
      hit === undefined
        ? null
        : `${host} ${ruleIncidents[rule].does}. Meanwhile the lab shortens ${shortTimesText(rule)}.`,
    fire: () => {
      setTried({ at: wallNow(), refusal: null });
      return actions.incident(host, rule);
    },
    end: hit === undefined ? null : () => actions.incident(host, null),
  };
}

interface FireButtonProps {
  readonly of: Firing;
  readonly whyOff: string | null;
  /** Replaces `of.fire`, for example to save first. */
  readonly fire?: () => Promise<void>;
}

/** Only a lab makes up data. */
export function FireButton({ of, whyOff, fire = of.fire }: FireButtonProps): ReactElement | null {
  const isLost = useIsLost();
  const { isSlim } = useFrame();
  if (!useCanBreak()) return null;
  const name = of.end === null ? 'Make it fire' : 'End the alert';
  return (
    <Button
      look="ghost"
      icon={of.end === null ? BellRing : BellOff}
      isOff={isLost || (of.end === null && whyOff !== null)}
      aria-label={name}
      title={(of.end === null ? whyOff : null) ?? name}
      onClick={() => (of.end ?? fire)()}
    >
      {!isSlim && name}
    </Button>
  );
}

export function FiringNote({
  of,
  className,
}: {
  readonly of: Firing;
  readonly className: string;
}): ReactElement | null {
  const host = useHost((state) => (of.tried === null && of.end === null ? null : state));
  const news = host && newsOf(host, of);
  if (news === null) return null;
  const [icon, tone, text] = news;
  return (
    <p
      role="status"
      aria-label="The simulated alert"
      className={classes('flex gap-1.5 text-xs wrap-anywhere', className)}
    >
      <Icon of={icon} size={14} className={classes('mt-px shrink-0', tone)} />
      {of.incident} {text}
    </p>
  );
}

function newsOf(host: HostState, { task, tried, end }: Firing): readonly [LucideIcon, string, string] | null {
  if (typeof tried?.refusal === 'string') return [CircleX, 'text-dead', tried.refusal];
  // An event has the time of its data, which for a query is the start of its period.
  const account = eventAccounts(host).find(
    ({ alert }) => alert.task === task && publishedAt(alert) >= (tried?.at ?? 0),
  );
  if (account === undefined)
    return (
      end && [Hourglass, 'text-ink-2', 'The lab writes simulated data. The rule fires as soon as its own times allow.']
    );
  const { alert, fate, senders, sentAt } = account;
  const what = `${alert.level} ${alert.event}`;
  if (fate === 'delivered') {
    const where = alert.deliveries.length > 0 ? ' It is in the inbox.' : '';
    const by = senders.length > 0 ? ` by ${listed(senders)}` : '';
    return [Check, 'text-alive', `${what} was delivered${by} at ${clock(sentAt ?? alert.at)}.${where}`];
  }
  const isUnderWay = fate === 'waiting' && account.error === '';
  const text = `${what} was raised, but ${obstacleOf(host, account) || 'its delivery is unknown'}.`;
  return isUnderWay ? [Hourglass, 'text-ink-2', text] : [CircleX, 'text-dead', text];
}
