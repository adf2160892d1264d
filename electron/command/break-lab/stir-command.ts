/** `kapacitor-lab chaos`: prints each fault as the lab applies it, then the verdict. */
import { randomInt } from 'node:crypto';
import { verdictText, type StirRun } from '../../contract/stir.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import type { Context } from '../command.ts';
import { inLab } from '../arguments/common-options.ts';
import { labCommand } from '../targets/lab-client.ts';
import { valued, wholeNumber } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';

export const stirCommand = labCommand({
  name: 'chaos',
  formerName: 'stir',
  words: '',
  text: 'Run a chaos test: cause random faults for a minute, heal them, and check that the alerts arrived.',
  more: [
    'Members, links and the inbox fail while three alerts of its own change their levels.',
    'The exit status is 0 if the cluster kept its promises.',
    'kapacitor-lab stir does the same.',
  ],
  options: {
    seed: valued(
      'seed',
      'N',
      'the same seed draws the same faults (default: a random one)',
      wholeNumber(0, 999_999_999),
      null,
    ),
    ...inLab,
  },
  run: runStir,
});

/** Returns the exit code, which is 0 only for a good verdict. */
async function runStir(
  client: ControlClient,
  { seed: chosenSeed }: { readonly seed: number | null; readonly dir: string | null },
  { output, interrupted }: Context,
): Promise<number> {
  const seed = chosenSeed ?? randomInt(1, 100_000);
  let printedCount = 0;
  let hasBegun = false;

  const printNewSteps = ({ steps }: StirRun): void => {
    if (!hasBegun) output.text(`Running a chaos test for a minute with seed ${seed}. Ctrl C stops and heals the lab.`);
    hasBegun = true;

    for (const step of steps.slice(printedCount)) {
      output.event({ event: 'stirred', ...step });
      const seconds = (step.afterMs / 1_000).toFixed(1);
      output.text(`${seconds.padStart(5)} s  ${step.text}`);
    }
    printedCount = steps.length;
  };

  const unsubscribe = client.bridge.subscribe('state', null, (notice) => {
    if (notice.kind !== 'changes') return;
    for (const change of notice.changes)
      if (change.part === 'stir' && change.value?.seed === seed) printNewSteps(change.value);
  });
  void interrupted.then(() => client.bridge.request('stir.stop', null));

  const answer = await client.bridge.request('stir.run', { seed });
  unsubscribe();
  if (!answer.ok) return refuse(answer.error.message, output);

  printNewSteps(answer.value);
  return printVerdict(answer.value, output);
}

function printVerdict({ seed, verdict, error }: StirRun, output: Output): number {
  if (verdict === null) return refuse(`the chaos test has no verdict: ${error ?? ''}`, output);

  const isGood = verdict.violations.length === 0;
  output.event({ event: 'verdict', seed, isGood, ...verdict });
  output.text(`${isGood ? 'Good' : 'Bad'}: ${verdictText(verdict)}`);
  for (const { invariant, text } of verdict.violations) output.text(`  invariant ${invariant}: ${text}`);

  if (error !== null) return refuse(error, output);
  return isGood ? 0 : 1;
}
