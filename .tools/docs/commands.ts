/** The commands, from the tables behind `--help`. What many commands of a program share is said once. */
import { labHelp } from '../../electron/command/usage.ts';
import type { CommandHelp, OptionHelp, ProgramHelp } from '../../member/base/commands/command-help.ts';
import { kapacitorHelp } from '../../member/cli/kapacitor-program.ts';
import { kapacitorctlHelp } from '../../member/cli/kapacitorctl-program.ts';
import { kapacitordHelp } from '../../member/cli/kapacitord-help.ts';
import { blocks, code, codeBlock, prose, table, tableAfter } from './markdown.ts';

const programs: readonly ProgramHelp[] = [labHelp, kapacitorHelp, kapacitorctlHelp, kapacitordHelp];

/** An option or a line of help is common if so many commands have it. */
const leastSharers = 4;

/** The introduction of the page explains these for all programs. */
const explainedCommands = ['help', 'completion'];

/** These commands are explained on a page of their own, so a link takes the place of their further lines of help. */
const pages: Readonly<Record<string, string>> = {
  'kapacitor-lab intended': '[Expected data](warnings.md#expected-data)',
  'kapacitor-lab chaos': '[The chaos test](scenario-files.md#the-chaos-test)',
  'kapacitor-lab rules': '[Using ready-made rules](../guides/rules.md)',
  'kapacitor-lab test': '[Running tests](tests-and-backtests.md#running-tests)',
  'kapacitor-lab check': '[Findings](findings.md)',
  'kapacitor-lab plan': '[Plan and apply](plan-and-apply.md)',
  'kapacitor-lab apply': '[Plan and apply](plan-and-apply.md)',
  'kapacitor-lab project': '[Following a folder](project-files.md#following-a-folder)',
  'kapacitor-lab export': '[Export](project-files.md#export)',
  'kapacitor-lab save': '[Profiles](scenario-files.md#profiles)',
  'kapacitor-lab open': '[Profiles](scenario-files.md#profiles)',
  'kapacitor-lab copy': '[From a copy](plan-and-apply.md#from-a-copy)',
  'kapacitor-lab rollout': '[Rolling out from a lab](plan-and-apply.md#rolling-out-from-a-lab)',
  'kapacitor-lab import': '[Migrating](../guides/moving.md)',
  'kapacitor-lab setup': '[Setup](servers.md#setup)',
  'kapacitor restore': '[Versions](app.md#versions)',
  'kapacitor ack': '[Acknowledging and clearing](silences-and-history.md#acknowledging-and-clearing)',
  'kapacitor clear': '[Acknowledging and clearing](silences-and-history.md#acknowledging-and-clearing)',
  'kapacitor history': '[History](silences-and-history.md#history)',
  'kapacitor summary': '[Summaries](silences-and-history.md#summaries)',
  'kapacitor send-again': '[Sending again](silences-and-history.md#sending-again)',
  'kapacitorctl user': '[Users](../guides/users.md)',
};

interface Common {
  readonly options: readonly OptionHelp[];
  /** The introduction of the page says the same as these lines. */
  readonly lines: ReadonlySet<string>;
}

const isSameOption = (a: OptionHelp, b: OptionHelp): boolean => a.name === b.name && a.text === b.text;

export function commandsText(): string {
  return blocks(...programs.map(programText));
}

function findCommon(program: ProgramHelp): Common {
  const commands = Object.values(program.commands);
  const allOptions = commands.flatMap(({ options = [] }) => options);
  const allLines = commands.flatMap(({ more = [] }) => more).filter((line) => line !== '');

  const options = [...program.options];
  for (const option of allOptions) {
    const isListed = options.some((other) => isSameOption(option, other));
    const sharers = allOptions.filter((other) => isSameOption(option, other));
    if (!isListed && sharers.length >= leastSharers) options.push(option);
  }

  const isCommonLine = (line: string): boolean => allLines.filter((other) => other === line).length >= leastSharers;
  return { options, lines: new Set(allLines.filter(isCommonLine)) };
}

function programText(program: ProgramHelp): string {
  const common = findCommon(program);
  const commands = Object.entries(program.commands).filter(([name]) => !explainedCommands.includes(name));

  const isOwn = (option: OptionHelp): boolean => !common.options.some((other) => isSameOption(option, other));
  const ownRows = ({ options = [] }: CommandHelp): readonly (readonly string[])[] =>
    optionRows(program, options.filter(isOwn));
  const entries = commands.map(([name, command]) => ({
    link: `[${code(name)}](#${program.name}-${name})`,
    rows: ownRows(command),
  }));

  return blocks(
    `## ${program.name}`,
    commands.map(([name]) => `[${name}](#${program.name}-${name})`).join(' · '),
    table(
      [program === kapacitordHelp ? 'Flag of `run`' : 'Common flag', 'Meaning'],
      optionRows(program, common.options),
    ),
    ...commands.map(([name, command], at) =>
      blocks(
        commandText(`${program.name} ${name}`, command, common),
        tableAfter(entries.slice(0, at), ['Flag', 'Meaning'], ownRows(command)),
      ),
    ),
  );
}

function commandText(name: string, { words, text, more = [] }: CommandHelp, common: Common): string {
  // Rows and commands are laid out for a terminal. Sentences are not.
  const lines = more.filter((line) => line !== '' && !common.lines.has(line));
  const sentences = lines.filter((line) => !line.includes('  ') && /[.:]$/.test(line));
  const rows = lines.filter((line) => !sentences.includes(line));

  const page = pages[name];
  return blocks(
    `### ${name}`,
    code(`${name} ${words}`.trimEnd()),
    page === undefined ? prose([text, ...sentences].join(' ')) : `${prose(text)} See ${page}.`,
    rows.length === 0 ? '' : codeBlock('text', rows.join('\n')),
  );
}

function optionRows({ dashes }: ProgramHelp, options: readonly OptionHelp[]): readonly (readonly string[])[] {
  return options.map(({ name, value, text }) => [code(`${dashes}${name} ${value ?? ''}`.trimEnd()), prose(text)]);
}
