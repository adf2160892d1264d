/** Reads which cluster an option names, as every command of `kapacitor-lab` takes it. Has no side effects. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readAddress, splitAddresses, type Address } from '../../connections/address.ts';
import { connectionName } from '../../contract/connections.ts';

/** A saved connection, or addresses. Those that have a login all have the same one. */
export type NamedCluster = { readonly connection: string } | { readonly addresses: readonly Address[] };

/** Parses `texts`, the values of `option`. An error repeats none of them, because they may have a password. */
export function namedCluster(option: string, texts: readonly string[]): Result<NamedCluster, string> {
  const words = texts.flatMap(splitAddresses);
  const [first = '', ...others] = words;
  if (others.length === 0 && connectionName.safeParse(first).success) return ok({ connection: first });

  const addresses: Address[] = [];
  for (const word of words) {
    const address = readAddress(word);
    if (!address.ok) return err(`${option}: ${address.error}`);
    addresses.push(address.value);
  }

  const [login, ...otherLogins] = addresses.filter(({ user }) => user !== null);
  if (otherLogins.some(({ user, password }) => user !== login?.user || password !== login.password))
    return err(`the addresses in ${option} have different logins; all members must accept the same one`);

  return ok({ addresses });
}

/** How to name this cluster on another command line. A login in an address is left out. */
export function clusterWord(cluster: NamedCluster): string {
  return 'connection' in cluster ? cluster.connection : cluster.addresses.map(({ url }) => url).join(',');
}
