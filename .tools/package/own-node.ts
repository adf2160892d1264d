import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { err, ok, type Result } from '../../member/base/errors/result.ts';

/** The servers' package gets the Node that runs this build, because the member's bytecode fits only that one. */
export function ownNode(): Result<{ readonly program: string; readonly licence: string }, string> {
  const program = realpathSync(process.execPath);
  const prefix = dirname(dirname(program));
  const licence = ['LICENSE', 'share/doc/nodejs/LICENSE'].map((path) => join(prefix, path)).find(existsSync);
  const isShared = Object.entries(process.config.variables).some(
    ([name, value]) => name.startsWith('node_shared') && String(value) === 'true',
  );
  if (licence !== undefined && !isShared) return ok({ program, licence });
  return err(`${program} needs other libraries, or has no licence beside it. Build with a Node from nodejs.org.`);
}
