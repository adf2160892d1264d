/** The folder that a lab follows, and exports into such a folder (projects.md). */
import { mkdir } from 'node:fs/promises';
import { parse, join } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { loadFolders } from '../../../member/base/files/project-files.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import type { ApiClient } from '../../../member/api/client.ts';
import type { ExportResult, ProjectState } from '../../contract/project.ts';
import { readDefinitions } from '../../deploy/server/definitions.ts';
import { withSilences } from '../../deploy/silences/silence-calls.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { readSamples } from '../../lab/data/samples.ts';
import { ownerUrl, runningMembers } from '../../lab/lab-context.ts';
import type { Lab } from '../../lab/lab.ts';
import { exportProject, type ExportedTests } from '../../deploy/folder/export-project.ts';
import { listFolder, writeProjectFile } from '../../deploy/folder/project-folder.ts';
import { withoutUntouchedSamples } from '../../lab/project/own-definitions.ts';
import { inboxUrl } from '../../lab/provisioning/member-config.ts';
import { readProjectOnce } from '../../deploy/folder/project-reader.ts';
import { HostFailure, valueOf } from '../host-failure.ts';
import type { CallGroup } from './call-group.ts';

export function projectCalls(lab: Lab): CallGroup<'project'> {
  const { project } = lab;
  const opened = (): ProjectState => {
    if (project.state === null) throw new HostFailure('wrong-state', 'this lab has no folder open');
    return project.state;
  };
  return {
    'project.browse': browse,
    'project.open': async ({ dir, isTrusted, environment }) => {
      valueOf(await project.open(dir, isTrusted, environment));
      return opened();
    },
    'project.close': async () => valueOf(await project.close()) ?? null,
    'project.follow': async ({ isOn }) => (await project.setFollowed(isOn)) ?? null,
    'project.refresh': async ({ isAll }) => {
      await project.refresh(isAll);
      return project.state;
    },
    'project.write': async ({ path, text, base }) => {
      const onDisk = await writeProjectFile(opened().dir, path, text, base).catch(refuse);
      await project.refresh();
      return { onDisk };
    },
    'project.createFolders': async () => {
      for (const folder of loadFolders) await mkdir(join(opened().dir, folder), { recursive: true }).catch(refuse);
      return null;
    },
    'project.export': async ({ dir, withTests, withSamples = true }) => {
      const [member] = runningMembers(lab);
      const api = member === undefined ? null : retryingClient(ownerUrl(lab.plan, member.api));
      const all = await readAll(api?.ok === true ? api.value : undefined);
      const [tests, inbox] = [withTests ? await testsOf(lab) : null, inboxUrl(lab.plan)];
      // Every lab's folder has the samples with their tests, which are not the user's.
      const ownTests = tests?.files.filter(({ path }) => lab.project.state !== null || !path.startsWith('samples/'));
      const tested = ownTests?.flatMap(({ uses }) => uses.map((path) => parse(path).name)) ?? [];
      const own = withSamples
        ? all
        : await withoutUntouchedSamples(all, await readSamples(lab.programs.resources, inbox), tested);
      if (!withSamples && own.tasks.length + own.templates.length + own.handlers.length === 0)
        throw new HostFailure('refused', 'this lab has only its samples, so there is nothing of yours to export');
      return accepted(await exportProject(own, dir, tests, inbox));
    },
  };
}

export const browse: CallGroup<'project'>['project.browse'] = ({ dir }) => listFolder(dir).catch(refuse);

/** Exports the definitions of one member. */
export async function exportFrom(
  api: ApiClient | undefined,
  dir: string,
  tests: ExportedTests | null,
): Promise<ExportResult> {
  return accepted(await exportProject(await readAll(api), dir, tests));
}

async function readAll(api: ApiClient | undefined) {
  if (api === undefined) throw new HostFailure('unreachable', 'no member is responding, so nothing was exported');
  return accepted(await withSilences(await readDefinitions(api, AbortSignal.timeout(120_000)), api));
}

/** A lab without a project keeps its tests in the folder `tests`, which is read like a project. */
async function testsOf(lab: Lab): Promise<ExportedTests> {
  const { dir } = lab.plan;
  return lab.project.state ?? { dir, files: accepted(await readProjectOnce(lab.programs, { dir })).files };
}

function accepted<T>(result: Result<T, string>): T {
  if (result.ok) return result.value;
  throw new HostFailure('refused', result.error);
}

function refuse(error: unknown): never {
  throw new HostFailure('refused', errorText(error));
}
