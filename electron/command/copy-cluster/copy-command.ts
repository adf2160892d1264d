/** Implements `kapacitor-lab copy`. It makes the same calls as the UI does for a saved connection. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { RequestInput, RequestName, RequestOutput } from '../../contract/requests.ts';
import { connectionCalls, type StartedLab } from '../../host/calls/connection-calls.ts';
import { supervisorOf } from '../../host/control/control-client.ts';
import { HostFailure } from '../../host/host-failure.ts';
import { serveContract } from '../../host/transport/serve-contract.ts';
import { settingText, type MemberSetting } from '../../lab/provisioning/member-setting.ts';
import { readPlan } from '../../lab/storage/lab-files.ts';
import { isLabName, newFolder, type LabFolder } from '../../lab/storage/lab-folder.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { openConnection } from '../targets/cluster-target.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { jsonFlag, savedClusterHelp } from '../arguments/common-options.ts';
import { startDetached } from '../targets/detached-lab.ts';
import { printList, printCopySummary } from './copy-summary.ts';
import { flag, quotedArgument, repeated } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

const syntax = defineSyntax({
  name: 'copy',
  synonyms: ['cp', 'clone'],
  words: '--from CLUSTER',
  text: 'Copy tasks, templates, topic handlers and alert services from a saved connection into a lab.',
  more: [savedClusterHelp, 'From then on, the lab sends all its alerts to its own inbox, whatever their handlers say.'],
  options: {
    cluster: repeated('from', 'CLUSTER', 'the cluster to copy from; it is only read', ok),
    lab: repeated('lab', 'NAME', 'the lab to copy into; it is started if it is not running (default: a new lab)', ok),
    sharesScriptHandlers: flag(
      'share-script-handlers',
      'switch this option back on in a lab that has it off, so that handlers in scripts page once',
    ),
    isJson: jsonFlag,
  },
  /** Release 0.3.0 took the connection and the lab as words, as in `copy prod-eu eu-copy`. */
  read(words, options) {
    const clusters = [...options.cluster, ...words.slice(0, 1)];
    const [lab = null, otherLab] = [...options.lab, ...words.slice(1)];
    if (clusters.length !== 1 || otherLab !== undefined)
      return err('copy needs one cluster and may name a lab, as in kapacitor-lab copy --from prod-eu --lab eu-copy');
    if (lab !== null && !isLabName(lab)) return err(`${quotedArgument(lab)} is not a valid lab name`);

    const cluster = namedCluster('--from', clusters);
    return cluster.ok ? ok({ cluster: cluster.value, lab }) : cluster;
  },
});

type CopyOrder = OrderOf<typeof syntax>;
export const copyCommand = command({ ...syntax, run: runCopy });

/** Returns the exit code: 0 if every definition that can be copied is now in the lab. */
async function runCopy({ cluster, lab, sharesScriptHandlers }: CopyOrder, context: Context): Promise<number> {
  const { home, output } = context;
  const opened = await openConnection(cluster, home);
  if (!opened.ok) return refuse(opened.error, output);

  const { book, settings } = opened.value;
  const call = serveConnectionCalls(book, context);
  const contents = await call('connections.contents', { name: settings.name });
  if (!contents.ok) return refuse(contents.error.message, output);

  const { items: sourceItems, secrets, leftBehind } = contents.value;
  const unreadable = sourceItems.flatMap(({ kind, id, topic, problem }) =>
    problem === null ? [] : [{ kind, id, topic, outcome: 'failed' as const, reason: problem }],
  );
  const items = sourceItems
    .filter(({ problem }) => problem === null)
    .map(({ kind, id, topic }) => ({ kind, id, topic }));

  const copied = await call('connections.copy', { name: settings.name, into: lab, items, sharesScriptHandlers });
  if (!copied.ok) return refuse(copied.error.message, output);

  const results = [...copied.value.result.items, ...unreadable];
  const failed = results.filter(({ outcome }) => outcome === 'failed').length;
  output.event({ event: 'copied', lab: copied.value.lab, items: results, failed, secretsRemoved: secrets, leftBehind });
  printCopySummary(results, secrets, output);
  printList('Configuration that was left behind', leftBehind, output);

  const unrunnable = copied.value.result.items.filter(({ caveat }) => caveat !== undefined);
  if (unrunnable.length > 0) output.text("\nCopied, but these tasks can't run in the lab:");
  for (const { id, caveat } of unrunnable) output.text(`  ${id}: ${caveat}`);

  output.text(`\nAll alerts from ${copied.value.lab} go to its inbox, whatever their handlers say.`);
  return failed === 0 ? 0 : 1;
}

/** Serves the host's calls for connections within this process. Returns a function that makes such a call. */
function serveConnectionCalls(book: Parameters<typeof connectionCalls>[0]['book'], context: Context) {
  const { home, output } = context;
  const calls = connectionCalls({
    book,
    home,
    isLab: () => false,
    isRollingOut: () => false,
    onChanged: () => undefined,
    startLab(name, added) {
      const folder = name === null ? newFolder(home, []) : { name, dir: join(home, name) };
      return startLab(folder, added, context);
    },
  });
  const served = serveContract(calls, {}, { checksOutputs: false, onTrouble: (message) => output.trouble(message) });

  return async <R extends RequestName>(name: R, input: RequestInput<R>) => {
    const answer = await served.answer(name, input);
    // The cast is safe, because each call returns the output type declared in the contract.
    return answer as Result<RequestOutput<R>, { readonly message: string }>;
  };
}

/** Starts a lab in the background with the added settings, unless it is running already. */
async function startLab(folder: LabFolder, added: readonly MemberSetting[], context: Context): Promise<StartedLab> {
  const isNew = !existsSync(folder.dir);
  const supervisor = await supervisorOf(folder.dir);
  if (supervisor !== null) return { ...folder, isNew };

  const saved = await readPlan(folder.dir);
  if (!saved.ok) throw new HostFailure('wrong-state', saved.error);

  // `--set` replaces the saved settings, so those are repeated.
  const settings = added.length === 0 ? [] : [...(saved.value?.settings ?? []), ...added];
  const flags = settings.flatMap((setting) => ['--set', settingText(setting)]);
  const code = await startDetached(folder, ['up', ...flags], context);
  if (code !== 0) throw new HostFailure('wrong-state', `${folder.name} did not start, so nothing was copied`);
  return { ...folder, isNew };
}
