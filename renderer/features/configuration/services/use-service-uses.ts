/** Finds the handlers and rules that send through each service, and how their deliveries are going. */
import { useMemo } from 'react';
import type { Problem } from '../../../../electron/contract/verdict/problem.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { sections } from '../../../../member/config/schema.ts';
import { usedEntry } from '../../../../member/handlers/assumed-services.ts';
import { destinationOf, routesOf, type Wiring } from '../../../../member/handlers/routes/routes.ts';
import { isSending, type Destination, type Route } from '../../../../member/health/routes/route.ts';
import { useBacklogs } from '../../../shared/api/backlogs.ts';
import { useAllHandlers, useLastAnswering, useSlowCatalog } from '../../../shared/api/slow-readings.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useReceivers } from '../../../shared/api/use-receivers.ts';
import { useMemberNames } from '../../../shared/app/lab-context.tsx';
import { kindOfSection, type Service } from '../../../shared/services/member-values.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { handlerProblems } from '../../../shared/verdict/handler-problems.ts';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { isFailingLine, type Delivery } from '../../../shared/alerts/delivery-summary.tsx';
import { isInUse, textOf, type Entry } from '../../../shared/services/entries.ts';

interface Sender extends Pick<Destination, 'kind' | 'entry'> {
  readonly topic: string;
  readonly handler: string;
  /** Undefined for a handler that is known without a rule. */
  readonly task?: string;
}

export interface ServiceUse {
  readonly topic: string;
  readonly handler: string;
  /** Set if the handler is in this task's script. */
  readonly script: string | undefined;
  readonly rules: readonly string[];
  readonly delivery: Delivery;
}

export interface ServiceUses {
  readonly of: (service: Service) => readonly ServiceUse[];
  /** The enabled tasks. */
  readonly tasks: readonly ListedTask[];
  /** False while some script or handler has not been read. */
  readonly isComplete: boolean;
  /** Whether all members have said what their handlers have waiting. */
  readonly knowsDeliveries: boolean;
}

const everyMs = { topic: 30_000, backlogs: 15_000, receivers: 60_000 };

export function useServiceUses(entries: readonly Entry[], chosen: string | null): ServiceUses {
  const answering = useLastAnswering();
  const member = chosen ?? answering;
  const catalog = useSlowCatalog(member).value;
  const handlers = useAllHandlers(member, everyMs.topic);
  const listed = useReceivers(undefined, { everyMs: everyMs.receivers });
  const backlogs = useBacklogs({ everyMs: everyMs.backlogs });
  const troubles = handlerProblems(useVerdict(({ problems }) => problems));
  const memberCount = useMemberNames().length;
  const globals = useStable(
    entries.filter((one) => isInUse(one) && one.options['global'] === true).map(({ section }) => section),
  );

  const { tasks, senders, isComplete } = useMemo(() => {
    const byTopic = new Map(handlers);
    const wiring: Wiring = {
      handlersOf: (topic) => (byTopic.has(topic) ? (byTopic.get(topic) ?? null) : []),
      services: { globals, obstacle: () => null },
    };
    const enabled = catalog?.tasks.filter(({ status }) => status === 'enabled') ?? [];
    const outlines = enabled.map((task) => factsOf(task).outline);
    const specs = handlers.flatMap(([, own]) => own ?? []);

    const found: readonly Sender[] = [
      ...specs.map((spec) => ({ ...destinationOf(spec, null), topic: spec.topic, handler: spec.id })),
      ...outlines.flatMap((outline) => sendersOf(routesOf(outline, wiring))),
    ];
    const isRead = catalog !== null && handlers.every(([, own]) => own !== null);
    return { tasks: enabled, senders: found, isComplete: isRead && outlines.every(({ known }) => known !== 'nothing') };
  }, [catalog, handlers, globals]);

  // A member also knows the handlers in scripts that this login may not read.
  const all: readonly Sender[] = [...senders, ...(listed?.receivers ?? [])];
  const of = (service: Service): readonly ServiceUse[] => {
    const own = all.filter((sender) => sendsThrough(sender, service, entries));
    const byHandler = grouped(own, ({ topic, handler }) => taskOfTopic(topic) ?? `${topic} ${handler}`);

    const uses = Array.from(byHandler.values(), (alike): ServiceUse => {
      const [{ topic, handler }] = alike;
      const isIt = (one: Pick<Sender, 'topic' | 'handler'>): boolean =>
        alike.some((sender) => sender.topic === one.topic && sender.handler === one.handler);
      const script = taskOfTopic(topic);
      const rules = [...new Set(alike.flatMap(({ task }) => task ?? script ?? []))];
      return {
        topic,
        handler,
        script,
        rules,
        delivery: { backlog: backlogs.rows.find(isIt), trouble: troubles.find(isIt) },
      };
    });
    return uses.sort((a, b) => b.rules.length - a.rules.length);
  };

  return { of, tasks, isComplete, knowsDeliveries: backlogs.readFrom.length === memberCount };
}

function sendersOf(routes: readonly Route[]): readonly Sender[] {
  return routes.filter(isSending).flatMap(({ task, via, levels, end }) => {
    const last = via.at(-1);
    return last === undefined || levels.length === 0
      ? []
      : { ...end.destination, topic: last.topic, handler: last.handler, task };
  });
}

function sendsThrough({ kind, entry }: Sender, { section, name }: Service, entries: readonly Entry[]): boolean {
  if (kind !== kindOfSection(section)) return false;
  if (entry !== '' || kind === 'post') return entry !== '' && entry === name;

  const { elementKey } = sections[section];
  const siblings = entries.filter((one) => one.section === section).map(({ options }) => options);
  return textOf(usedEntry(siblings, elementKey, '')?.[elementKey ?? '']) === name;
}

/** The delivery that is going worst. Undefined if none has trouble. */
export function worstDelivery(uses: readonly ServiceUse[]): Delivery | undefined {
  const deliveries = uses.map(({ delivery }) => delivery);
  const isLate = ({ backlog }: Delivery): boolean =>
    backlog !== undefined && (backlog.state === 'behind' || backlog.givenUp > 0);
  return deliveries.find(isFailingLine) ?? deliveries.find(isLate);
}

export function influxOutage({ section, name }: Service, problems: readonly Problem[]): Problem | undefined {
  if (section !== 'influxdb') return undefined;
  return problems.find(({ code, subjects }) => code === 'influxdb-unreachable' && (subjects[0] ?? name) === name);
}
