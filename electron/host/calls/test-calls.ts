/** A lab's script tests. They are files in its project, or else in the lab's own folder (script-tests.md). */
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { testEnding } from '../../../member/base/files/project-files.ts';
import type { Lab } from '../../lab/lab.ts';
import { placeIn } from '../../deploy/folder/project-folder.ts';
import { runJob } from '../../system/jobs/job-runner.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { HostFailure } from '../host-failure.ts';
import type { CallGroup } from './call-group.ts';

export function testCalls(lab: Lab): CallGroup<'tests'> {
  return {
    'tests.save': async ({ files, beside, replaces = true }) => {
      const project = beside === undefined ? null : lab.project.state;
      if (beside !== undefined && project?.files.some(({ path }) => path === beside) !== true)
        throw new HostFailure('not-found', `the project has no file ${beside}`);
      // Beside a script there is only room for a test and its data. Anything else could replace a script.
      const other = files.find(({ name }) => !testEnding.test(name) && !/\.(lp|query\d+\.json)$/.test(name));
      if (project !== null && other !== undefined)
        throw new HostFailure('invalid-input', `${other.name} is not part of a test`);
      await mkdir(lab.plan.dir, { recursive: true, mode: 0o700 });
      const folder = beside === undefined ? 'tests' : posix.dirname(beside);
      const placed = await Promise.all(
        files.map(async (file) => ({
          ...file,
          path: await placeIn(project?.dir ?? lab.plan.dir, `${folder}/${file.name}`),
        })),
      ).catch((error: unknown) => Promise.reject(new HostFailure('refused', errorText(error))));
      const taken = placed.find(({ name, path }) => !replaces && !name.endsWith('.tick') && existsSync(path));
      if (taken !== undefined) throw new HostFailure('refused', `${taken.name} exists already; choose another name`);
      // The test comes last, so that nobody runs it before its data is there.
      for (const { path, text } of placed.toReversed()) await writeWhole(path, text, project === null ? 0o600 : 0o644);
      return { folder: dirname(placed[0]?.path ?? '') };
    },
    'tests.data': async ({ path }) => {
      const project = lab.project.state;
      if (project?.files.some((file) => file.kind === 'test' && file.path === path) !== true)
        throw new HostFailure('not-found', `the project has no test ${path}`);
      const data = await runJob(lab.programs, 'testData', { file: join(project.dir, path) });
      if (!data.ok) throw new HostFailure('refused', data.error.message);
      return data.value;
    },
    'tests.run': async (current) => {
      const folder = lab.project.state?.dir ?? lab.plan.dir;
      const environment = lab.project.state?.environment;
      const ran = await runJob(lab.programs, 'runTests', {
        folder,
        environment,
        current: current ?? {},
        updates: false,
      });
      if (!ran.ok) throw new HostFailure('refused', ran.error.message);
      return { tests: ran.value.map(({ result }) => result) };
    },
  };
}
