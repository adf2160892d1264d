/** The flags that limit what tasks and handlers may do. They are no options, so the API can't lift them. */
import { ok, type Result } from '../base/errors/result.ts';
import { handlerKind } from '../handlers/registry.ts';
import { readBlacklist, type Blacklist } from '../io/senders/blacklist.ts';

export interface Restrictions {
  readonly disabledHandlers: readonly string[];
  readonly disabledTasks: readonly string[];
  readonly blacklist: Blacklist | null;
  readonly warnings: readonly string[];
}

export function readRestrictions(flags: ReadonlyMap<string, string>): Result<Restrictions, string> {
  const blacklist = readBlacklist(flags.get('blacklist-cidrs') ?? '');
  if (!blacklist.ok) return blacklist;
  const listIn = (flag: string): readonly string[] => flags.get(flag)?.match(/[^,\s]+/g) ?? [];
  const disabledHandlers = listIn('disable-handlers');
  const warnings = disabledHandlers
    .filter((kind) => handlerKind(kind) === undefined)
    .map((kind) => `-disable-handlers ${kind} has no effect, because there is no such kind of handler`);
  return ok({ disabledHandlers, disabledTasks: listIn('disable-tasks'), blacklist: blacklist.value, warnings });
}
