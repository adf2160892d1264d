/**
 * kapacitord: runs one member. Commands, flags and exit codes are the same as in Kapacitor 1.5.4
 * (command-lines.md#kapacitord). If it can't start, it prints one line and exits with 1.
 */
import { errorText } from '../base/error-text.ts';
import { version } from '../base/version.ts';
import { tuneRuntime } from '../daemon/tune-runtime.ts';
import { endWhenCutOff } from './client/cut-off.ts';
import { Failure } from './client/failure.ts';
import { parseFlags, type FlagSpec, type ParsedFlags } from './client/flags.ts';

const usage = `Usage: kapacitord [command] [flags]

  run        Runs a member. This is the default command.
  config     Prints the effective configuration.
  user       Adds, changes and lists the users of the API.
  meta       Runs a stand-in for the meta service of InfluxDB Enterprise, to try [auth] meta-addr.
  version    Prints the version.
  help       Shows help for a command.
`;

const commandUsage: Readonly<Record<string, string>> = {
  run: `Usage: kapacitord run [flags]

  -config FILE       config file; default: KAPACITOR_CONFIG_PATH, ~/.kapacitor/kapacitor.conf, /etc/kapacitor/kapacitor.conf
  -hostname NAME     overrides hostname
  -pidfile FILE      write the process ID to this file
  -log-file FILE     overrides [logging] file
  -log-level LEVEL   overrides [logging] level (debug, info, error)
  -cpuprofile FILE   write a CPU profile to this file on exit
  -memprofile FILE   write a heap snapshot to this file on exit
`,
  config: `Usage: kapacitord config [-config FILE] [-hostname NAME]

Prints the effective configuration as TOML: defaults, then the file, then the environment.
`,
  user: `Usage: kapacitord user add NAME [-permissions LIST] [-config FILE]
       kapacitord user password NAME [-config FILE]
       kapacitord user remove NAME [-config FILE]
       kapacitord user list [-config FILE]

Manages who may use this member's API while [http] auth-enabled is on and no meta service is set. Prompts for the
password, or reads it from standard input. Changes take effect immediately, even in a running member.

  -permissions LIST  what the user may do, separated by commas (default: everything):
                       KapacitorAPI         tasks, topics, handlers and everything except the two below; handlers
                                            can run commands
                       KapacitorConfigAPI   change the configuration
                       WriteData            write points, to one database as in WriteData:telegraf, or to all
`,
  meta: `Usage: kapacitord meta [-port 8091]

Stands in for the meta service of InfluxDB Enterprise, to try [auth] meta-addr. It listens on 127.0.0.1 and forgets its
users when it stops. Create an API user as you would with the real service:

  curl 127.0.0.1:8091/user -d '{"action":"create","user":{"name":"alice","password":"changeit"}}'
  curl 127.0.0.1:8091/user \\
    -d '{"action":"add-permissions","user":{"name":"alice","permissions":{"":["KapacitorAPI"]}}}'
`,
  version: `Usage: kapacitord version

Prints the version.
`,
  help: `Usage: kapacitord help [command]
`,
};

const configFlags = { config: 'text', hostname: 'text' } as const;
const runFlags = {
  ...configFlags,
  pidfile: 'text',
  'log-file': 'text',
  'log-level': 'text',
  cpuprofile: 'text',
  memprofile: 'text',
} as const;

async function main(args: readonly string[]): Promise<void> {
  const [first = 'run'] = args;
  const isCommand = first !== '' && !first.startsWith('-');
  const command = isCommand ? first : 'run';
  // Other commands exit when their output pipe is closed. `run` must not, because a member has to keep running even if
  // nobody is reading its log.
  if (command !== 'run') endWhenCutOff();
  if (args.some((word) => /^--?h(elp)?$/.test(word))) {
    help(isCommand ? [command] : []);
    return;
  }
  const rest = args.slice(isCommand && args.length > 0 ? 1 : 0);
  switch (command) {
    case 'run': {
      const flags = parse('run', rest, runFlags);
      const { runDaemon } = await import('../daemon/main.ts');
      // Set the V8 flags after the import. Once a flag has changed, V8 rejects all cached bytecode, even Node's own.
      tuneRuntime();
      await runDaemon({ flags: flags.text, environment: process.env });
      return;
    }
    case 'config': {
      const flags = parse('config', rest, configFlags);
      const { printEffectiveConfig } = await import('../daemon/print-config.ts');
      printEffectiveConfig({ flags: flags.text, environment: process.env });
      return;
    }
    case 'user': {
      const flags = parseFlags(rest, { config: 'text', permissions: 'text' }, { interleaved: true });
      const { changeUsers } = await import('./user-command.ts');
      await changeUsers(flags, process.env);
      return;
    }
    case 'meta': {
      const { startMetaStandIn } = await import('../shell/users/meta-stand-in.ts');
      const port = Number(parse('meta', rest, { port: 'text' }).text.get('port') ?? 8091);
      const standIn = await startMetaStandIn({ port, bcryptCost: 10 });
      if (!standIn.ok) throw new Failure(1, standIn.error);
      process.stdout.write(`the stand-in meta service is listening on ${standIn.value.address}\n`);
      return;
    }
    case 'version':
      process.stdout.write(
        `Kapacitor Lab ${version.product}, as ${version.compatible} (git: ${version.branch} ${version.commit})\n`,
      );
      return;
    case 'help':
      help(rest);
      return;
    default:
      throw new Failure(1, `unknown command ${JSON.stringify(command)}\nRun 'kapacitord help' for usage`);
  }
}

function parse(command: string, args: readonly string[], spec: FlagSpec): ParsedFlags {
  const flags = parseFlags(args, spec, { interleaved: false });
  const [word] = flags.words;
  if (word !== undefined) throw new Failure(1, `${command}: unexpected argument ${JSON.stringify(word)}`);
  return flags;
}

function help(words: readonly string[]): void {
  const [command] = words;
  if (command === undefined) {
    process.stderr.write(usage);
    return;
  }
  const text = Object.hasOwn(commandUsage, command) ? commandUsage[command] : undefined;
  if (text === undefined) throw new Failure(1, `unknown command ${JSON.stringify(command)}`);
  process.stderr.write(text);
}

main(process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`run: ${errorText(error)}\n`);
  process.exitCode = 1;
});
