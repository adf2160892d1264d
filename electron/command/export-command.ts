import { resolve } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ApiClient } from '../../member/api/client.ts';
import { fromAnyMember } from '../connections/read-connection.ts';
import type { ExportResult } from '../contract/project.ts';
import { exportProject } from '../deploy/folder/export-project.ts';
import { readDefinitions } from '../deploy/server/definitions.ts';
import { withFluxTasks } from '../deploy/server/flux-tasks.ts';
import type { LongWork } from '../deploy/server/reached-member.ts';
import { withSilences } from '../deploy/silences/silence-calls.ts';
import { namedCluster } from './cluster-argument.ts';
import { ownTargetOf, targetOf } from './cluster-target.ts';
import { command, longWork } from './command.ts';
import { clusterHelp, forOption, inLab, loginHelp, skipVerifyFlag } from './common-options.ts';
import { connectLab } from './lab-client.ts';
import { orNull, valued } from './options.ts';
import { refuse, type Output } from './output.ts';

export const exportCommand = command({
  name: 'export',
  words: 'FOLDER',
  text: 'Write the tasks, templates and handlers to a folder in the layout of [load], without secrets.',
  more: ['With --for, tests are left out, because the original would try to load them.', clusterHelp, ...loginHelp],
  options: {
    from: valued(
      'from',
      'CLUSTER',
      'read this cluster instead of a lab',
      (text, name) => namedCluster(name, [text]),
      null,
    ),
    /** It takes no login from the environment. */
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
  run: async (order, context) => {
    const { output, home } = context;
    const { connection, from, folder, skipVerify } = order;
    const cluster = connection === null ? from : { connection };
    if (cluster !== null) {
      const target = await (connection === null
        ? targetOf({ cluster, skipVerify, isConfirmed: false }, process.env, home)
        : ownTargetOf(cluster, false, home));
      const definitions = target.ok
        ? await fromAnyMember(target.value.settings, target.value.secrets, (api) => readAll(api, longWork(context)))
        : target;
      return tellExport(definitions.ok ? await exportProject(definitions.value, folder, null) : definitions, output);
    }
    const client = await connectLab(order, context);
    if (!client.ok) return refuse('no lab is running; start it with kapacitor-lab up', output);
    output.progress("Reading the lab's definitions");
    const answer = await client.value.bridge.request('project.export', {
      dir: folder,
      withTests: order.original === undefined,
    });
    client.value.close();
    return tellExport(answer.ok ? answer : err(answer.error.message), output);
  },
});

const readAll = async (api: ApiClient, { signal, onProgress }: LongWork) =>
  withSilences(await withFluxTasks(await readDefinitions(api, signal, onProgress), api), api);

function tellExport(exported: Result<ExportResult, string>, output: Output): number {
  if (!exported.ok) return refuse(exported.error, output);
  const { dir, files, secrets, notes } = exported.value;
  output.event({ event: 'exported', ...exported.value });
  output.text(
    [
      `Wrote ${files.length} files to ${dir}.`,
      ...notes,
      ...secrets.map((place) => `A secret was removed from ${place}.`),
    ].join('\n'),
  );
  return 0;
}
