/** One incident of an exercise's check: it is raised on a sample host, ended again, and judged by the inbox. */
import type { Incident } from '../../contract/sample-data.ts';
import type { RunningLab } from '../running-lab.ts';
import { complaintOf, messagesOf, type Message, type Round } from './judge-pages.ts';

/** How long a second message is waited for, on top of the other owners' delay. */
const duplicateWaitMs = 2_000;

export interface IncidentResult {
  /** Null if the page and its OK have arrived as they should. */
  readonly complaint: string | null;
  /** The first message about the incident. */
  readonly page?: Message | undefined;
}

interface TestIncidentOptions {
  readonly running: RunningLab;
  readonly round: Round;
  /** Begins each sentence, such as `After a crash of kapacitor-1`. */
  readonly situation: string;
  readonly isLabRunning: () => boolean;
  readonly onProgress: (text: string) => void;
}

export class TestIncident {
  readonly #options: TestIncidentOptions;
  /** Everything that has been read from the inbox, which keeps only its newest deliveries. */
  readonly #inbox: Message[] = [];
  #lastSeq = 0;

  constructor(options: TestIncidentOptions) {
    this.#options = options;
  }

  async run(incident: Incident): Promise<IncidentResult> {
    const { running, round, situation } = this.#options;

    await running.data.setPaused({ isPaused: false });
    const raised = await running.data.incident(round.host, incident);
    if (!raised.ok) return { complaint: `No incident could be raised: ${raised.error.message}` };
    const isPaged = await this.#awaitPage();

    const endedAt = Date.now();
    await running.data.incident(round.host, null);
    if (isPaged) await this.#awaitOk();

    const messages = this.#readMessages();
    const complaint = complaintOf(round, endedAt, messages);
    return { complaint: complaint && `${situation}, ${complaint}`, page: messages[0] };
  }

  #awaitPage(): Promise<boolean> {
    const { round, situation, onProgress } = this.#options;
    onProgress(`${situation}, ${round.host} has an incident. Waiting for the page.`);

    return this.#awaitMessage(({ level }) => level !== 'OK', duplicateWaitMs);
  }

  #awaitOk(): Promise<boolean> {
    const { running, round, situation, onProgress } = this.#options;
    onProgress(`${situation}, ${round.host} recovers. Waiting for the OK.`);

    const otherOwnersMs = Math.min(round.withinMs, running.context.store.state.lab.plan.delayPerMemberMs);
    return this.#awaitMessage(({ level }) => level === 'OK', otherOwnersMs + duplicateWaitMs);
  }

  /** Waits for such a message, and then for `extraMs` more. Returns false if none has come in time. */
  async #awaitMessage(isAwaited: (message: Message) => boolean, extraMs: number): Promise<boolean> {
    const { running, round, isLabRunning } = this.#options;
    const { store } = running.context;
    const hasArrived = (): boolean => this.#readMessages().some(isAwaited);

    const isInTime = await store.until(() => hasArrived() || !isLabRunning(), round.withinMs);
    if (!isInTime) return hasArrived();

    await store.until(() => !isLabRunning(), extraMs);
    return true;
  }

  /** The messages about this incident so far. */
  #readMessages(): readonly Message[] {
    const { running, round } = this.#options;
    const { deliveries } = running.inboxAfter(this.#lastSeq);

    this.#inbox.push(...deliveries);
    this.#lastSeq = deliveries.at(-1)?.seq ?? this.#lastSeq;
    return messagesOf(round, this.#inbox);
  }
}
