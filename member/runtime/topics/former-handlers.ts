/**
 * Deletes a former handler once it has done its work: the alerts that were open when it appeared have ended, and its
 * receiver has taken their OKs, or seems dead. The first owner of its topic does that, because an owner knows
 * what is still waiting.
 */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { isFormer, isReplaced } from '../../base/rules/former-handler.ts';
import { levelsOfMatch } from '../../handlers/routes/routes.ts';
import type { ClockPort, Timer } from '../ports.ts';
import type { HandlersApi } from './handlers-api.ts';
import type { TopicsApi } from './topics-api.ts';

const reviewMs = 5_000;
/** The handler is saved before the address changes, and an alert may open in between. A member may also be catching up. */
const collectMs = 20_000;
/** An address that has been replaced counts as dead once an OK has waited for it this long. */
const deadAfterMs = 1_800_000;

interface FormerHandlersOptions {
  readonly member: {
    readonly memberId: string;
    readonly handlers: Pick<HandlersApi, 'all' | 'delete'>;
    readonly topics: Pick<TopicsApi, 'firing' | 'owners' | 'handlerBacklogs' | 'refusedRecoveries'>;
    isBehind(): boolean;
  };
  readonly clock: Pick<ClockPort, 'nowMs' | 'startTimer'>;
  readonly onDeleted: (handler: HandlerSpec) => void;
  /** The deletion is tried again at the next review. */
  readonly onError: (handler: HandlerSpec, error: string) => void;
}

/** What one former handler is waiting for. A restart begins it anew, which can only keep the handler for longer. */
interface Duty {
  readonly sinceMs: number;
  /** The IDs of the open alerts whose OKs it is owed. */
  owed: ReadonlySet<string>;
  /** An OK between two members shows on neither, so one review is not enough. */
  wasDone: boolean;
}

export class FormerHandlers {
  readonly #options: FormerHandlersOptions;
  #duties = new Map<string, Duty>();
  #timer: Timer;

  constructor(options: FormerHandlersOptions) {
    this.#options = options;
    this.#timer = options.clock.startTimer(reviewMs, () => this.#review());
  }

  stop(): void {
    this.#timer.cancel();
  }

  #review(): void {
    const { member, clock } = this.#options;
    this.#timer = clock.startTimer(reviewMs, () => this.#review());

    const earlier = this.#duties;
    this.#duties = new Map();
    const formers = member.isBehind() ? [] : member.handlers.all().filter(isFormer);
    const firing = formers.length === 0 ? [] : member.topics.firing();
    // An OK waits while another rule has an open alert with its ID (rule D54), so every topic counts here.
    const openIds = new Set(firing.map(({ id }) => id));

    for (const handler of formers) {
      const key = JSON.stringify(handler);
      const duty = earlier.get(key) ?? { sinceMs: clock.nowMs(), owed: new Set(), wasDone: false };
      this.#duties.set(key, duty);

      const isCollecting = clock.nowMs() - duty.sinceMs < collectMs;
      const inTopic = isCollecting ? firing.filter(({ topic }) => topic === handler.topic) : [];
      const sent = inTopic
        .filter((alert) =>
          [alert, ...(alert['other-tasks'] ?? [])].some(({ task }) => levelsOfMatch(handler.match, task).length > 0),
        )
        .map(({ id }) => id);
      duty.owed = new Set([...duty.owed, ...sent].filter((id) => openIds.has(id)));

      const isDone = !isCollecting && duty.owed.size === 0 && this.#hasNothingToSend(handler);
      if (isDone && duty.wasDone) void this.#delete(handler);
      duty.wasDone = isDone;
    }
  }

  /** False on any member but the topic's first owner. */
  #hasNothingToSend(handler: HandlerSpec): boolean {
    const { topic, id } = handler;
    const { topics, handlers, memberId } = this.#options.member;
    const [first] = topics.owners().topics.find((owned) => owned.topic === topic)?.owners ?? [];
    if (first !== undefined && first.id !== memberId) return false;

    const inTopic = () => handlers.all().filter((other) => other.topic === topic);
    const limitMs = isReplaced(handler, inTopic) ? deadAfterMs : Infinity;
    const waiting = topics.handlerBacklogs().filter(({ oldest }) => oldest !== null && oldest.ageMs < limitMs);
    const left = [...waiting, ...topics.refusedRecoveries()];
    return !left.some((one) => one.topic === topic && one.handler === id);
  }

  async #delete(handler: HandlerSpec): Promise<void> {
    const { member, onDeleted, onError } = this.#options;
    const deleted = await member.handlers.delete(handler.topic, handler.id);
    if (deleted.ok) onDeleted(handler);
    else onError(handler, deleted.error.message);
  }
}
