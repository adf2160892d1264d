/** Implements `kapacitor-lab copy`. It makes the same calls as the UI does for a saved connection. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from '../../member/base/result.ts';
import type { RequestInput, RequestName, RequestOutput } from '../contract/requests.ts';
import { connectionCalls, type StartedLab } from '../host/calls/connection-calls.ts';
import { supervisorOf } from '../host/control/control-client.ts';
import { HostFailure } from '../host/host-failure.ts';
import { serveContract } from '../host/transport/serve-contract.ts';
import { newFolder, type LabFolder } from '../lab/storage/lab-folder.ts';
import type { Programs } from '../lab/processes/programs.ts';
import type { CopyCommand } from './arguments.ts';
import { openConnection } from './cluster-target.ts';
import { tellList, tellSummary } from './import-command.ts';
import { refuse, type Output } from './output.ts';
import { startDetached } from './up.ts';

interface Surroundings {
  readonly home: string;
  readonly output: Output;
  readonly interrupted: Promise<void>;
  readonly programs: Programs;
}

/** Returns the exit code: 0 if every definition that can be copied is now in the lab. */
export async function runCopy({ cluster, lab }: CopyCommand, surroundings: Surroundings): Promise<number> {
  const { home, output } = surroundings;
  const opened = await openConnection(cluster, home);
  if (!opened.ok) return refuse(opened.error, output);
  const { book, settings } = opened.value;
  const served = serveContract(
    connectionCalls({
      book,
      isLab: () => false,
      isRollingOut: () => false,
      onChanged: () => undefined,
      startLab: (name) => startLab(name === null ? newFolder(home, []) : { name, dir: join(home, name) }, surroundings),
    }),
    {},
    { checksOutputs: false, onTrouble: (message) => output.trouble(message) },
  );
  const call = async <R extends RequestName>(name: R, input: RequestInput<R>) =>
    // The cast is safe, because each call returns the output type declared in the contract.
    (await served.answer(name, input)) as Result<RequestOutput<R>, { readonly message: string }>;
  const contents = await call('connections.contents', { name: settings.name });
  if (!contents.ok) return refuse(contents.error.message, output);
  const { items: found, secrets, leftBehind } = contents.value;
  const unreadable = found.flatMap(({ kind, id, topic, problem }) =>
    problem === null ? [] : [{ kind, id, topic, outcome: 'failed' as const, reason: problem }],
  );
  const items = found.filter(({ problem }) => problem === null).map(({ kind, id, topic }) => ({ kind, id, topic }));
  const copied = await call('connections.copy', { name: settings.name, into: lab, items });
  if (!copied.ok) return refuse(copied.error.message, output);
  const all = [...copied.value.result.items, ...unreadable];
  const failed = all.filter(({ outcome }) => outcome === 'failed').length;
  output.event({ event: 'copied', lab: copied.value.lab, items: all, failed, secretsRemoved: secrets, leftBehind });
  tellSummary(all, secrets, output);
  tellList('Configuration that was left behind', leftBehind, output);
  const idle = copied.value.result.items.filter(({ caveat }) => caveat !== undefined);
  if (idle.length > 0) output.text("\nCopied, but these tasks can't run in the lab:");
  for (const { id, caveat } of idle) output.text(`  ${id}: ${caveat}`);
  output.text(`\nAll alerts from ${copied.value.lab} go to its inbox, whatever their handlers say.`);
  return failed === 0 ? 0 : 1;
}

async function startLab(folder: LabFolder, surroundings: Surroundings): Promise<StartedLab> {
  const isNew = !existsSync(folder.dir);
  if ((await supervisorOf(folder.dir)) !== null) return { ...folder, isNew };
  const code = await startDetached(folder, ['up'], surroundings);
  if (code !== 0) throw new HostFailure('wrong-state', `${folder.name} did not start, so nothing was copied`);
  return { ...folder, isNew };
}
