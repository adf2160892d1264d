/**
 * `kapacitor-lab`: opens the window, or runs a lab without it. Exit codes: 0 success, 1 failure, 2 invalid command
 * line. For `plan`, 2 means that there are changes, so it and `apply` end with 1 for an invalid command line.
 */
import { fileURLToPath } from 'node:url';
import { errorStack } from '../member/base/errors/error-text.ts';
import { standardAnswer } from '../member/base/commands/standard-answer.ts';
import { flushed, print } from '../member/base/commands/terminal-text.ts';
import { parseLine } from './command/command-line.ts';
import { commandNamed } from './command/commands.ts';
import { createOutput } from './command/output/output.ts';
import { helpText, labHelp } from './command/usage.ts';
import { labHome } from './system/lab-home.ts';
import { findPrograms } from './system/programs.ts';
import { readFromConsole } from './start/windows-console.ts';

/**
 * Resolves on the first signal, which requests a clean shutdown. A second signal terminates this process immediately,
 * and the watchdog process then kills its children.
 */
function interruption(): Promise<void> {
  return new Promise((resolve) => {
    let count = 0;
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      process.on(signal, () => (++count > 1 ? process.exit(1) : resolve()));
    }
  });
}

async function main(): Promise<number> {
  const args = process.argv.slice(2);
  const answer = standardAnswer(labHelp, args, process.env);
  if (answer?.ok === true) {
    print(process.stdout, answer.value);
    return 0;
  }
  const line = answer ?? parseLine(args, process.env);
  if (!line.ok) {
    print(process.stderr, `kapacitor-lab: ${line.error}\n`);
    return args.map(commandNamed).find(Boolean)?.invalidCode ?? 2;
  }
  if ('help' in line.value) {
    print(process.stdout, helpText(line.value.help));
    return 0;
  }
  const { command, isJson, run } = line.value;
  if (!command.handsOver) readFromConsole();
  const output = createOutput(process.stdout, process.stderr, isJson);
  const running = run({
    home: labHome(),
    programs: findPrograms(fileURLToPath(import.meta.url)),
    variables: process.env,
    output,
    interrupted: command.handsOver ? new Promise(() => undefined) : interruption(),
  });
  return Promise.resolve(running).finally(() => output.progress(''));
}

// Ignore write errors, so that the lab keeps running if the program reading its output exits (as with `| head`).
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
void main()
  .catch((error: unknown) => {
    print(process.stderr, `kapacitor-lab: ${errorStack(error)}\n`);
    return 1;
  })
  .then(async (code) => {
    // Nothing is left to shut down, so the first signal ends the wait for a reader.
    await Promise.race([flushed(process.stdout, process.stderr), interruption().then(() => process.exit(1))]);
    process.exit(code);
  });
