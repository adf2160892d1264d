/** What the commands share that change every member of a remote cluster. */
import { appendFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Audit } from '../../../member/api/client.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { reachAllMembers, type AllMembers } from '../../connections/all-members.ts';
import { changeLog } from '../../connections/change-log.ts';
import { checkTerminalRules } from '../../connections/terminal-rules.ts';
import { oldFileName, type RolloutState } from '../../contract/connections.ts';
import { Rollout } from '../../deploy/write/rollout.ts';
import { connectionHost } from '../../host/gateways/connection-gateway.ts';
import { StateStore } from '../../watch/state-store.ts';
import type { ClusterTarget } from './cluster-target.ts';
import type { Context } from '../command.ts';
import type { Output } from '../output/output.ts';
import { ask } from '../output/questions.ts';
import { troubleOnce } from '../output/trouble-once.ts';

/** A remote cluster with a client for each member that answers. */
export interface OpenedCluster extends AllMembers {
  /** What the user must type to confirm a change. Null unless it is a production cluster. */
  readonly productionName: string | null;
}

/** Connects to every member. With `changes`, it checks that changes are allowed, and logs them. The caller must close it. */
export async function openCluster(
  target: ClusterTarget,
  { changes, skipsUnreachable }: Readonly<Record<'changes' | 'skipsUnreachable', boolean>>,
  { home, output, variables }: Context,
): Promise<Result<OpenedCluster, string>> {
  const { settings } = target;
  if (changes && settings.isReadOnly) return err(`${settings.name} is read-only, so nothing was changed`);

  const terminalRules = changes ? await checkTerminalRules(target, variables) : ok(null);
  if (!terminalRules.ok) return terminalRules;
  const productionName = settings.isProduction ? settings.name : terminalRules.value;

  const file = changes ? await createChangeLog(home, output) : null;
  const sayOnce = troubleOnce(output);
  const onUnrecorded = (cause: string): void => sayOnce(notLogged(cause));
  const createAudit = (member: string): Audit =>
    file === null ? noAudit : changeLog(file, settings, { member, onUnrecorded });
  const members = await reachAllMembers(
    { ...target, store: new StateStore(connectionHost(settings)) },
    createAudit,
    skipsUnreachable,
  );
  return members.ok ? ok({ ...members.value, productionName }) : members;
}

/** An audit that logs nothing. */
export const noAudit: Audit = async () => async () => undefined;

const notLogged = (cause: string): string => `the changes are not logged: ${cause}`;

/** Creates the log of changes, and returns its path. Null if that fails, as in CI with a read-only home folder. */
async function createChangeLog(home: string, output: Output): Promise<string | null> {
  const file = join(home, 'changes.jsonl');
  try {
    await mkdir(home, { recursive: true, mode: 0o700 });
    await appendFile(file, '', { mode: 0o600 });
    return file;
  } catch (error) {
    output.trouble(notLogged(errorText(error)));
    return null;
  }
}

/** Asks the user to type yes, or the name of a production cluster. Returns whether they have. */
export async function askToConfirm(productionName: string | null, action = 'apply this plan'): Promise<boolean> {
  const question = productionName !== null ? `${productionName} is a production cluster. Type its name` : 'Type yes';
  const answer = await ask(`\n${question} to ${action}: `);
  return answer.trim() === (productionName ?? 'yes');
}

type RolloutOrder = Omit<ConstructorParameters<typeof Rollout>[0], 'now' | 'wait' | 'record' | 'onState'>;

/** Runs a rollout, and prints its log. Ctrl C rolls it back. */
export async function runRollout(
  order: RolloutOrder,
  { output, interrupted }: Context,
  named = (text: string): string => text,
): Promise<Result<Rollout, string>> {
  const rollout = new Rollout({
    ...order,
    now: Date.now,
    wait: pause,
    // The way back is to deploy the earlier version.
    record: async () => ok(undefined),
    onProgress: (text) => output.progress(text),
    onState: rolloutLogPrinter(output, named),
  });

  void interrupted.then(() => rollout.rollBack());
  await rollout.run();
  printRolloutEnd(rollout.state, output);

  const { status, reason } = rollout.state;
  if (status === 'done') return ok(rollout);

  const cause = onOneLine(named(reason ?? ''));
  if (status === 'stuck') return err(`the rollback is incomplete. ${cause}`);
  return err(`${rollout.keepsSome ? 'the rest' : 'everything'} was rolled back. ${cause}`);
}

/** Prints what is left to do, and returns the exit code for that. */
export function reportUnfinished(left: readonly string[], output: Output): number {
  output.event({ event: 'unfinished', left });
  output.trouble(`this is left to do:\n  ${left.join('\n  ')}`);
  return 3;
}

/** Returns a function that prints the entries of a rollout's log that are new since its last call. */
export function rolloutLogPrinter(
  output: Output,
  named = (text: string): string => text,
): (state: RolloutState) => void {
  let printedCount = 0;

  return ({ log }) => {
    for (const { at, text } of log.slice(printedCount)) {
      output.event({ event: 'rollout', at, text });
      output.text(named(text));
    }
    printedCount = log.length;
  };
}

/** Prints a finished rollout's JSON line, and the old versions that it hands back as files. */
export function printRolloutEnd({ status, reason, oldFiles }: RolloutState, output: Output): void {
  output.event({ event: 'rolled-out', status, reason, oldFiles });

  for (const file of oldFiles) {
    if (file.text !== null) output.block(`The old version, without secrets (${oldFileName(file)}):\n${file.text}`);
  }

  if (oldFiles.some(({ text }) => text !== null)) output.block(restoreAdvice);
}

const restoreAdvice = [
  'Save these now, and put the secrets back in place of "removed". Then restore each on its member:',
  '  a task:      kapacitor define ID -file FILE',
  '  a template:  kapacitor define-template ID -tick FILE',
  '  a handler:   kapacitor define-topic-handler FILE',
].join('\n');
