/** Knows which handlers can't deliver at present, which have refused a test, and which have made good their losses. */
import { handlerBacklogs, type HandlerBacklog } from '../../../alerts/delivery/handler-backlogs.ts';
import type { HandlerSpec } from '../../../alerts/model/event.ts';
import { textHash } from '../../../alerts/model/murmur3.ts';
import type { AlertsState } from '../../../alerts/state.ts';
import { shownTopic } from '../../../base/script-topic.ts';
import { isObject } from '../../../base/shape.ts';
import { finding, harmlessCause, type Warning } from '../../../health/warnings/warning.ts';
import type { standingFailures } from '../firing.ts';
import { topicsBehind } from '../shown-topics.ts';
import type { StoreLink } from '../store-link.ts';

/** `version` tells when the handler has been edited. `cause` holds no secret. */
type RefusedTest = Readonly<Record<'topic' | 'handler' | 'version' | 'cause', string>> & { readonly wallMs: number };
type Named = { readonly topic: string; readonly handler: string };

const [table, rowKey] = ['refused-tests', 'all'];
const keyOf = ({ topic, handler }: Named): string => `${shownTopic(topic)}/${handler}`;
const versionOf = ({ kind, options }: HandlerSpec): string => textHash(JSON.stringify([kind, options]));
const isTest = (row: unknown): row is RefusedTest =>
  isObject(row) && ['topic', 'handler', 'version', 'cause'].every((key) => typeof row[key] === 'string');

export class Refusals {
  readonly #store: Pick<StoreLink, 'commit'>;
  #tests: readonly RefusedTest[];
  /** The handlers that were behind at the last review. */
  #behind: ReadonlySet<string> = new Set();
  /** The handlers that have been behind, and whose alerts may be on their way again. */
  readonly #mending = new Set<string>();
  /** How many events each handler had given up on when all that it lacked had been sent again. */
  readonly #madeGood = new Map<string, number>();

  constructor(store: Pick<StoreLink, 'row' | 'commit'>) {
    this.#store = store;
    const saved = store.row(table, rowKey);
    this.#tests = Array.isArray(saved) ? saved.filter(isTest) : [];
  }

  noteTest(spec: HandlerSpec, error: string | null, wallMs: number): void {
    const { topic, id: handler } = spec;
    const test = { topic, handler, version: versionOf(spec), cause: harmlessCause(error) ?? '', wallMs };
    this.#keepTests([...this.#tests.filter((one) => keyOf(one) !== keyOf(test)), ...(error === null ? [] : [test])]);
  }

  /** Returns the error of each handler that can't deliver, by `topic/handler`. */
  review(state: AlertsState, standing: ReturnType<typeof standingFailures>): ReadonlyMap<string, string> {
    const backlogs = handlerBacklogs(state);
    this.#behind = new Set(standing.map(keyOf));
    for (const key of this.#behind) this.#mending.add(key);
    for (const one of backlogs) if (hasNewLoss(one, this.#madeGood)) this.#mending.add(keyOf(one));
    if (this.#mending.size + this.#tests.length > 0) this.#noteAcceptances(state, backlogs);
    return new Map([
      ...this.#tests.map((one) => [keyOf(one), `it has refused a test${inBrackets(one.cause)}`] as const),
      ...standing.map((one) => [keyOf(one), one.error ?? ''] as const),
      ...backlogs.filter(({ isFailing }) => isFailing).map((one) => [keyOf(one), one.waitingError ?? ''] as const),
    ]);
  }

  warnings(): readonly Warning[] {
    return this.#tests.map((one) => ({
      ...finding(
        'alerts-refused',
        [keyOf(one)],
        `the handler ${one.handler} of ${one.topic} has failed to deliver its last test${inBrackets(one.cause)}`,
      ),
      remedy: 'Repair the receiver or the handler, then send another test from the same member.',
    }));
  }

  /** The handlers' backlogs, without the losses that have been made good. */
  backlogs(state: AlertsState): readonly HandlerBacklog[] {
    return handlerBacklogs(state).map((one) => {
      const madeGood = this.#madeGood.get(keyOf(one)) ?? 0;
      const { count } = one.givenUp;
      return { ...one, givenUp: { ...one.givenUp, count: count < madeGood ? count : count - madeGood } };
    });
  }

  /** Whether alerts have been sent again since the start, and no receiver lacks any. */
  get isAllMadeGood(): boolean {
    return this.#madeGood.size > 0 && this.#behind.size === 0;
  }

  /** An alert that a newer level has overtaken stays lost, so only one that has arrived after its failure counts. */
  #noteAcceptances(state: AlertsState, backlogs: readonly HandlerBacklog[]): void {
    const acceptedMs = new Map<string, number>();
    for (const { topic, results } of state.history.open.changes())
      for (const { handler, ms } of results.filter(({ outcome }) => outcome === 'accepted')) {
        const key = keyOf({ topic, handler });
        acceptedMs.set(key, Math.max(ms, acceptedMs.get(key) ?? 0));
      }
    for (const key of this.#mending) {
      const { waiting = 0, givenUp } = backlogs.find((one) => keyOf(one) === key) ?? {};
      if (this.#behind.has(key) || waiting > 0) continue;
      this.#mending.delete(key);
      const lostMs = givenUp?.count ? state.wallMs - givenUp.agoMs : 0;
      if (state.history.open.resentMs(key) > lostMs) this.#madeGood.set(key, givenUp?.count ?? 0);
    }
    const stands = (test: RefusedTest): boolean =>
      (acceptedMs.get(keyOf(test)) ?? 0) < test.wallMs &&
      topicsBehind(state, test.topic)
        .flatMap((topic) => state.handlers.get(topic) ?? [])
        .some(({ spec, isDeleted }) => !isDeleted && spec.id === test.handler && versionOf(spec) === test.version);
    if (!this.#tests.every(stands)) this.#keepTests(this.#tests.filter(stands));
  }

  #keepTests(value: readonly RefusedTest[]): void {
    this.#tests = value;
    this.#store.commit({ durability: 'group', writes: [{ table, key: rowKey, value }] });
  }
}

const inBrackets = (cause: string): string => (cause === '' ? '' : ` (${cause})`);

function hasNewLoss(backlog: HandlerBacklog, madeGood: ReadonlyMap<string, number>): boolean {
  const { count, agoMs } = backlog.givenUp;
  return count !== (madeGood.get(keyOf(backlog)) ?? 0) && agoMs < 3_600_000;
}
