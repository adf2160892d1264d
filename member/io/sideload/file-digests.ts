/** Digests of a sideload folder, by which members and projects are compared. Comments and layout don't count. */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { objectWithoutSecrets } from '../../base/secrets/find-secrets.ts';
import type { SideloadFiles } from '../../pipeline/ports/node-ports.ts';

/** By path. A file without values is left out. So is what looks like a secret, or a digest could confirm a guess. */
export function fileDigests(files: SideloadFiles): Record<string, string> {
  return digestsOf(files, objectWithoutSecrets);
}

const mostOlderSecrets = 8;

/** Members before 1.0.0 find fewer secrets. So these are the digests of each file with every choice of its secrets left in. */
export function olderFileDigests(files: SideloadFiles): Record<string, readonly string[]> {
  const digests = Array.from(files, ([path, values]) => {
    const clean = objectWithoutSecrets(Object.fromEntries(values));
    const secrets = [...values].filter(([name, value]) => !isDeepStrictEqual(value, clean[name]));

    let forms = [clean];
    for (const [name, value] of secrets.slice(0, mostOlderSecrets))
      forms = forms.flatMap((form) => [form, { ...form, [name]: value }]);
    return [path, forms.slice(1).map(digestOf)] as const;
  });
  return Object.fromEntries(digests.filter(([, older]) => older.length > 0));
}

const known = new WeakMap<SideloadFiles, string>();

/** It covers the secrets too, so it must be keyed before it leaves this process. */
export function folderDigest(files: SideloadFiles): string {
  const digest = known.get(files) ?? digestOf(digestsOf(files, (values) => values));
  known.set(files, digest);
  return digest;
}

function digestsOf(files: SideloadFiles, shown: (values: object) => object): Record<string, string> {
  const filled = [...files].filter(([, values]) => values.size > 0);
  return Object.fromEntries(filled.map(([path, values]) => [path, digestOf(shown(Object.fromEntries(values)))]));
}

function digestOf(values: object): string {
  const sorted = Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex').slice(0, 32);
}
