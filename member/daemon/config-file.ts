/** Finds, reads and loads kapacitor.conf (configuration.md#where-the-file-is). */
import fs, { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { withWarnings } from '../base/files/text-checks.ts';
import type { DecodedText } from '../base/files/text-decoding.ts';
import { readTextFile } from '../base/files/text-file.ts';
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
  let file: DecodedText | null = null;
  if (path !== null) {
    try {
      file = readTextFile(fs, path);
    } catch (error) {
      return err(`cannot read the configuration ${path}: ${errorText(error)}`);
    }
  }
  const given = { hostname: flags.get('hostname'), logFile: flags.get('log-file'), logLevel: flags.get('log-level') };
  const loaded = loadConfig({ file: file?.text ?? null, dataDirWithoutFile, environment, flags: given });
  if (file === null) return loaded;
  if (!loaded.ok) return err(`${path}: ${withWarnings(loaded.error, file.warnings)}`);
  return ok({ ...loaded.value, warnings: [...file.warnings, ...loaded.value.warnings] });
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
