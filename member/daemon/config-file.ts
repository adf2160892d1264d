/** Finds, reads and loads kapacitor.conf (command-lines.md#where-the-configuration-comes-from). */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '../base/error-text.ts';
import { err, type Result } from '../base/result.ts';
import { loadConfig, type LoadedConfig } from '../config/config.ts';

/** How kapacitord was started. */
export interface Invocation {
  /** The command-line flags, keyed by name without the dash. */
  readonly flags: ReadonlyMap<string, string>;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

export function readConfig({ flags, environment }: Invocation): Result<LoadedConfig, string> {
  const path = findConfig(flags.get('config') || environment['KAPACITOR_CONFIG_PATH'] || '');
  const dataDirWithoutFile = join(homedir(), '.kapacitor');
  let file: string | null = null;
  if (path !== null) {
    try {
      file = readFileSync(path, 'utf8');
    } catch (error) {
      return err(`cannot read the configuration ${path}: ${errorText(error)}`);
    }
  }
  const given = { hostname: flags.get('hostname'), logFile: flags.get('log-file'), logLevel: flags.get('log-level') };
  const loaded = loadConfig({ file, dataDirWithoutFile, environment, flags: given });
  return loaded.ok || path === null ? loaded : err(`${path}: ${loaded.error}`);
}

/**
 * Returns the path of the configuration file, or null if the built-in defaults apply. The path `/dev/null` also selects
 * the defaults.
 */
function findConfig(given: string): string | null {
  if (given !== '') return given === '/dev/null' ? null : given;
  const places = [join(homedir(), '.kapacitor', 'kapacitor.conf'), '/etc/kapacitor/kapacitor.conf'];
  return places.find((path) => existsSync(path) && statSync(path).size > 0) ?? null;
}
