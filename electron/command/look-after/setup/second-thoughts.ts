/**
 * What `setup` checks before it writes: a name that may be a server's, an earlier attempt, and flags that come too late.
 * Scripts repeat their command, so where nobody can be asked, a doubt is only a warning.
 */
import { join } from 'node:path';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { changingRules } from '../../../../member/base/rules/loaded-rule.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { ConnectionSettings } from '../../../contract/connections.ts';
import { inList } from '../../../contract/verdict/problem.ts';
import { certificatesUnder, newCertificates, type Certificates } from './certificates.ts';
import { askYesOrNo, type Interview } from './interview.ts';
import { leadsTo, nameIsTaken } from './own-connection.ts';
import { placeName } from './rule-database.ts';
import { looksLikeServer } from './server-names.ts';
import { leftOverKey, readRulePlaces } from './setup-folder.ts';

interface NamedServers {
  readonly name: string;
  readonly servers: readonly string[];
}

export const newCaAdvice =
  'the CA has changed. Let InfluxDB and your other clients trust the new ca.pem before you install it';

const repeatWithQuestions = 'repeat this command in a terminal, without --yes';

export async function confirmName(
  { name, servers }: NamedServers,
  interview: Interview,
): Promise<Result<void, string>> {
  if (!looksLikeServer(name, servers)) return ok(undefined);

  const doubt = `${name} looks like a server, but the first name is the cluster's`;
  const allServers = new Set([name.toLowerCase(), ...servers]);
  const cure = `put a name for the cluster first, as in kapacitor-lab setup prod ${[...allServers].join(' ')}`;
  if (interview.ask === null) {
    interview.warn(`${doubt}. If it is a server, ${cure}`);
    return ok(undefined);
  }

  const isMeant = await askYesOrNo(`${doubt}. Call the cluster ${name}?`, interview);
  if (!isMeant.ok) return isMeant;
  return isMeant.value ? ok(undefined) : err(`nothing was written; ${cure}`);
}

/**
 * The certificates for a new folder. `saved` is the connection that already has its name. That may be all that is left
 * of an earlier attempt, or the way to a running cluster whose folder is elsewhere.
 */
export async function firstCertificates(
  { name, servers }: NamedServers,
  saved: ConnectionSettings | undefined,
  interview: Interview,
): Promise<Result<Certificates, string>> {
  const caKey = leftOverKey(name);
  if (!caKey.ok) return caKey;

  // InfluxDB may trust the earlier CA already. A key that is not known to be its own must never be overwritten.
  if (caKey.value !== null) {
    const ca = saved?.ca ?? null;
    const kept = ca === null ? ok(null) : certificatesUnder({ ca, caKey: caKey.value }, servers, Date.now());
    if (!kept.ok) return kept;
    if (kept.value !== null) return ok(kept.value);

    const cure = `choose another name, or move that folder away and ${repeatWithQuestions}`;
    return err(`the folder ${name} has a ca-key.pem that belongs to no connection; ${cure}`);
  }

  if (saved === undefined) return ok(newCertificates(servers, Date.now()));
  if (!leadsTo(saved, servers)) return err(nameIsTaken(name));

  const question =
    `The connection ${name} exists, but its folder is not here. ` +
    'With a new folder, the app no longer trusts servers that you have installed from the old one. Start again?';
  const startsAgain = await askYesOrNo(question, interview);
  if (!startsAgain.ok) return startsAgain;
  if (!startsAgain.value) return err(`${nameIsTaken(name)}. To start again, ${repeatWithQuestions}`);

  return ok({ ...newCertificates(servers, Date.now()), warnings: [newCaAdvice] });
}

interface RepeatedOrder {
  readonly name: string;
  readonly from: string | undefined;
  readonly place: Place | undefined;
}

/** A repeat keeps the folder's settings and rules, so `--from` and `--dbrp` can't change them. */
export function checkRepeatedFlags({ name, from, place }: RepeatedOrder, interview: Interview): Result<void, string> {
  const startAgain = `If no server is installed yet, delete the folder ${join(name, 'server')}, and repeat this command with the servers' names`;
  if (from !== undefined) interview.warn(`--from is not read again, because ${name} has its settings. ${startAgain}`);
  if (place === undefined) return ok(undefined);

  const places = readRulePlaces(name);
  if (!places.ok) return places;

  const names = places.value.map(placeName);
  if (names.includes(placeName(place))) return ok(undefined);

  const cause = names.length === 0 ? 'has no ready-made rule' : `has rules that read ${inList(names)}`;
  const objection = `--dbrp changes nothing in ${name}, which ${cause}. ${startAgain}. Otherwise see ${changingRules}`;
  if (interview.ask !== null) return err(objection);

  interview.warn(objection);
  return ok(undefined);
}
