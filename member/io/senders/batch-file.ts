/** On Windows, only `cmd.exe` can run `.cmd` and `.bat` files. Node refuses to spawn them, with `EINVAL`. */
import { win32 } from 'node:path';
import { err, ok, type Result } from '../../base/errors/result.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export interface BatchCall {
  /** The arguments for `cmd.exe`. They must be passed verbatim. */
  readonly args: readonly string[];
  /** Variables to add to the environment. */
  readonly variables: Readonly<Record<string, string>>;
}

const batchExtension = /\.(cmd|bat)$/i;

/**
 * Returns the full path of the batch file that `program` names, or null if it names another kind of program. As in Go,
 * the extension may be left out, and a name without a folder is looked up on the PATH.
 */
export function findBatchFile(
  program: string,
  environment: Environment,
  exists: (file: string) => boolean,
): Result<string | null, string> {
  if (/\.(exe|com)$/i.test(program)) return ok(null);
  const [, path = ''] = Object.entries(environment).findLast(([name]) => name.toUpperCase() === 'PATH') ?? [];
  const folders = /[/\\:]/.test(program) ? ['.'] : path.replaceAll('"', '').split(';').filter(Boolean);
  const isBatch = batchExtension.test(program);
  const extensions = isBatch ? [''] : ['.com', '.exe', '.bat', '.cmd'];
  // Node looks for other programs in the current folder too.
  const found = [...folders, '.']
    .flatMap((folder) => extensions.map((extension) => win32.resolve(folder, program + extension)))
    .find((file) => exists(file));
  if (found === undefined) return isBatch ? err(`spawn ${program} ENOENT`) : ok(null);
  return ok(batchExtension.test(found) ? found : null);
}

/**
 * Builds a call in which every argument stays text. Quotes protect `&`, `|` and the like, but not `%`. So the command
 * line is passed in a variable: `cmd.exe` expands that once, and does not look for more variables in the result.
 */
export function batchCall(file: string, args: readonly string[]): Result<BatchCall, string> {
  if (args.some((word) => /[\r\n]/.test(word))) return err(`the arguments of ${file} must not contain a line break`);
  return ok({
    args: ['/d', '/v:off', '/s', '/c', '"%BATCH_COMMAND_LINE%"'],
    variables: { BATCH_COMMAND_LINE: [`"${file}"`, ...args.map(quoted)].join(' ') },
  });
}

/** Backslashes before a quote are doubled, because batch files usually pass their arguments on to another program. */
function quoted(word: string): string {
  if (/^[\w.:/\\@+-]+$/.test(word)) return word;
  return `"${word.replaceAll(/(?<!\\)(\\+)(?="|$)/g, '$1$1').replaceAll('"', '""')}"`;
}
