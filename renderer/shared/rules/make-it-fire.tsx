/** Makes one task fire with made-up data, and says what has become of its alert. */
import { BellOff, BellRing, Check, CircleX, Hourglass, type LucideIcon } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { eventAccounts, obstacleOf } from '../../../electron/contract/alert-account.ts';
import { publishedAt } from '../../../electron/contract/alert-times.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { clock, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { wallNow } from '../../ui/clock.ts';
import { Icon } from '../../ui/icon.tsx';
import { useCanBreak, useHost, useIsLost } from '../app/lab-context.tsx';
import { useTaskIncidents } from './use-task-incidents.ts';

export interface Firing {
  readonly task: string;
  readonly fire: () => Promise<void>;
  /** Null unless the lab is writing the data that makes the task fire. */
  readonly end: (() => Promise<void>) | null;
  /** The last attempt. `refusal` says why the task can't be made to fire. */
  readonly tried: { readonly at: number; readonly refusal: string | null } | null;
}

export function useFiring(task: string): Firing {
  const incidents = useTaskIncidents();
  const [tried, setTried] = useState<Firing['tried']>(null);
  const open = incidents.open.find((one) => one.task === task);
  return {
    task,
    fire: async () => setTried({ at: wallNow(), refusal: await incidents.raiseTask(task) }),
    end: open === undefined ? null : () => incidents.end(open),
    tried,
  };
}

interface FireButtonProps {
  readonly of: Firing;
  readonly whyOff: string | null;
  /** Replaces `of.fire`, for example to save first. */
  readonly fire?: () => Promise<void>;
  /** The classes of its text, which a narrow bar may hide. */
  readonly textClass?: string;
}

/** Only a lab makes up data. */
export function FireButton({ of, whyOff, fire = of.fire, textClass }: FireButtonProps): ReactElement | null {
  const isLost = useIsLost();
  if (!useCanBreak()) return null;
  const name = of.end === null ? 'Make it fire' : 'End the alert';
  return (
    <Button
      icon={of.end === null ? BellRing : BellOff}
      isOff={isLost || (of.end === null && whyOff !== null)}
      aria-label={name}
      title={(of.end === null ? whyOff : null) ?? name}
      onClick={() => (of.end ?? fire)()}
    >
      <span className={textClass}>{name}</span>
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
      aria-label="The made-up alert"
      className={classes('flex gap-1.5 text-xs wrap-anywhere', className)}
    >
      <Icon of={icon} size={14} className={classes('mt-px shrink-0', tone)} />
      {text}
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
      end && [Hourglass, 'text-ink-2', 'The lab writes made-up data. The rule fires as soon as its own times allow.']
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
