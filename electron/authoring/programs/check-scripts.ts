#!/usr/bin/env node
/**
 * Compiles scripts and prints the result for each. Reads a list of `ScriptToCheck` from standard input.
 * With `--for 1.5` or `--for 1.8`, it names how that original differs. A rollout runs this as a separate program,
 * because a check starts each script, which must not hold up the app.
 */
import { text } from 'node:stream/consumers';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { checkForOriginal, checkScript, type ScriptToCheck } from '../check/script-check.ts';

async function main(): Promise<void> {
  const scripts = JSON.parse(await text(process.stdin)) as readonly ScriptToCheck[];
  const original = (['1.5', '1.8'] as const).find((release) => process.argv.includes(release));
  const results = scripts.map((script) =>
    original === undefined ? checkScript(script) : checkForOriginal(script, original),
  );
  process.stdout.write(`${JSON.stringify(results)}\n`);
}

main().catch((error: unknown) => {
  process.stderr.write(`kapacitor-lab: ${errorText(error)}\n`);
  process.exitCode = 1;
});
