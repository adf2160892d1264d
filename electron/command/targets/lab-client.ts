/** Lets a command control a lab in another process. */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { LabBridge } from '../../contract/bridge.ts';
import { shellWord } from '../../contract/shell-word.ts';
import type { HostState } from '../../contract/state.ts';
import { listClusters } from '../../host/cluster-list.ts';
import { connectControl, type ControlClient } from '../../host/control/control-client.ts';
import { labFiles, lastLab } from '../../lab/storage/lab-files.ts';
import { isLabName } from '../../lab/storage/lab-folder.ts';
import { command, type Command, type Context, type Options, type Order, type Syntax } from '../command.ts';
import type { inLab } from '../arguments/common-options.ts';
import type { OptionValues } from '../arguments/options.ts';
import { watchSlowStarts } from './slow-starts.ts';

const noLab = 'no lab is chosen; start one with kapacitor-lab up, or name one with --lab or --dir';
const notRunning = (dir: string): string =>
  `no lab is running in ${dir}; start it with kapacitor-lab up --dir ${shellWord(dir)}`;

/** Connects to the chosen lab. The caller must close the client. */
export async function connectLab(
  order: { readonly dir: string | null },
  context: Context,
): Promise<Result<ControlClient, string>> {
  const dir = await findLabDir(order, context);
  if (dir === null) return err(noLab);

  const client = (await connectControl(dir)) ?? (await connectInstead(dir, order, context));
  return client === null ? err(notRunning(dir)) : ok(client);
}

/** Runs `work` with a connection to the chosen lab, or `ifStopped` if that is not running. Returns the exit code. */
export async function withLab(
  order: { readonly dir: string | null },
  context: Context,
  work: (client: ControlClient) => Promise<number>,
  ifStopped?: (dir: string) => Promise<number>,
): Promise<number> {
  const dir = await findLabDir(order, context);
  if (dir === null) {
    context.output.trouble(noLab);
    return 1;
  }

  let client = await connectControl(dir);
  if (client === null && ifStopped !== undefined) return ifStopped(dir);

  client ??= await connectInstead(dir, order, context);
  if (client === null) {
    context.output.trouble(notRunning(dir));
    return 1;
  }

  const stopWatching = watchSlowStarts(
    () => fetchLabState(client.bridge),
    (text) => context.output.trouble(text),
  );
  try {
    return await work(client);
  } finally {
    stopWatching();
    client.close();
  }
}

/** Finds the folder of the lab that a command is for. Null if none is named, and it is not clear which is meant. */
export async function findLabDir({ dir }: { readonly dir: string | null }, context: Context): Promise<string | null> {
  if (dir !== null) return resolve(dir);

  // A lab sets this variable in its own terminals, so that commands typed there target that lab.
  const usual = context.variables['KAPACITOR_LAB_DIR'] ?? (await lastLab(context.home));
  return usual ?? findOnlyRunningLab(context.home);
}

/** If the lab used last has stopped, a command that names no lab is for the only one that runs. The user is told. */
async function connectInstead(
  stoppedDir: string,
  order: { readonly dir: string | null },
  { variables, home, output }: Context,
): Promise<ControlClient | null> {
  const isNamed = order.dir !== null || variables['KAPACITOR_LAB_DIR'] !== undefined;
  const dir = isNamed ? null : await findOnlyRunningLab(home);
  if (dir === null) return null;

  output.trouble(`${basename(stoppedDir)} is not running, so this is for ${basename(dir)}`);
  return connectControl(dir);
}

/** The lab that was used last may have been deleted, while another one still runs. */
async function findOnlyRunningLab(home: string): Promise<string | null> {
  const labs = await listClusters(home, []);
  const [first, second] = labs.filter(({ status }) => status === 'running');
  return first !== undefined && second === undefined ? first.dir : null;
}

/** Whether the home folder has a lab of this name, running or not. */
export function hasLab(home: string, name: string): boolean {
  return isLabName(name) && existsSync(labFiles.plan(join(home, name)));
}

/** Asks a running lab for its whole state, once. */
export function fetchLabState(bridge: LabBridge): Promise<HostState> {
  return new Promise((resolve) => {
    const unsubscribe = bridge.subscribe('state', null, (notice) => {
      if (notice.kind !== 'snapshot') return;
      setImmediate(() => unsubscribe());
      resolve(notice.state);
    });
  });
}

/** Defines a command that needs a running lab. */
export function labCommand<O extends Options & typeof inLab, R = object>(
  definition: Syntax<O, R> & { run(client: ControlClient, order: Order<O, R>, context: Context): Promise<number> },
): Command {
  return command<O, R>({
    ...definition,
    // The cast is safe, because the options include those of `inLab`.
    run: (order, context) =>
      withLab(order as OptionValues<typeof inLab>, context, (lab) => definition.run(lab, order, context)),
  });
}
