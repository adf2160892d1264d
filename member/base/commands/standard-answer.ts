import { commandHelpText, isHelpFlag, type ProgramHelp } from './command-help.ts';
import { completionCommand, completions, completionScripts } from './completion.ts';
import { ownOf } from '../values/own-members.ts';
import { err, ok, type Result } from '../errors/result.ts';
import { versionLine } from './version.ts';

/**
 * Answers what all our programs answer in the same way: `--version` and shell completion. Returns the text for standard
 * output, or null if the arguments ask for something else.
 */
export function standardAnswer(
  program: ProgramHelp,
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Result<string, string> | null {
  const [first, second = ''] = args;
  if (first === '--version' || first === '-version') return ok(versionLine);
  if (first === '__complete') {
    const words = completions(program, environment['COMP_LINE'] ?? '');
    return ok(words.map((word) => `${word}\n`).join(''));
  }
  if ((first === 'completion' && args.some(isHelpFlag)) || (first === 'help' && second === 'completion'))
    return ok(commandHelpText(program, 'completion', completionCommand(program.name)));
  if (first !== 'completion') return null;
  const script = args.length === 2 ? ownOf(completionScripts, second) : undefined;
  if (script !== undefined) return ok(script(program.name));
  return err(`completion needs one shell: ${Object.keys(completionScripts).join(', ')}`);
}
