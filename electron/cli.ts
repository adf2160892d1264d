#!/usr/bin/env node
/**
 * `kapacitor-lab`: opens the window, or runs a lab without it. Exit codes: 0 success, 1 failure, 2 invalid command
 * line. For `plan`, 2 means that there are changes, so it and `apply` end with 1 for an invalid command line.
 */
import { fileURLToPath } from 'node:url';
import { errorStack } from '../member/base/error-text.ts';
import { standardAnswer } from '../member/base/standard-answer.ts';
import { flushed, print } from '../member/base/terminal-text.ts';
import { parseCommand } from './command/arguments.ts';
import { runClient } from './command/clients.ts';
import { runCopy } from './command/copy-command.ts';
import { runOkToStop } from './command/ok-to-stop-command.ts';
import { runRollout } from './command/rollout-command.ts';
import { runRules } from './command/rules-command.ts';
import { runImport } from './command/import-command.ts';
import { runInit } from './command/init-command.ts';
import { listLabs } from './command/list-command.ts';
import { runDelete, runRename } from './command/saved-lab-commands.ts';
import { outputTo } from './command/output.ts';
import { runPlan } from './command/plan-command.ts';
import { runOpen } from './command/profile-commands.ts';
import { runBacktest } from './command/backtest-command.ts';
import { runProject } from './command/project-command.ts';
import { runReplay } from './command/replay-command.ts';
import { runStatus } from './command/status-command.ts';
import { up } from './command/up.ts';
import { helpText, isCommand, labHelp } from './command/usage.ts';
import { labHome } from './lab/storage/lab-files.ts';
import { findPrograms } from './lab/processes/programs.ts';
import { openWindow } from './start/open-window.ts';
import { readFromConsole } from './start/windows-console.ts';
import { runInTerminal } from './lab/processes/run-program.ts';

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
  const command = answer ?? parseCommand(args, process.env);
  if (!command.ok) {
    print(process.stderr, `kapacitor-lab: ${command.error}\n`);
    return /^(plan|apply)$/.test(args.find(isCommand) ?? '') ? 1 : 2;
  }
  if (command.value.kind === 'help') {
    print(process.stdout, helpText(command.value.command));
    return 0;
  }
  if (command.value.kind === 'window') return openWindow(fileURLToPath(import.meta.url), command.value.words);
  if (command.value.kind === 'helper')
    return runInTerminal([findPrograms(fileURLToPath(import.meta.url))[command.value.program], ...command.value.words]);
  readFromConsole();
  const output = outputTo(process.stdout, process.stderr, command.value.isJson);
  const surroundings = { home: labHome(), output, interrupted: interruption() };
  if (command.value.kind === 'up') {
    return up(command.value, { ...surroundings, programs: findPrograms(fileURLToPath(import.meta.url)) });
  }
  if (command.value.kind === 'backtest')
    return runBacktest(command.value, { ...surroundings, programs: findPrograms(fileURLToPath(import.meta.url)) });
  if (command.value.kind === 'init' || command.value.kind === 'rules') {
    const { resources } = findPrograms(fileURLToPath(import.meta.url));
    return command.value.kind === 'init'
      ? runInit(command.value.folder, resources, output)
      : runRules(command.value, resources, output);
  }
  if (command.value.kind === 'list') return listLabs(surroundings.home, output);
  if (command.value.kind === 'rename')
    return runRename(command.value.name, command.value.to, surroundings.home, output);
  if (command.value.kind === 'delete')
    return runDelete(command.value.name, command.value.isSure, surroundings.home, output);
  if (command.value.kind === 'open') return runOpen(command.value.file, surroundings.home, output);
  if (command.value.kind === 'copy' || command.value.kind === 'rollout') {
    const all = { ...surroundings, programs: findPrograms(fileURLToPath(import.meta.url)) };
    return command.value.kind === 'copy' ? runCopy(command.value, all) : runRollout(command.value, all);
  }
  if ('prunes' in command.value) {
    const programs = findPrograms(fileURLToPath(import.meta.url));
    return runPlan(command.value, { ...surroundings, programs, variables: process.env });
  }
  const clientSurroundings = { ...surroundings, labDirVariable: process.env['KAPACITOR_LAB_DIR'] };
  if (command.value.kind === 'replay')
    return runReplay(command.value, clientSurroundings, findPrograms(fileURLToPath(import.meta.url)).replay);
  if (command.value.kind === 'status') return runStatus(command.value, clientSurroundings);
  if (command.value.kind === 'ok-to-stop') return runOkToStop(command.value, clientSurroundings);
  if ('closes' in command.value) return runProject(command.value, clientSurroundings);
  if (command.value.kind === 'import') return runImport(command.value, clientSurroundings);
  return runClient(command.value, clientSurroundings);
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
