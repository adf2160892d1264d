/**
 * Shared by both command-line programs: common options, environment variables, help, exit codes, and one-line error
 * messages.
 */
import { randomUUID } from 'node:crypto';
import { isRelay, relayedUrl } from '../../api/relay.ts';
import {
  asksForHelp,
  commandHelpText,
  commandLines,
  helpCommand,
  option,
  optionLines,
  versionOption,
  type ProgramHelp,
} from '../../base/commands/command-help.ts';
import { completionCommand } from '../../base/commands/completion.ts';
import { errorText } from '../../base/errors/error-text.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { standardAnswer } from '../../base/commands/standard-answer.ts';
import { print } from '../../base/commands/terminal-text.ts';
import { labHints } from './lab-hint.ts';
import { Connection } from './connection.ts';
import type { Command } from './context.ts';
import { endWhenCutOff } from './cut-off.ts';
import { Unreachable, badArguments, exit, Failure } from './failure.ts';
import { flagsOf, parseBool, parseFlags } from './flags.ts';
import { labAddress } from './lab-terminal.ts';

export interface Program {
  readonly name: string;
  readonly summary: string;
  readonly commands: Readonly<Record<string, Command>>;
  /**
   * Returns the exit code for a failure. For example, a failed command exits with 3 in kapacitor, and with 1 in
   * kapacitorctl.
   */
  readonly exitCodeOf: (failure: Failure) => number;
  /** Whether common options may appear anywhere (kapacitorctl) or only before the command (kapacitor). */
  readonly optionsAnywhere: boolean;
  readonly userAgent: string;
  /** The original's commands that this program doesn't have, each with what to use instead. */
  readonly declined?: Readonly<Record<string, string>>;
}

const clientOptions = [
  option('url', 'URL', 'URL of the member (http or https); default: KAPACITOR_URL, then http://localhost:9092'),
  option('skipVerify', null, 'do not verify the certificate of an https URL; default: KAPACITOR_UNSAFE_SSL'),
];

export function helpOf({ name, commands, optionsAnywhere }: Program): ProgramHelp {
  const common = optionsAnywhere ? clientOptions : [];
  const own = Object.entries(commands).map(([word, { words, text, more = [], options = [], choices = [] }]) => {
    return [word, { words, text, more, options: [...options, ...common], choices }] as const;
  });
  return {
    name,
    dashes: '-',
    options: clientOptions,
    commands: { ...Object.fromEntries(own), completion: completionCommand(name), help: helpCommand },
  };
}

const defaultUrl = 'http://localhost:9092';

/** Runs one command line and exits with its exit code. */
export async function main(program: Program): Promise<void> {
  endWhenCutOff();
  try {
    await run(program, process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const hints =
      error instanceof Unreachable && error.origin === defaultUrl ? await labHints(program.name, process.env) : [];
    print(process.stderr, `${[error.message, ...hints].join('\n')}\n`);
    process.exitCode = program.exitCodeOf(error);
  }
}

async function run(program: Program, args: readonly string[]): Promise<void> {
  const table = helpOf(program);
  const answer = standardAnswer(table, args, process.env);
  if (answer?.ok === false) throw badArguments(answer.error);
  if (answer !== null) return print(process.stdout, answer.value);
  const named = args.find((word) => Object.hasOwn(table.commands, word));
  if (asksForHelp(args, [...clientOptions, ...(table.commands[named ?? '']?.options ?? [])]))
    return named === undefined ? print(process.stderr, `${usage(program)}\n`) : help(program, [named]);
  // If the common options may stand anywhere, the command's own options are among them, and are handed back to it.
  const own = program.optionsAnywhere ? (program.commands[named ?? '']?.options ?? []) : [];
  const flags = parseFlags(args, flagsOf([...clientOptions, ...own]), { interleaved: program.optionsAnywhere });
  const handedBack = own.flatMap(({ name: flag }) => {
    if (flags.text.has(flag)) return [`-${flag}=${flags.text.get(flag)}`];
    return flags.bool.has(flag) ? [`-${flag}`] : [];
  });
  const skipVerify = flags.bool.has('skipVerify') || unsafeSsl();
  const [name, ...rest] = flags.words;
  if (name === undefined) throw new Failure(exit.noCommand, usage(program));
  if (name === 'help') return help(program, rest);
  const command = commandNamed(program, program.commands, name);
  let runId: string | undefined;
  const connection = new Connection({
    url: memberUrl(flags.text.get('url'), process.env),
    skipVerify,
    userAgent: program.userAgent,
    command: () => [(runId ??= randomUUID()), shownCommand([program.name, ...args])],
  });
  const interrupt = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => interrupt.abort());
  await command.run({ connection, out: (text) => print(process.stdout, text), interrupted: interrupt.signal }, [
    ...handedBack,
    ...rest,
  ]);
}

/** Short enough for a header. */
function shownCommand(words: readonly string[]): string {
  const line = words.map((word) => (/^[^\s"]+$/.test(word) ? word : JSON.stringify(word))).join(' ');
  return line.length > 1_000 ? `${line.slice(0, 1_000)} …` : line;
}

function commandNamed<T>(program: Program, commands: Readonly<Record<string, T>>, name: string): T {
  const command = ownOf(commands, name);
  if (command === undefined)
    throw new Failure(
      exit.noCommand,
      ownOf(program.declined ?? {}, name) ?? `unknown command ${JSON.stringify(name)}\n${usage(program)}`,
    );
  return command;
}

/**
 * The URL to call: the `named` argument if given, otherwise KAPACITOR_URL. In a lab's terminal, if `named` has the same
 * hostname as KAPACITOR_URL but no credentials, the credentials are copied from KAPACITOR_URL. That works because all
 * of the lab's members share one secret. In a connection's terminal, such a URL goes through the relay.
 */
export function memberUrl(
  named: string | undefined,
  environment: Readonly<Record<string, string | undefined>>,
): string {
  const own = environment['KAPACITOR_URL'];
  const given = named ?? own ?? defaultUrl;
  if (!URL.canParse(given)) return given;
  const url = new URL(given);
  const shell = named !== undefined && own !== undefined && URL.canParse(own) ? new URL(own) : null;
  if (shell !== null && isRelay(shell)) return url.username === '' ? relayedUrl(shell.href, url.host) : given;
  if (environment['KAPACITOR_LAB_DIR'] === undefined) return given;
  const { href } = url;
  url.host = labAddress(url.host, environment);
  if (url.username === '' && shell?.username === 'lab' && url.hostname === shell.hostname)
    Object.assign(url, { username: shell.username, password: shell.password });
  return url.href === href ? given : url.href;
}

function unsafeSsl(): boolean {
  const word = process.env['KAPACITOR_UNSAFE_SSL'];
  if (word === undefined || word === '') return false;
  try {
    return parseBool(word, 'KAPACITOR_UNSAFE_SSL');
  } catch (error) {
    throw new Failure(exit.noCommand, errorText(error));
  }
}

/**
 * Runs `help COMMAND`: prints the command's usage to standard error, like Kapacitor 1.5.4. The exit code is 0 if the
 * command is known.
 */
function help(program: Program, words: readonly string[]): void {
  const [name, ...more] = words;
  if (name === undefined || more.length > 0) throw new Failure(exit.noCommand, usage(program));
  const table = helpOf(program);
  print(process.stderr, commandHelpText(table, name, commandNamed(program, table.commands, name)));
}

function usage(program: Program): string {
  const table = helpOf(program);
  return `${program.summary}\n\n${commandLines(table)}\n\nOptions:\n${optionLines(table, [...table.options, versionOption])}`;
}
