/** A connection’s card that says how many alerts are firing, and from where. It opens *Firing*. */
import { Bell, ChevronRight } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { useFiring, type ClusterFiring } from '../../../shared/alerts/use-firing.ts';
import { goTo } from '../../../shared/app/session.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { counted, figure, inWords } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';

export function FiringSummary(): ReactElement {
  const firing = useFiring();
  const { incidents: alerts, topics } = firing;
  const origins = useMemo(() => describeOrigins(alerts ?? []), [alerts]);
  const undelivered = alerts?.filter(({ delivery }) => delivery === 'failing' || delivery === 'waiting').length ?? 0;
  const progress = `${figure(topics.all - topics.unread)} of ${counted(topics.all, 'topic')} read so far`;

  return (
    <button
      type="button"
      onClick={() => goTo('alerts', 'firing')}
      className="flex gap-2 border-b border-line-1 px-4 py-3 whitespace-normal -outline-offset-2 hover:bg-hover"
    >
      <Icon of={Bell} size={14} className="mt-[3px] text-ink-2" />
      <span className="grid min-w-0 flex-1 grid-cols-1 text-xs leading-5 break-words text-ink-2">
        <b className="text-sm font-semibold text-ink-1">{firingTitle(firing)}</b>{' '}
        <span>
          <Named text={topics.unread > 0 ? progress : origins} />
        </span>{' '}
        {undelivered > 0 && <span className="text-suspect">{figure(undelivered)} not delivered</span>}
      </span>
      <Icon of={ChevronRight} size={14} className="mt-[3px] text-ink-2" />
    </button>
  );
}

function firingTitle({ incidents, unreadOpen, isWhole }: ClusterFiring): string {
  // `unreadOpen` has the topics that are firing, but whose alerts have not been read. Each has at least one.
  const count = (incidents?.length ?? 0) + unreadOpen.length;
  if (count === 0) return isWhole ? 'Nothing is firing' : 'It is not known yet what is firing';

  return `${isWhole ? '' : 'At least '}${counted(count, 'alert is', 'alerts are')} firing`;
}

/** Such as `24 from dead_host, 9 from five other tasks`. An original names only the topics. */
function describeOrigins(alerts: readonly Firing[]): string {
  const areTasksKnown = alerts.every(({ task }) => task);
  const originKind = areTasksKnown ? 'task' : 'topic';

  // The handlers in a script have a topic that is named after their task, so that task is known in any case.
  const groups = grouped(alerts, (alert) => taskOfTopic(alert.topic) ?? alert[originKind]);
  const origins = Array.from(groups, ([name, group]) => ({ name, count: group.length }));
  origins.sort((a, b) => b.count - a.count);

  // Up to two origins are named. Of more, only the largest is.
  const [largest, ...others] = origins;
  if (largest === undefined || others.length <= 1) {
    return origins.map(({ name, count }) => `${figure(count)} from ${name}`).join(', ');
  }

  const rest = `${figure(alerts.length - largest.count)} from ${inWords(others.length)} other ${originKind}s`;
  return `${figure(largest.count)} from ${largest.name}, ${rest}`;
}
