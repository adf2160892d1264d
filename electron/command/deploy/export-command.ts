/** `kapacitor-lab export`: writes the definitions of a lab or a cluster into a project folder. */
import { resolve } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { joinLines } from '../../../member/base/commands/terminal-text.ts';
import { fromAnyMember } from '../../connections/read-connection.ts';
import type { ExportResult } from '../../contract/project.ts';
import { exportProject } from '../../deploy/folder/export-project.ts';
import { readDefinitions } from '../../deploy/server/definitions.ts';
import { withFluxTasks } from '../../deploy/server/flux-tasks.ts';
import { withSilences } from '../../deploy/silences/silence-calls.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { resolveOwnTarget, resolveTarget, type ClusterTarget } from '../targets/cluster-target.ts';
import { command, longWork, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { clusterHelp, forOption, inLab, loginHelp, skipVerifyFlag } from '../arguments/common-options.ts';
import { connectLab } from '../targets/lab-client.ts';
import { orNull, valued } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

const syntax = defineSyntax({
  name: 'export',
  words: 'FOLDER',
  text: 'Write the tasks, templates and handlers to a folder in the layout of [load], without secrets.',
  more: [
    "With --for, tests are left out, because InfluxData's Kapacitor would try to load them.",
    clusterHelp,
    ...loginHelp,
  ],
  options: {
    from: valued(
      'from',
      'CLUSTER',
      'read this cluster instead of a lab',
      (text, name) => namedCluster(name, [text]),
      null,
    ),
    /** The former spelling of `--from`. It takes no login from the environment. */
    connection: { ...orNull('connection', 'NAME', 'the name of a saved connection'), isFormer: true },
    original: forOption,
    skipVerify: skipVerifyFlag,
    ...inLab,
  },
  mostWords: 1,
  takesPaths: true,
  read([folder], { from, connection, dir }) {
    if (folder === undefined) return err('export needs a folder, as in kapacitor-lab export alert-rules');
    if (from !== null && (connection ?? dir) !== null) return err('export reads one cluster or one lab; choose one');
    return ok({ folder: resolve(folder) });
  },
});

type ExportOrder = OrderOf<typeof syntax>;
type Exported = Result<ExportResult, string>;

export const exportCommand = command({ ...syntax, run: runExport });

async function runExport(order: ExportOrder, context: Context): Promise<number> {
  const { output, home } = context;
  const source = await resolveSource(order, home);
  if (!source.ok) return refuse(source.error, output);

  const exported =
    source.value === null ? await exportLab(order, context) : await exportCluster(source.value, order, context);
  if (!exported.ok) return refuse(exported.error, output);

  const { dir, files, secrets, notes } = exported.value;
  const removals = secrets.map((place) => `A secret was removed from ${place}.`);
  output.event({ event: 'exported', ...exported.value });
  output.block(joinLines([`Wrote ${files.length} files to ${dir}.`, ...notes, ...removals]));
  return 0;
}

/** Finds the cluster to read. Null stands for a lab. */
async function resolveSource(
  { connection, from, skipVerify }: ExportOrder,
  home: string,
): Promise<Result<ClusterTarget | null, string>> {
  if (connection !== null) return resolveOwnTarget({ connection }, false, home);
  if (from !== null) return resolveTarget({ cluster: from, skipVerify, isConfirmed: false }, process.env, home);
  return ok(null);
}

async function exportCluster(
  { settings, secrets }: ClusterTarget,
  { folder }: ExportOrder,
  context: Context,
): Promise<Exported> {
  const { signal, onProgress } = longWork(context);
  const definitions = await fromAnyMember(settings, secrets, async (api) => {
    const basic = await readDefinitions(api, signal, onProgress);
    const withFlux = await withFluxTasks(basic, api);
    return withSilences(withFlux, api);
  });
  if (!definitions.ok) return definitions;

  return exportProject(definitions.value, folder, null);
}

async function exportLab(order: ExportOrder, context: Context): Promise<Exported> {
  const client = await connectLab(order, context);
  if (!client.ok) return err('no lab is running; start it with kapacitor-lab up');

  context.output.progress("Reading the lab's definitions");
  const withTests = order.original === undefined;
  const answer = await client.value.bridge.request('project.export', { dir: order.folder, withTests });
  client.value.close();

  return answer.ok ? answer : err(answer.error.message);
}
