/**
 * Names the members of earlier releases that lose a handler's alerts (rule D7). Such a member drops a handler that it
 * can't prepare, and then completes its events unsent. Nobody can stop it, so the others say so.
 */
import { releaseOf, since } from '../base/cluster-version.ts';
import { fewNames } from '../base/few-names.ts';
import { warning, type Warning } from '../health/warnings/warning.ts';
import type { ComparedMember, ServiceUse } from './differences.ts';

export interface VersionedMember extends ComparedMember {
  readonly version: number;
  /** Changes with each start of the member. Null if it has not reported its setup. */
  readonly run: string | null;
}

export interface JudgedHandler {
  /** Such as `the handler pager of topic infra`. */
  readonly name: string;
  readonly need: { readonly version: number; readonly what: string } | null;
  readonly use: ServiceUse | null;
}

export class OldOwners {
  /** By member ID, its run and the handlers that it has dropped. A corrected configuration doesn't bring them back. */
  readonly #dropped = new Map<string, { readonly run: string; readonly names: Set<string> }>();

  findLosses(members: readonly VersionedMember[], handlers: readonly JudgedHandler[]): readonly Warning[] {
    return members.flatMap((member) => {
      const unknown = handlers.filter(({ need }) => need !== null && need.version > member.version);
      return [
        ...loss(member, unknown, `it doesn't know ${unknown[0]?.need?.what}`, 'upgrade or remove it'),
        ...loss(
          member,
          this.#withoutKafka(member, handlers),
          'it has lacked the [[kafka]] entry since its start',
          'add the entry there, and restart it',
        ),
      ];
    });
  }

  /** Kafka is the only kind that needs its entry to be prepared. The others fail when they send. */
  #withoutKafka(member: VersionedMember, handlers: readonly JudgedHandler[]): readonly JudgedHandler[] {
    const { id, version, run, setup } = member;
    if (version >= since.standIns || run === null) return [];
    const known = this.#dropped.get(id);
    const names = known?.run === run ? known.names : new Set<string>();
    this.#dropped.set(id, { run, names });
    for (const { name, use } of handlers)
      if (
        use?.section === 'kafka' &&
        !setup?.options.some((one) => one.section === 'kafka' && one.element === use.element)
      )
        names.add(name);
    return handlers.filter(({ name, use }) => names.has(name) && use?.owners.includes(id) === true);
  }
}

function loss(
  { api, version }: VersionedMember,
  handlers: readonly JudgedHandler[],
  cause: string,
  remedy: string,
): readonly Warning[] {
  if (handlers.length === 0) return [];
  const names = handlers.map(({ name }) => name);
  const summary = `the member at ${api} runs ${releaseOf(version)}, and can lose the alerts of ${fewNames(names)}, because ${cause}`;
  const subjects = names.map((name) => `${api} loses the alerts of ${name}`);
  return [warning('old-owner-loses-alerts', subjects, summary, `; ${remedy}`)];
}
