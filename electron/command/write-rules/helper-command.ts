/** What the commands share that hand their work to one of the member's helper programs. */
import { ok } from '../../../member/base/errors/result.ts';
import { flag } from '../arguments/options.ts';

export const clusterFlag = flag('cluster', 'several members will run the scripts');

/** Builds the arguments for a helper program. The keys of `options` are the names of its flags. */
export function helperWords(paths: readonly string[], options: Readonly<Record<string, string | boolean | undefined>>) {
  const flags: string[] = [];
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === 'string') flags.push(`--${name}=${value}`);
    else if (value === true) flags.push(`--${name}`);
  }

  const targets = paths.length === 0 ? ['.'] : paths;
  return ok({ words: [...flags, '--', ...targets] });
}
