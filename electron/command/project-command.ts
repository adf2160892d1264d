/** `kapacitor-lab project` and `kapacitor-lab export`. */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Answer, LabBridge } from '../contract/bridge.ts';
import type { ExportResult, ProjectState } from '../contract/project.ts';
import { connectControl } from '../host/control/control-client.ts';
import { exportProject } from '../deploy/folder/export-project.ts';
import { readDefinitions } from '../deploy/server/definitions.ts';
import { withFluxTasks } from '../deploy/server/flux-tasks.ts';
import type { KapacitorApi } from '../deploy/server/kapacitor-api.ts';
import { withSilences } from '../deploy/silences/silence-calls.ts';
import { fromAnyMember } from '../connections/read-connection.ts';
import { labDir, type ClientSurroundings } from './clients.ts';
import { refuse, type Output } from './output.ts';
import { ownTargetOf, targetOf } from './cluster-target.ts';
import { projectText } from './project-text.ts';
import type { ProjectCommand } from './script-arguments.ts';

/** Returns the exit code. */
export async function runProject(command: ProjectCommand, surroundings: ClientSurroundings): Promise<number> {
  const { output, home } = surroundings;
  const { connection, from, folder, skipVerify } = command;
  const cluster = connection === null ? from : { connection };
  if (cluster !== null) {
    const target = await (connection === null
      ? targetOf({ cluster, skipVerify, isConfirmed: false }, process.env, home)
      : ownTargetOf(cluster, false, home));
    const definitions = target.ok ? await fromAnyMember(target.value.settings, target.value.secrets, readAll) : target;
    return tellExport(
      definitions.ok ? await exportProject(definitions.value, folder ?? '', null) : definitions,
      output,
    );
  }
  const dir = await labDir(command, surroundings);
  const client = dir === null ? null : await connectControl(dir);
  if (client === null) return refuse('no lab is running; start it with kapacitor-lab up', output);
  try {
    if (command.kind === 'export')
      return tellExport(
        plain(await client.bridge.request('project.export', { dir: folder ?? '', withTests: !command.isForOriginal })),
        output,
      );
    const state = await changed(command, client.bridge);
    if (!state.ok) return refuse(state.error, output);
    output.event({
      event: 'project',
      project: state.value && { ...state.value, files: state.value.files.map(fileFacts) },
    });
    output.text(state.value === null ? 'The lab has no folder open.' : projectText(state.value));
    return state.value?.files.some(({ error, refusal }) => (error ?? refusal) !== null) === true ? 1 : 0;
  } finally {
    client.close();
  }
}

const readAll = async (api: KapacitorApi) => withSilences(await withFluxTasks(await readDefinitions(api), api), api);

function plain<T>(answer: Answer<T>): Result<T, string> {
  return answer.ok ? answer : err(answer.error.message);
}

async function changed(
  { folder, isTrusted, closes, environment }: ProjectCommand,
  bridge: LabBridge,
): Promise<Result<ProjectState | null, string>> {
  if (closes) return plain(await bridge.request('project.close', null));
  const now = folder === null ? plain(await bridge.request('project.refresh', { isAll: false })) : ok(null);
  const dir = folder ?? (now.ok && (isTrusted || environment !== undefined) ? now.value?.dir : undefined);
  return dir === undefined ? now : plain(await bridge.request('project.open', { dir, isTrusted, environment }));
}

function fileFacts({
  text: _text,
  definition: _definition,
  uses: _uses,
  ...facts
}: ProjectState['files'][number]): typeof facts {
  return facts;
}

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
