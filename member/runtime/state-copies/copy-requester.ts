/**
 * The requester's side of a copy (rule D49): asks the other members what they can give, and fetches the wanted copies
 * page by page. `StateCopies` adds a `WantedCopy` for each task that lacks data. It stays here until it is complete,
 * refused or given up.
 *
 * A *pass* is one walk through the donor's state. Times are of the monotonic clock.
 *
 * A copy takes these steps:
 *
 * 1. The *requester* asks how long the others have had all data for the same nodes. It chooses the oldest *donor*, if
 *    that is older than its own state. A reload takes no copy, and neither does a task that is new to all members.
 * 2. It waits until its own data flows, and the donor has had that data too. If neither has had data for ten seconds,
 *    it goes on without. If Telegraf feeds the donor, that takes 30 s.
 * 3. It fetches four tasks at once, in pages of 200 kB. The donor makes each page on request, between its other work.
 *    All nodes of one group are copied at the same moment.
 * 4. It adds its own newer points to each group, and emits nothing meanwhile. If it is behind, the copied nodes skip
 *    the points that the copy has had.
 * 5. It is then as warm as the donor, and never warmer. What it has computed before stays cold.
 */
import type { DataStart, PageQuestion } from '../../alerts/publishing/copy-messages.ts';
import type { Source } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { TakeResult } from '../../pipeline/ports/attached-run.ts';
import { askOne, type OpinionPeers } from '../peer-questions/opinion-peers.ts';
import { getCopyOffers, getCopyPage } from '../peer-questions/questions.ts';
import type { ClockPort, Timer } from '../ports.ts';
import { sameAgeMs, type Donor, type WantedCopy } from './wanted-copy.ts';

export interface CopyRequesterOptions {
  /** The other members of the host set. */
  readonly peers: OpinionPeers;
  readonly clock: ClockPort;
  /** A random string for each process. */
  readonly run: string;
  /** How much memory a copy may take. */
  readonly freeBytes: () => number;
  /** Where this member's own data from a source begins. Undefined until that data flows. */
  readonly findStart: (source: Source) => DataStart | undefined;
  /** For how long a point of these sources that one member has may still be on its way to another. */
  readonly lagMs: (sources: readonly Source[]) => Millis;
}

/** How often offers are asked for and passes begun, while any copy is wanted. */
const lookMs = 250;
const callTimeoutMs = 5_000;
const offersPerCall = 500;
const passesAtOnce = 4;
/** If more groups are missing, the next pass asks for all. */
const mostNamedGroups = 5_000;
/** How long a member that is down may take to come back with a copy. */
const absentForMs = 60_000;
/** No pass begins later than this after the copy was wanted. */
const giveUpMs = 5 * 60_000;

export class CopyRequester {
  readonly #options: CopyRequesterOptions;
  readonly #wanted = new Set<WantedCopy>();
  /** The members whose offers are on their way. */
  readonly #asked = new Set<MemberId>();
  /** Runs exactly while some copy is wanted. */
  #timer: Timer | undefined;
  /** The passes under way. At most `passesAtOnce`. */
  #openPasses = 0;
  /** All passes so far. It makes their names unique. */
  #passCount = 0;

  constructor(options: CopyRequesterOptions) {
    this.#options = options;
  }

  /** The living members. */
  listPeers(): readonly MemberId[] {
    return this.#options.peers.list();
  }

  has(wanted: WantedCopy): boolean {
    return this.#wanted.has(wanted);
  }

  /** Does nothing if no member can give a copy, and none is away. */
  add(wanted: WantedCopy): void {
    const { peers, clock } = this.#options;
    const living = this.listPeers();
    if (living.length === 0 && peers.canAskAll()) return;

    this.#wanted.add(wanted);
    wanted.running.run.beginTaking();
    wanted.running.run.setMayBeLate(wanted.reason === 'start' && living.length > 0);
    this.#timer ??= clock.startTimer(0, () => this.#look());
  }

  remove(wanted: WantedCopy): void {
    if (!this.#wanted.delete(wanted)) return;

    wanted.running.run.endTaking();
    wanted.running.run.setMayBeLate(false);
    if (this.#wanted.size > 0) return;

    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #look(): void {
    this.#timer = this.#options.clock.startTimer(lookMs, () => this.#look());
    this.#dropUnavailable();
    for (const member of this.listPeers()) this.#askForOffers(member);
    this.#beginPasses();
  }

  /** Gives up the copies that nobody can give, and those that have taken too long. */
  #dropUnavailable(): void {
    const { peers, clock } = this.#options;
    const living = this.listPeers();
    const withoutDonorMs = peers.canAskAll() ? 0 : absentForMs;

    for (const wanted of this.#wanted) {
      const mayHaveDonor = wanted.mayHaveDonor(living);
      if (!mayHaveDonor) wanted.running.run.setMayBeLate(false);

      const waitedMs = clock.nowMs() - wanted.wantedAtMs;
      if (!wanted.isInPass && waitedMs >= (mayHaveDonor ? giveUpMs : withoutDonorMs)) this.remove(wanted);
    }
  }

  #askForOffers(member: MemberId): void {
    if (this.#asked.has(member)) return;

    const { peers, clock } = this.#options;
    // While a gap lasts, its copy is wanted anew again and again.
    const isDue = (wanted: WantedCopy): boolean => wanted.reason !== 'gap' || this.#findStarts(wanted) !== undefined;
    const asking = [...this.#wanted]
      .filter((wanted) => wanted.mustAsk(member) && isDue(wanted))
      .slice(0, offersPerCall);
    if (asking.length === 0) return;

    const offersOf = asking.map(({ running }) => ({ task: running.task, key: running.run.key }));
    this.#asked.add(member);

    askOne(peers, member, getCopyOffers(offersOf), callTimeoutMs, (offers) => {
      this.#asked.delete(member);
      if (offers === null) return;

      for (const [index, wanted] of asking.entries()) {
        if (this.has(wanted)) wanted.noteOffer(member, offers[index] ?? { ageMs: null }, clock.nowMs());
      }
      this.#dropUnavailable();
      this.#askForOffers(member);
    });
  }

  /** Undefined until this member has its own data from all of the task's sources. */
  #findStarts({ running }: WantedCopy): readonly DataStart[] | undefined {
    const starts = running.sources.map((source) => this.#options.findStart(source));
    return starts.every((start) => start !== undefined) ? starts : undefined;
  }

  #beginPasses(): void {
    const nowMs = this.#options.clock.nowMs();
    const living = this.listPeers();

    for (const wanted of this.#wanted) {
      if (this.#openPasses >= passesAtOnce) return;
      if (wanted.isInPass || nowMs < wanted.nextPassMs) continue;

      const starts = this.#findStarts(wanted);
      const donor = starts && wanted.chooseDonor(living, nowMs);
      if (starts !== undefined && donor !== undefined) this.#beginPass(wanted, donor, starts);
    }
  }

  #beginPass(wanted: WantedCopy, { member, sinceMs }: Donor, starts: readonly DataStart[]): void {
    const { clock, lagMs } = this.#options;
    const { task, run, sources, startMs } = wanted.running;
    const beganMs = clock.nowMs();
    const missing = run.missingGroups();
    const question: PageQuestion = {
      task,
      key: run.key,
      pass: `${this.#options.run}/${++this.#passCount}`,
      page: 0,
      leastAgeMs: beganMs - sinceMs - sameAgeMs,
      groups: missing.length > mostNamedGroups ? [] : missing,
      starts,
    };

    // Before the task's start, this member may have accepted a point that reaches the donor only by then.
    const donorHasAllMs = startMs + lagMs(sources);

    wanted.hasBegun = true;
    wanted.isEarly ||= beganMs < donorHasAllMs;
    wanted.isInPass = true;
    this.#openPasses++;

    this.#fetchPages(wanted, member, question, (result) => {
      wanted.isInPass = false;
      this.#openPasses--;

      if (result === 'complete' && wanted.isEarly) wanted.beginAgain(donorHasAllMs);
      else if (result === 'complete' || result === 'refused') this.remove(wanted);
      else wanted.noteFailedPass(result === 'incomplete' ? beganMs : clock.nowMs(), clock.nowMs());
      this.#beginPasses();
    });
  }

  /** Fetches this page and all that follow. `interrupted` means that the donor has stopped giving them. */
  #fetchPages(
    wanted: WantedCopy,
    member: MemberId,
    pageOf: PageQuestion,
    done: (result: TakeResult | 'interrupted') => void,
  ): void {
    askOne(this.#options.peers, member, getCopyPage(pageOf), callTimeoutMs, (answer) => {
      // No other task should wait for the same timeout.
      if (answer === null) for (const other of this.#wanted) other.askAgain(member);

      const page = answer ?? '';
      if (page === '' || !this.has(wanted)) {
        wanted.askAgain(member);
        return done('interrupted');
      }

      const result = this.#takePage(wanted, page);
      if (result !== 'more') return done(result);
      this.#fetchPages(wanted, member, { ...pageOf, page: pageOf.page + 1, groups: [] }, done);
    });
  }

  /** The page counts as refused if the task has ended meanwhile. */
  #takePage({ running }: WantedCopy, page: string): TakeResult {
    let result: TakeResult = 'refused';
    running.runInTask(() => {
      result = running.run.take(page, this.#options.freeBytes());
    });

    return result;
  }
}
