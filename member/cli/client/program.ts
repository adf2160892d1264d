/**
 * Shared by both command-line programs: common options, environment variables, help, exit codes, and one-line error
 * messages.
 */
import { errorText } from '../../base/error-text.ts';
import { ownOf } from '../../base/own-members.ts';
import { Connection } from './connection.ts';
import type { Command } from './context.ts';
import { endWhenCutOff } from './cut-off.ts';
import { exit, Failure } from './failure.ts';
import { parseBool, parseFlags } from './flags.ts';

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
}

const clientFlags = { url: 'text', skipVerify: 'bool' } as const;

/** Runs one command line and exits with its exit code. */
export async function main(program: Program): Promise<void> {
  endWhenCutOff();
  try {
    await run(program, process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = program.exitCodeOf(error);
  }
}

async function run(program: Program, args: readonly string[]): Promise<void> {
  if (/^--?h(elp)?$/.test(args[0] ?? '')) {
    process.stderr.write(`${usage(program)}\n`);
    return;
  }
  const flags = parseFlags(args, clientFlags, { interleaved: program.optionsAnywhere });
  const skipVerify = flags.bool.has('skipVerify') || unsafeSsl();
  const [name, ...rest] = flags.words;
  if (name === undefined) throw new Failure(exit.noCommand, usage(program));
  if (name === 'help') return help(program, rest);
  const command = commandNamed(program, name);
  const connection = new Connection({
    url: memberUrl(flags.text.get('url'), process.env),
    skipVerify,
    userAgent: program.userAgent,
  });
  const interrupt = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => interrupt.abort());
  await command.run({ connection, out: (text) => process.stdout.write(text), interrupted: interrupt.signal }, rest);
}

function commandNamed(program: Program, name: string): Command {
  const command = ownOf(program.commands, name);
  if (command === undefined)
    throw new Failure(exit.noCommand, `unknown command ${JSON.stringify(name)}\n${usage(program)}`);
  return command;
}

/**
 * The URL to call: the `named` argument if given, otherwise KAPACITOR_URL. In a lab's terminal, if `named` has the same
 * hostname as KAPACITOR_URL but no credentials, the credentials are copied from KAPACITOR_URL. That works because all
 * of the lab's members share one secret.
 */
export function memberUrl(
  named: string | undefined,
  environment: Readonly<Record<string, string | undefined>>,
): string {
  const own = environment['KAPACITOR_URL'];
  if (named === undefined) return own ?? 'http://localhost:9092';
  if (environment['KAPACITOR_LAB_DIR'] === undefined || own === undefined) return named;
  if (!URL.canParse(named) || !URL.canParse(own)) return named;
  const [url, lab] = [new URL(named), new URL(own)];
  if (url.username !== '' || url.hostname !== lab.hostname || lab.username !== 'lab') return named;
  url.username = lab.username;
  url.password = lab.password;
  return url.href;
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
  const command = name === 'help' ? undefined : commandNamed(program, name);
  const text = command === undefined ? 'help [command]' : `${command.usage}\n\n${command.help}`;
  process.stderr.write(`Usage: ${program.name} ${text}\n`);
}

function usage(program: Program): string {
  const width = Math.max(...Object.keys(program.commands).map((name) => name.length)) + 2;
  const lines = Object.entries(program.commands).map(
    ([name, { help }]) => `  ${name.padEnd(width)}${help.split('\n')[0]}`,
  );
  return [
    program.summary,
    '',
    ...lines,
    `  ${'help'.padEnd(width)}Shows help for a command.`,
    '',
    'Options:',
    '  -url URL      URL of the member (http or https); default: KAPACITOR_URL, then http://localhost:9092',
    '  -skipVerify   do not verify the certificate of an https URL; default: KAPACITOR_UNSAFE_SSL',
  ].join('\n');
}
