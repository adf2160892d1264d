/**
 * Shell completion. The shell's script only passes the typed line to `PROGRAM __complete`, in the variable COMP_LINE.
 * The answer comes from the help tables, so an installed script never goes out of date.
 */
import { optionWithValue, type CommandHelp, type OptionHelp, type ProgramHelp } from './command-help.ts';
import { ownOf } from '../values/own-members.ts';

/** The script for each shell. If the program suggests nothing, the shell completes file names. */
export const completionScripts: Readonly<Record<string, (program: string) => string>> = {
  bash: (program) => `_${program}_complete() {
  local IFS=$'\\n'
  COMPREPLY=($(COMP_LINE="\${COMP_LINE:0:COMP_POINT}" ${program} __complete 2>/dev/null))
}
complete -o default -F _${program}_complete ${program}
`,
  zsh: (program) => `(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
_${program}_complete() {
  local -a found
  found=(\${(f)"$(COMP_LINE="\${words[1,CURRENT-1]} $PREFIX" ${program} __complete 2>/dev/null)"})
  if (( $#found )); then compadd -a found; else _files; fi
}
compdef _${program}_complete ${program}
`,
  powershell: (program) => `Register-ArgumentCompleter -Native -CommandName '${program}' -ScriptBlock {
  param($word, $command, $cursor)
  $length = $cursor - $command.Extent.StartOffset
  $env:COMP_LINE = $command.Extent.Text.PadRight($length).Substring(0, $length)
  try { ${program} __complete } finally { $env:COMP_LINE = $null }
}
`,
};

/** The script for all our programs, which the app's terminals load. */
export function terminalCompletion(shell: 'bash' | 'powershell'): string {
  const programs = ['kapacitor', 'kapacitorctl', 'kapacitord', 'kapacitor-lab'];
  return programs.map((program) => completionScripts[shell]?.(program)).join('');
}

export function completionCommand(program: string): CommandHelp {
  const shells = Object.keys(completionScripts);
  return {
    words: shells.join('|'),
    text: 'Prints a script that makes Tab complete commands and options.',
    more: [
      'Put one of these lines into ~/.bashrc, ~/.zshrc or $PROFILE:',
      '',
      `eval "$(${program} completion bash)"`,
      `eval "$(${program} completion zsh)"`,
      `${program} completion powershell | Out-String | Invoke-Expression`,
    ],
    choices: shells,
  };
}

/** The words that can complete the last word of `line`, which is the command line up to the cursor. */
export function completions(program: ProgramHelp, line: string): readonly string[] {
  const typed = line.match(/(?:"[^"]*"?|'[^']*'?|\\ |\S)+/g) ?? [];
  const current = line.endsWith(typed.at(-1) ?? '') ? (typed.pop() ?? '') : '';
  return candidates(program, typed.slice(1), current).filter((word) => word.startsWith(current));
}

function candidates(program: ProgramHelp, before: readonly string[], current: string): readonly string[] {
  let options = program.options;
  let awaited: OptionHelp | undefined;
  const words: string[] = [];
  for (const word of before) {
    if (awaited !== undefined) awaited = undefined;
    else if (word.startsWith('-')) awaited = optionWithValue(options, word);
    else if (words.push(word) === 1) options = ownOf(program.commands, word)?.options ?? [];
  }
  if (awaited !== undefined) return awaited.value?.includes('|') === true ? awaited.value.split('|') : [];
  const [name, ...rest] = words;
  if (current.startsWith('-')) {
    const dashes = current.startsWith('--') ? '--' : program.dashes;
    const names = [...options.map((option) => option.name), 'help', ...(name === undefined ? ['version'] : [])];
    return names.map((option) => dashes + option);
  }
  if (rest.length > 0) return [];
  if (name === undefined || name === 'help') return Object.keys(program.commands);
  return ownOf(program.commands, name)?.choices ?? [];
}
