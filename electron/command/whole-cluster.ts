/** What the commands share that change every member of a remote cluster. */
import { appendFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorText } from '../../member/base/error-text.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Audit } from '../../member/api/client.ts';
import { reachAllMembers, type AllMembers } from '../connections/all-members.ts';
import { changeLog } from '../connections/change-log.ts';
import { checkTerminalRules } from '../connections/terminal-rules.ts';
import { oldFileName } from '../contract/connections.ts';
import { Rollout } from '../deploy/write/rollout.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { StateStore } from '../watch/state-store.ts';
import type { Target } from './cluster-target.ts';
import type { Context } from './command.ts';
import type { Output } from './output.ts';
import { ask } from './questions.ts';

export interface OpenedCluster extends AllMembers {
  /** What the user must type to confirm a change. Null unless it is a production cluster. */
  readonly productionName: string | null;
}

/** The caller must close the result. */
export async function openCluster(
  target: Target,
  { changes, skipsUnreachable }: Readonly<Record<'changes' | 'skipsUnreachable', boolean>>,
  { home, output, variables }: Context,
): Promise<Result<OpenedCluster, string>> {
  const { settings } = target;
  if (changes && settings.isReadOnly) return err(`${settings.name} is read-only, so nothing was changed`);
  const ruled = changes ? await checkTerminalRules(target, variables) : ok(null);
  if (!ruled.ok) return ruled;
  const productionName = settings.isProduction ? settings.name : ruled.value;
  const file = changes ? await changeLogFile(home, output) : null;
  const auditOf = (member: string): Audit => (file === null ? noAudit : changeLog(file, settings, { member }));
  const members = await reachAllMembers(
    { ...target, store: new StateStore(connectionHost(settings)) },
    auditOf,
    skipsUnreachable,
  );
  return members.ok ? ok({ ...members.value, productionName }) : members;
}

export const noAudit: Audit = async () => async () => undefined;

/** Null if the log can't be written. In CI, the home folder may be read-only. */
async function changeLogFile(home: string, output: Output): Promise<string | null> {
  const file = join(home, 'changes.jsonl');
  try {
    await mkdir(home, { recursive: true, mode: 0o700 });
    await appendFile(file, '', { mode: 0o600 });
    return file;
  } catch (error) {
    output.trouble(`the changes are not logged: ${errorText(error)}`);
    return null;
  }
}

export async function isAgreed(productionName: string | null, what = 'apply this plan'): Promise<boolean> {
  const question = productionName !== null ? `${productionName} is a production cluster. Type its name` : 'Type yes';
  return (await ask(`\n${question} to ${what}: `)).trim() === (productionName ?? 'yes');
}

type RolloutOrder = Omit<ConstructorParameters<typeof Rollout>[0], 'now' | 'wait' | 'record' | 'onState'>;

/** Runs a rollout, and prints its log. Ctrl C rolls it back. */
export async function runRollout(
  order: RolloutOrder,
  { output, interrupted }: Context,
  named = (text: string): string => text,
): Promise<Result<Rollout, string>> {
  let told = 0;
  const rollout = new Rollout({
    ...order,
    now: Date.now,
    wait: pause,
    // The way back is to deploy the earlier version.
    record: async () => ok(undefined),
    onProgress: (text) => output.progress(text),
    onState({ log }) {
      for (const { at, text } of log.slice(told)) {
        output.event({ event: 'rollout', at, text });
        output.text(named(text));
      }
      told = log.length;
    },
  });
  void interrupted.then(() => rollout.rollBack());
  await rollout.run();
  const { status, reason, oldFiles } = rollout.state;
  output.event({ event: 'rolled-out', status, reason, oldFiles });
  for (const file of oldFiles)
    if (file.text !== null) output.text(`The old version, without secrets (${oldFileName(file)}):\n${file.text}`);
  if (status === 'done') return ok(rollout);
  const undone = `${rollout.keepsSome ? 'the rest' : 'everything'} was rolled back`;
  return err(`${status === 'stuck' ? 'the rollback is incomplete' : undone}. ${named(reason ?? '')}`);
}
