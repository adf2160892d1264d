import { memberId, type MemberId } from '../../base/cluster/ids.ts';
import { ok } from '../../base/errors/result.ts';
import type { MemberStatus } from '../../base/cores/observation.ts';
import type {
  AlertsEvent,
  AlertsOptions,
  AlertsOutput,
  AlertsTable,
  MembersView,
  RestoredTables,
} from '../step/alerts-io.ts';
import { createAlerts, type Alerts } from '../alerts.ts';
import type { HandlerEffect, HandlerSpec, MatchContext } from '../model/event.ts';
import type { AttemptFailure } from '../model/handler-port.ts';
import { ownersOf } from '../../base/cluster/owner-ranking.ts';
import type { AlertsState } from '../state.ts';

export const A = memberId('f74f3547-efaf-4e6e-8b05-fb12b19f8287');
export const B = memberId('13eeefdd-41b5-453f-928e-cb9c55fd2a5d');
export const C = memberId('00000000-0000-4000-8000-000000000001');

export function handler(
  topic: string,
  id: string,
  kind = 'post',
  options: HandlerSpec['options'] = null,
  match = '',
): HandlerSpec {
  return { id, topic, kind, options, match };
}

/** Named `match` functions, which tests use instead of lambdas. */
const matches: Readonly<Record<string, (context: MatchContext) => boolean>> = {
  changed: ({ changed }) => changed,
  critical: ({ level }) => level === 3,
};

function effectOf(spec: HandlerSpec): HandlerEffect {
  const topics = spec.options?.['topics'];
  if (spec.kind === 'publish' && Array.isArray(topics)) return { kind: 'publish', topics: topics.map(String) };
  if (spec.kind !== 'aggregate') return { kind: 'send', concurrency: 64, timeoutMs: 30_000 };
  return {
    kind: 'aggregate',
    intervalNs: 1_000_000_000n,
    topic: 'sum',
    event: 'sum',
    message: (count) => `${count} events`,
  };
}

/** One instance of the alerts core, which a test drives step by step. Time passes only when the test advances it. */
export class Bench {
  readonly #alerts: Alerts;
  nowMs = 1000;
  /** How far the wall clock has been set forward, in total. */
  setForwardMs = 0;
  /** Outputs of the last step. */
  outputs: readonly AlertsOutput[] = [];

  constructor(self: MemberId = A, restored: RestoredTables = {}, options: Partial<AlertsOptions> = {}) {
    this.#alerts = createAlerts(
      {
        self,
        persistTopics: true,
        handlerRetryForMs: 86_400_000,
        prepareHandler: (spec) => {
          const match = matches[spec.match];
          return ok({ effect: effectOf(spec), matches: match === undefined ? null : (context) => ok(match(context)) });
        },
        ...options,
      },
      restored,
      (table, key) => new Map(restored[table as AlertsTable] ?? []).get(key),
    );
  }

  get state(): AlertsState {
    return this.#alerts.state;
  }

  get nextDeadlineMs(): number {
    return this.#alerts.nextDeadline();
  }

  step(event: AlertsEvent): readonly AlertsOutput[] {
    this.outputs = this.#alerts.step(event, {
      nowMs: this.nowMs,
      wallMs: 1_700_000_000_000 + this.nowMs + this.setForwardMs,
    });
    return this.outputs;
  }

  /** Advances time, waking the core every 100 ms. Returns all outputs. */
  pass(ms: number): readonly AlertsOutput[] {
    const outputs: AlertsOutput[] = [];
    const end = this.nowMs + ms;
    while (this.nowMs < end) {
      this.nowMs = Math.min(end, this.nowMs + 100);
      outputs.push(...this.step({ kind: 'wake' }));
    }
    return outputs;
  }

  /** Puts this member into a fully synced cluster of A, B and C. */
  join(changes: Partial<MembersView> = {}, statuses: Partial<Record<MemberId, MemberStatus>> = {}): void {
    this.step({ kind: 'members', view: view(changes, statuses) });
    for (let calls = sends(this.outputs); calls.length > 0; calls = sends(this.outputs)) {
      const [first] = calls;
      if (first?.message.kind !== 'sync') break;
      for (const { to, token, message } of calls) {
        // The peer asks for a sync too.
        if (message.kind === 'sync') this.step({ kind: 'request', from: to, token: 0, message });
        this.step(emptySync(to, token));
      }
    }
    // If a copy of an event was sent before the sync ended, the core doesn't handle it straight away. Advance the
    // clock, so that any copies the test creates from here on count as sent after the sync.
    this.nowMs += 10;
  }

  attempts(): readonly string[] {
    return attempts(this.outputs);
  }

  /**
   * Answers the last step's `ask` requests on behalf of the other owners, saying that they have never seen those
   * events.
   */
  knowNothing(): readonly AlertsOutput[] {
    return sends(this.outputs).flatMap(({ to, token, message }) => {
      if (message.kind !== 'ask') return [];
      const states = message.keys.map((key) => ({ key, state: 'unknown' as const }));
      return this.step({
        kind: 'answer',
        from: to,
        token,
        message: { kind: 'states', states, registers: [], held: [] },
      });
    });
  }

  /** Completes all handler attempts that the last step started. */
  endAttempts(failure: AttemptFailure | null = null): readonly AlertsOutput[] {
    const ended: AlertsOutput[] = [];
    for (const output of this.outputs)
      if (output.kind === 'attempt')
        ended.push(...this.step({ kind: 'attempted', attempt: output.attempt, failure, durationMs: 1 }));
    return ended;
  }
}

export function emptySync(from: MemberId, token: number): AlertsEvent {
  return {
    kind: 'answer',
    from,
    token,
    message: { kind: 'sync-part', registers: [], completions: [], deletions: [], next: null },
  };
}

export function view(
  changes: Partial<MembersView> = {},
  statuses: Partial<Record<MemberId, MemberStatus>> = {},
): MembersView {
  return {
    isInitialized: true,
    isWaiting: false,
    members: [A, B, C].map((id) => ({ id, status: statuses[id] ?? 'alive', mayOwn: true })),
    ownersVersion: 1,
    redundancy: 2,
    delayPerMemberMs: 2000,
    fullSyncIntervalMs: 300_000,
    ...changes,
  };
}

/** The name of a topic that has these owners, in this order. */
export function topicOwnedBy(...owners: readonly MemberId[]): string {
  for (let i = 0; ; i++) {
    const ranked = ownersOf(`topic-${i}`, [A, B, C], owners.length).map(({ id }) => id);
    if (ranked.join() === owners.join()) return `topic-${i}`;
  }
}

export function sends(outputs: readonly AlertsOutput[]): readonly Extract<AlertsOutput, { kind: 'send' }>[] {
  return outputs.flatMap((output) => (output.kind === 'send' ? [output] : []));
}

export function attempts(outputs: readonly AlertsOutput[]): readonly string[] {
  return outputs.flatMap((output) =>
    output.kind === 'attempt'
      ? [`${output.handler.id} ${output.event.id} ${output.event.previousLevel}>${output.event.level}`]
      : [],
  );
}

/** Returns the kinds of the outputs in order, excluding observations. */
export function order(outputs: readonly AlertsOutput[]): readonly string[] {
  return outputs.flatMap((output) => {
    if (output.kind === 'observe') return [];
    if (output.kind === 'persist') return [`persist ${output.batch.durability}`];
    if (output.kind === 'send' || output.kind === 'acknowledge') return [`${output.kind} ${output.message.kind}`];
    return [output.kind];
  });
}

export function observed(outputs: readonly AlertsOutput[]): readonly string[] {
  return outputs.flatMap((output) => {
    if (output.kind !== 'observe') return [];
    const { observation } = output;
    if (observation.kind === 'duplicate-dropped' || observation.kind === 'owner-asking')
      return [`${observation.kind} ${observation.reason}`];
    if (observation.kind === 'handled') return [`handled ${observation.cause ?? ''}`.trim()];
    return [observation.kind];
  });
}
