/** Lists a rollout's changes in the terminal, and decides which of them go out. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { changeName, effectOf, isSameName, type RolloutChange } from '../../contract/connections.ts';
import type { Output } from '../output/output.ts';
import { riskNote } from '../output/plan-text.ts';
import { ask } from '../output/questions.ts';

/** Prints a change with the results of its checks. A dry run also prints it as a file for `[load]`. */
export function printChange(change: RolloutChange, isDryRun: boolean, output: Output): void {
  const { state, checks, loadFile } = change;

  output.text(`${state}  ${changeName(change)}${riskNote(change)}`);
  for (const { text } of checks) output.text(`    ${text}`);
  if (loadFile !== null && isDryRun) output.block(`    As ${loadFile.name}, without secrets:\n${loadFile.text}`);
}

/**
 * Returns the changes to roll out.
 *
 * Nothing is deleted, disabled or recreated unless somebody agrees: with `--risky`, or by answering in a terminal.
 */
export async function chooseChanges(
  changes: readonly RolloutChange[],
  { risky, isDryRun, isJson }: Readonly<{ risky: 'apply' | 'skip' | null; isDryRun: boolean; isJson: boolean }>,
  askPerson = process.stdin.isTTY && process.stdout.isTTY ? ask : null,
): Promise<Result<readonly RolloutChange[], string>> {
  const risks = changes.filter(({ risk }) => risk !== null);
  if (risky === 'skip') return ok(without(changes, risks));
  if (risky === 'apply' || risks.length === 0 || isDryRun) return ok(changes);

  const effects = risks.map((change) => `${changeName(change)} ${effectOf(change)}`);
  if (isJson || askPerson === null)
    return err(
      `nothing was changed, because nobody can be asked whether ${effects.join(', and whether ')}. ` +
        'Add --risky apply to do this, or --risky skip to roll out only the rest',
    );

  const list = effects.map((effect) => `  ${effect}\n`).join('');
  const answer = await askPerson(`\n${list}Type apply to do this, or skip to roll out only the rest: `);

  if (answer.trim() === 'apply') return ok(changes);
  if (answer.trim() === 'skip') return ok(without(changes, risks));
  return err('the answer was neither apply nor skip, so nothing was changed');
}

/** Leaves out the skipped changes, and whatever needs a change that is left out. */
function without(changes: readonly RolloutChange[], skipped: readonly RolloutChange[]): readonly RolloutChange[] {
  if (skipped.length === 0) return changes;

  const rest = changes.filter((change) => !skipped.includes(change));
  const dependents = rest.filter(({ needs }) => needs.some((name) => skipped.some((one) => isSameName(one, name))));
  return without(rest, dependents);
}
