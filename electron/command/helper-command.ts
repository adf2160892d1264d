import { ok } from '../../member/base/result.ts';
import { flag } from './options.ts';

export const clusterFlag = flag('cluster', 'several members will run the scripts');

/** The arguments for one of the member's helper programs. The keys of `given` are the names of its options. */
export function helperWords(paths: readonly string[], given: Readonly<Record<string, string | boolean | undefined>>) {
  const options = Object.entries(given).flatMap(([name, value]) =>
    typeof value === 'string' ? `--${name}=${value}` : value === true ? `--${name}` : [],
  );
  return ok({ words: [...options, '--', ...(paths.length === 0 ? ['.'] : paths)] });
}
