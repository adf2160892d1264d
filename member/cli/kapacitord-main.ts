/**
 * kapacitord: runs one member. Commands, flags and exit codes are the same as in Kapacitor 1.5.4
 * (commands.md#exit-codes). If it can't start, it prints one line and exits with 1.
 */
import { commandHelpText, commandLines, isHelpFlag, type CommandHelp } from '../base/commands/command-help.ts';
import { declined } from '../base/rules/declined.ts';
import { errorText } from '../base/errors/error-text.ts';
import { ownOf } from '../base/values/own-members.ts';
import { standardAnswer } from '../base/commands/standard-answer.ts';
import { versionLine } from '../base/commands/version.ts';
import { tuneRuntime } from '../daemon/tune-runtime.ts';
import { storeLoadFailure } from '../io/store/load-failure.ts';
import { followSystemZone } from '../io/clock/system-zone.ts';
import { endWhenCutOff } from './client/cut-off.ts';
import { Failure } from './client/failure.ts';
import { flagsOf, parseFlags, type ParsedFlags } from './client/flags.ts';
import { startInLab } from './client/lab-terminal.ts';
import { kapacitordHelp } from './kapacitord-help.ts';

/** See `runProgram`. Missing if the program runs from source. */
declare const saveBytecode: (() => void) | undefined;

/** By then, a lab's member has joined its cluster, and has started its tasks. */
const saveBytecodeAfterMs = 10_000;

const { commands } = kapacitordHelp;

async function main(args: readonly string[]): Promise<void> {
  const [first = 'run'] = args;
  const isCommand = first !== '' && !first.startsWith('-');
  const command = isCommand ? first : 'run';
  // Other commands exit when their output pipe is closed. `run` must not, because a member has to keep running even if
  // nobody is reading its log.
  if (command !== 'run') endWhenCutOff();
  const answer = standardAnswer(kapacitordHelp, args, process.env);
  if (answer?.ok === false) throw new Failure(1, answer.error);
  if (answer !== null) return void process.stdout.write(answer.value);
  if (args.some(isHelpFlag)) {
    help(isCommand ? [command] : []);
    return;
  }
  const rest = args.slice(isCommand && args.length > 0 ? 1 : 0);
  switch (command) {
    case 'run': {
      const flags = parse('run', rest);
      const code = startInLab(flags.text.get('config'), process.env);
      if (code !== null) return void (process.exitCode = code);
      followSystemZone();
      await loadStoreModule();
      const { runDaemon } = await import('../daemon/main.ts');
      await runDaemon({ flags: flags.text, environment: process.env });
      // Set the V8 flags after the start. Once a flag has changed, V8 rejects all cached bytecode, even Node's own.
      if (typeof saveBytecode === 'function') saveBytecodeAndTune(saveBytecode);
      else tuneRuntime();
      return;
    }
    case 'config': {
      const flags = parse('config', rest);
      const { printEffectiveConfig } = await import('../daemon/print-config.ts');
      printEffectiveConfig({ flags: flags.text, environment: process.env });
      return;
    }
    case 'user': {
      const flags = parseFlags(rest, flagsOf(commands.user.options), { interleaved: true });
      const { changeUsers } = await import('./user-command.ts');
      await changeUsers(flags, process.env);
      return;
    }
    case 'meta': {
      const { startMetaStandIn } = await import('../services/users/meta-stand-in.ts');
      const port = Number(parse('meta', rest).text.get('port') ?? 8091);
      const standIn = await startMetaStandIn({ port, bcryptCost: 10 });
      if (!standIn.ok) throw new Failure(1, standIn.error);
      process.stdout.write(`the stand-in meta service is listening on ${standIn.value.address}\n`);
      return;
    }
    case 'version':
      process.stdout.write(versionLine);
      return;
    case 'help':
      help(rest);
      return;
    case 'downgrade':
      throw new Failure(1, declined.downgrade);
    default:
      throw new Failure(1, `unknown command ${JSON.stringify(command)}\nRun 'kapacitord help' for usage`);
  }
}

/** The daemon's imports would load it too, but could not explain a failure. */
async function loadStoreModule(): Promise<void> {
  try {
    await import('lmdb');
  } catch (error) {
    throw new Failure(1, storeLoadFailure(error));
  }
}

/** Bytecode holds only for the flags under which it was saved, so tuning has to wait. */
function saveBytecodeAndTune(save: () => void): void {
  const finish = (): void => {
    process.off('exit', finish);
    try {
      save();
    } catch (error) {
      process.stderr.write(`the next start will compile the program again: ${errorText(error)}\n`);
    }
    tuneRuntime();
  };

  process.on('exit', finish);
  setTimeout(finish, saveBytecodeAfterMs).unref();
}

function parse(command: 'run' | 'config' | 'meta', args: readonly string[]): ParsedFlags {
  const flags = parseFlags(args, flagsOf(commands[command].options), { interleaved: false });
  const [word] = flags.words;
  if (word !== undefined) throw new Failure(1, `${command}: unexpected argument ${JSON.stringify(word)}`);
  return flags;
}

function help(words: readonly string[]): void {
  const [command] = words;
  if (command === undefined) {
    process.stderr.write(`Usage: kapacitord [command] [flags]\n\n${commandLines(kapacitordHelp)}\n`);
    return;
  }
  const known = ownOf<CommandHelp>(commands, command);
  if (known === undefined) throw new Failure(1, `unknown command ${JSON.stringify(command)}`);
  process.stderr.write(commandHelpText(kapacitordHelp, command, known));
}

main(process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`run: ${errorText(error)}\n`);
  process.exitCode = 1;
});
