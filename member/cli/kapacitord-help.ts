/** The commands and flags of `kapacitord`. */
import { helpCommand, option, type ProgramHelp } from '../base/commands/command-help.ts';
import { completionCommand } from '../base/commands/completion.ts';

const config = option(
  'config',
  'FILE',
  'config file; default: KAPACITOR_CONFIG_PATH, ~/.kapacitor/kapacitor.conf, /etc/kapacitor/kapacitor.conf',
);
const hostname = option('hostname', 'NAME', 'overrides hostname');
const runOptions = [
  config,
  hostname,
  option('pidfile', 'FILE', 'write the process ID to this file'),
  option('log-file', 'FILE', 'overrides [logging] file'),
  option('log-level', 'debug|info|error', 'overrides [logging] level'),
  option(
    'disable-handlers',
    'KINDS',
    'topic handlers of these kinds send nothing, as in exec,log; scripts are not affected',
  ),
  option('disable-tasks', 'IDS', "don't start these tasks, as in cpu,disk; for a task that crashes the member"),
  option(
    'blacklist-cidrs',
    'RANGES',
    'outgoing HTTP may not reach these ranges, as in 10.0.0.0/8,fc00::/7, or private',
  ),
  option('cpuprofile', 'FILE', 'write a CPU profile to this file on exit'),
  option('memprofile', 'FILE', 'write a heap snapshot to this file on exit'),
];

export const kapacitordHelp = {
  name: 'kapacitord',
  dashes: '-',
  options: runOptions,
  commands: {
    run: { words: '[flags]', text: 'Runs a member. This is the default command.', options: runOptions },
    config: {
      words: '[flags]',
      text: 'Prints the effective configuration as TOML: defaults, then the file, then the environment.',
      options: [config, hostname],
    },
    user: {
      words: 'add NAME | password NAME | remove NAME | list [flags]',
      text: "Adds, changes and lists this member's users. For all members, use kapacitorctl user.",
      more: [
        "They may use this member's API while [http] auth-enabled is on and no meta service is set.",
        'The command prompts for the password, or reads it from standard input.',
        'Changes take effect immediately, even in a running member.',
        '',
        'The permissions are:',
        'KapacitorAPI         tasks, topics, handlers and everything except the next two; handlers can run commands',
        'KapacitorConfigAPI   change the configuration',
        'WriteData            write points, to one database as in WriteData:telegraf, or to all',
        'KapacitorRead        only read alerts, silences, tasks and the cluster, without secrets',
        'KapacitorSilence     the same, and make or end silences and acknowledgements',
        'KapacitorPlan        read as KapacitorRead does, and compare definitions with kapacitor-lab plan',
      ],
      options: [
        option('permissions', 'LIST', 'for add: what the user may do, separated by commas (default: everything)'),
        config,
      ],
      choices: ['add', 'password', 'remove', 'list'],
    },
    meta: {
      words: '[flags]',
      text: 'Runs a stand-in for the meta service of InfluxDB Enterprise, to try [auth] meta-addr.',
      more: [
        'It listens on 127.0.0.1 and forgets its users when it stops. Create an API user as you would with the real service:',
        '',
        `curl 127.0.0.1:8091/user -d '{"action":"create",`,
        `  "user":{"name":"alice","password":"changeit"}}'`,
        `curl 127.0.0.1:8091/user -d '{"action":"add-permissions",`,
        `  "user":{"name":"alice","permissions":{"":["KapacitorAPI"]}}}'`,
      ],
      options: [option('port', 'PORT', 'the port to listen on (8091)')],
    },
    version: { words: '', text: 'Prints the version.' },
    completion: completionCommand('kapacitord'),
    help: helpCommand,
  },
} as const satisfies ProgramHelp;
