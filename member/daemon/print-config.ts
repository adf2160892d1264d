/** `kapacitord config`: prints the effective configuration. */
import { printConfig } from '../config/config.ts';
import { readConfig, type Invocation } from './config-file.ts';

/** @throws if the configuration can't be read or is invalid. The message is one line. */
export function printEffectiveConfig(invocation: Invocation): void {
  const loaded = readConfig(invocation);
  if (!loaded.ok) throw new Error(loaded.error);
  for (const warning of loaded.value.warnings) process.stderr.write(`warning: ${warning}\n`);
  process.stdout.write(printConfig(loaded.value.config));
}
