/** Lists a rollout's changes in the terminal, and decides which of them go out. */
import { err, ok, type Result } from '../../member/base/result.ts';
import { canRollOut, changeName, effectOf, isSameName, type RolloutChange } from '../contract/connections.ts';
import type { Output } from './output.ts';
import { ask } from './questions.ts';

export function tellChange(change: RolloutChange, isDryRun: boolean, output: Output): void {
  const { state, risk, checks, loadFile } = change;
  const note = !canRollOut(change) ? ' (blocked)' : risk === null ? '' : ` (${effectOf(change)})`;
  output.text(`${state}  ${changeName(change)}${note}`);
  for (const { text } of checks) output.text(`    ${text}`);
  if (loadFile !== null && isDryRun) output.text(`    As ${loadFile.name}, without secrets:\n${loadFile.text}`);
}

/**
 * A person is asked before anything is deleted, disabled or recreated. A program gets those changes unless it says
 * otherwise, because scripts written for earlier releases rely on that.
 */
export async function chosenChanges(
  changes: readonly RolloutChange[],
  { risky, isDryRun, isJson }: Readonly<{ risky: 'apply' | 'skip' | null; isDryRun: boolean; isJson: boolean }>,
  askPerson = process.stdin.isTTY && process.stdout.isTTY ? ask : null,
): Promise<Result<readonly RolloutChange[], string>> {
  const risks = changes.filter(({ risk }) => risk !== null);
  if (risky === 'skip') return ok(without(changes, risks));
  if (risky === 'apply' || risks.length === 0 || isDryRun || isJson || askPerson === null) return ok(changes);
  const list = risks.map((change) => `  ${changeName(change)} ${effectOf(change)}\n`).join('');
  const answer = (await askPerson(`\n${list}Type apply to do this, or skip to roll out only the rest: `)).trim();
  if (answer === 'apply') return ok(changes);
  return answer === 'skip'
    ? ok(without(changes, risks))
    : err('the answer was neither apply nor skip, so nothing was changed');
}

/** Also leaves out whatever needs a change that is left out. */
function without(changes: readonly RolloutChange[], skipped: readonly RolloutChange[]): readonly RolloutChange[] {
  if (skipped.length === 0) return changes;
  const rest = changes.filter((change) => !skipped.includes(change));
  return without(
    rest,
    rest.filter(({ needs }) => needs.some((name) => skipped.some((one) => isSameName(one, name)))),
  );
}
