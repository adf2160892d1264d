/**
 * Gives a rollout the app's usual answer for a handler that gets another address. The new address gets the open alerts,
 * and the old one stays as a former handler for their OKs. An original can do neither, and the plan says so.
 */
import { isSameAddress } from '../../../member/health/routes/consequences.ts';
import type { Step } from '../change.ts';
import { isHandler, nameOfDefinition } from '../definition.ts';
import { changesAddress, type HandlerEdit } from '../routes/moved-handlers.ts';
import { giveOpenAlerts, planFormer } from '../rules/plan-readdress.ts';
import type { RuleCluster, RuleRun } from '../rules/rule-run.ts';
import type { HandlerDefinition } from '../server/definitions.ts';
import { failureText, fetchDefinition, Writer } from './writer.ts';

type Move = HandlerEdit & Pick<Step, 'member'>;

interface Report {
  readonly log: (text: string) => void;
  /** An address may never get the OK of an alert that is open there. */
  readonly noteLacking: () => void;
}

export class Readdressing {
  readonly #cluster: RuleCluster;
  readonly #report: Report;
  /** The handlers that have got their new address. */
  readonly #moved: Move[] = [];

  constructor(cluster: RuleCluster, report: Report) {
    this.#cluster = cluster;
    this.#report = report;
  }

  /** `write` sends these steps. */
  around<T>(steps: readonly Step[], write: () => Promise<T>): Promise<T> {
    const edits = steps.flatMap(({ member, had, wanted }) =>
      had !== null && wanted !== null && isHandler(had) && isHandler(wanted) ? { member, had, wanted } : [],
    );
    return this.#during(edits.filter(changesAddress), write);
  }

  /** After a rollback, the address that the rollout has brought needs its OKs too. */
  aroundRollback<T>(restore: () => Promise<T>): Promise<T> {
    const reversed = this.#moved.splice(0).map(({ member, had, wanted }) => ({ member, had: wanted, wanted: had }));
    return this.#during(reversed, restore);
  }

  async #during<T>(moves: readonly Move[], write: () => Promise<T>): Promise<T> {
    const endings: (() => Promise<void>)[] = [];
    for (const move of moves) endings.push(await this.#begin(move));

    const result = await write();
    for (const end of endings) await end();
    return result;
  }

  /** Saves the former handler. Call the result after the write, whether that has worked or not. */
  async #begin(move: Move): Promise<() => Promise<void>> {
    const { member, had, wanted } = move;
    const cluster = this.#cluster;
    const intent = { oldHandler: had, newHandler: wanted, members: [member] };

    const plan = await planFormer(cluster, intent);
    if (!plan.ok) return async () => this.#lacks(had, plan.error.message);

    const { open, chosenAgain } = plan.value;
    const former = open.alerts.some(({ canClear }) => canClear) ? plan.value.former : null;
    const unsaved = former === null ? null : await this.#write({ member, had: null, wanted: former });

    return async () => {
      const present = await fetchDefinition(cluster.api(member), nameOfDefinition(had));
      const stored = present.ok && present.value !== null && isHandler(present.value) ? present.value : null;
      if (isSameAddress(had, stored)) return this.#delete(member, former === null || unsaved !== null ? [] : [former]);

      this.#moved.push(move);
      const cause = unsaved ?? open.unknown?.message;
      if (cause !== undefined) this.#lacks(had, cause);

      const notes: RuleRun['notes'] = [];
      await giveOpenAlerts({ cluster, notes }, wanted, open);
      for (const { text } of notes) this.#report.log(`${wanted.topic}/${wanted.id}: ${text}`);

      // If it is unknown whether the write has worked, the former handler may still be needed.
      if (stored !== null)
        await this.#delete(
          member,
          chosenAgain.map(({ handler }) => handler),
        );
    };
  }

  /** These would send each OK a second time. */
  async #delete(member: string, formers: readonly HandlerDefinition[]): Promise<void> {
    for (const had of formers) {
      const cause = await this.#write({ member, had, wanted: null });
      if (cause !== null)
        this.#report.log(`The handler ${had.topic}/${had.id} stays for now, and repeats OKs: ${cause}.`);
    }
  }

  /** Returns why it has failed. */
  async #write(step: Step): Promise<string | null> {
    const written = await new Writer(() => this.#cluster.api(step.member)).write([step], { readsBack: false });
    return written.ok ? null : failureText(written.error);
  }

  #lacks({ topic, id }: HandlerDefinition, cause: string): void {
    this.#report.log(`Alerts may stay open at the old address of ${topic}/${id}: ${cause}.`);
    this.#report.noteLacking();
  }
}
