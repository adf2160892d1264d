#!/usr/bin/env node
/**
 * Compiles scripts and prints the result for each. Reads a list of `ScriptToCheck` from standard input. A rollout runs
 * this as a separate program, because the script engine is bundled only with the member code.
 */
import { text } from 'node:stream/consumers';
import { errorText } from '../base/error-text.ts';
import { checkScript, type ScriptToCheck } from '../tasks/script-check.ts';

async function main(): Promise<void> {
  const scripts = JSON.parse(await text(process.stdin)) as readonly ScriptToCheck[];
  process.stdout.write(`${JSON.stringify(scripts.map((script) => checkScript(script)))}\n`);
}

main().catch((error: unknown) => {
  process.stderr.write(`kapacitor-lab: ${errorText(error)}\n`);
  process.exitCode = 1;
});
