/** What the members say is firing and has happened, for tests and demo scenes. Both follow from the lab's events. */
import { handlerResults } from '../../electron/contract/handler-results.ts';
import type { HostState } from '../../electron/contract/state.ts';
import { compileMatch } from '../../member/alerts/matchers/matching.ts';
import { readTagTerms } from '../../member/alerts/matchers/tag-terms.ts';
import type { FiringAlert } from '../../member/api/firing.ts';
import type { HistorySummary } from '../../member/api/history-summary.ts';
import type { HistoryChange, HistoryPage } from '../../member/api/history.ts';
import { grouped } from '../../member/base/values/grouped.ts';
import type { FakeAnswers } from './fake-api.ts';

export function fakeFiring(state: HostState): FakeAnswers {
  const { alerts } = state;
  const firing = (): readonly FiringAlert[] =>
    [...new Map(alerts.toReversed().map((alert) => [`${alert.topic} ${alert.event}`, alert])).values()].flatMap(
      ({ topic, event: id, level, at, task, facts }) =>
        level === 'OK'
          ? []
          : {
              topic,
              id,
              level,
              message: `${id} is ${level}`,
              since: new Date(at).toISOString(),
              task,
              tags: facts?.tags ?? {},
              delivery: 'delivered',
            },
    );
  return {
    'GET /alerts/firing': () => ({ alerts: firing() }),
    'GET /alerts/history': ({ query }) => history(state, query),
    'GET /alerts/history/summary': ({ query }) => summary(history(state, query)),
    'POST /alerts/send-again': () => undefined,
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
  };
}

/** It has one page, and ignores the times of a search. */
function history({ alerts, members }: HostState, query: URLSearchParams): HistoryPage {
  const all = alerts.map((alert, index): HistoryChange => {
    const { key, topic, event: id, level, at, task, facts } = alert;
    const time = new Date(at).toISOString();
    const handlers = handlerResults(alert).flatMap(({ handler, acceptedBy }) =>
      acceptedBy.map((member) => ({ handler, kind: 'post', outcome: 'accepted' as const, time, member })),
    );
    return {
      kind: 'change',
      key,
      time,
      'event-time': time,
      topic,
      id,
      task,
      tags: facts?.tags ?? {},
      level,
      'previous-level': alerts.slice(index + 1).find(({ event }) => event === id)?.level ?? 'OK',
      message: `${id} is ${level}`,
      outcome: handlers.length > 0 ? 'accepted' : 'unknown',
      handlers,
      repeats: 0,
      'held-repeats': 0,
    };
  });
  const [topic = '', id = '', task = '', outcome] = ['topic', 'id', 'task', 'outcome'].map(
    (name) => query.get(name) ?? '',
  );
  const tags = readTagTerms(query.getAll('tag'));
  const isWanted = compileMatch({ topic, id, task, ...(tags.ok ? tags.value : { tags: {} }) });
  return {
    entries: all.filter((change) => isWanted(change) && (outcome === '' || change.outcome === outcome)),
    next: null,
    oldest: all.at(-1)?.time ?? null,
    members: Object.fromEntries(members.map((member) => [member.id ?? member.name, member.api])),
    'not-asked': [],
  };
}

/** It counts incidents and pages, and knows no durations. */
function summary({ entries, members, oldest }: HistoryPage): HistorySummary {
  const changes = entries.filter((entry) => entry.kind === 'change');
  const rules = Array.from(
    grouped(changes, ({ task }) => task),
    ([task, own]) => {
      const incidents = own.filter((one) => one['previous-level'] === 'OK' && one.level !== 'OK').length;
      const sent = own.filter(({ outcome }) => outcome === 'accepted');
      const pages = sent.filter(({ level }) => level === 'CRITICAL').length;
      const unknown = { 'median-ms': null, 'longest-ms': null, 'median-acknowledge-ms': null };
      const none = { acknowledged: 0, flapping: 0, 'flapping-alerts': [] };
      return { task, topic: '', incidents, open: incidents, pages, sent: sent.length, ...unknown, ...none };
    },
  );
  const since = oldest ?? new Date(0).toISOString();
  return { since, until: changes[0]?.time ?? since, rules, members, 'not-asked': [] };
}
