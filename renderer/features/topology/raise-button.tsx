/** Raises an alert on the topic that the map shows, and ends it. */
import { BellOff, BellRing } from 'lucide-react';
import type { ReactElement } from 'react';
import { readCatalog } from '../../shared/api/catalog.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost, useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { shownTopic } from '../../state/selectors/topics.ts';
import { Button } from '../../ui/button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { busyHost, triggerFor, type Trigger } from './topic-trigger.ts';

/** The host that the lessons and the manual use too. */
const usualHost = 'web-03';

/** The made-up series that this button has started, by name. They outlast a change of screens. */
const started = new Map<string, Extract<Trigger, { kind: 'series' }>>();

export function RaiseButton({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const wanted = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const [actions, api, members] = [useActions(), useMemberApi(), useAnswering()];
  const [isLab, isPast] = [useIsLab(), useIsPast()];
  const topic = shownTopic(host, wanted)?.topic;
  if (!isLab || isPast || host.data.hosts.length === 0) return null;
  const hosts = host.data.hosts.filter(({ incident }) => incident !== null);
  const series = [...started.values()].filter(({ raise }) => host.series?.some(({ text }) => text === raise.text));
  const count = hosts.length + series.length;
  const raise = async (): Promise<unknown> => {
    const [member] = members;
    // An exercise is about a busy host, even if no task would notice it.
    if (topic === undefined || member === undefined || host.exercise !== undefined)
      return actions.incident(usualHost, 'hot');
    const catalogs = await Promise.all(
      members.map((name) =>
        readCatalog(
          { get: (path, schema) => api.read(name, path, schema), now: Date.now(), onProgress: () => undefined },
          null,
        ),
      ),
    );
    const tasks = catalogs.flatMap((catalog) => (catalog.ok ? catalog.value.tasks : []));
    const trigger = tasks.length === 0 ? busyHost : triggerFor(topic, tasks);
    if (trigger.kind === 'incident') return actions.incident(usualHost, trigger.incident);
    if (trigger.kind === 'test') return actions.testAlert(topic, member);
    started.set(trigger.raise.name, trigger);
    if (!(await actions.writeSeries(trigger.raise.name, trigger.raise.text, trigger.place))) return null;
    return showNote({
      title: `The lab makes up data for ${topic}.`,
      text: 'Data, Own lines shows it, and can stop it.',
    });
  };
  const end = (): Promise<unknown> =>
    Promise.all([
      ...hosts.map((one) => actions.incident(one.host, null)),
      ...series.map((one) => actions.writeSeries(one.end.name, one.end.text, one.place)),
    ]);
  return (
    <Button
      large={isLarge}
      icon={count === 0 ? BellRing : BellOff}
      onClick={async () => void (await (count === 0 ? raise() : end()))}
    >
      {count === 0 ? 'Raise an alert' : count === 1 ? 'End the alert' : 'End the alerts'}
    </Button>
  );
}
