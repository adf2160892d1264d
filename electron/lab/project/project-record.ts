/** What a lab remembers about its project between runs, in `project.json` in the lab's folder. */
import { join } from 'node:path';
import { z } from 'zod';
import { projectFile } from '../../../member/api/project.ts';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { savedJson } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';

const definition = projectFile.shape.definition.unwrap();

const recordSchema = z.object({
  /** Null once the project has been closed. */
  dir: z.string().nullable(),
  isTrusted: z.boolean(),
  isFollowed: z.boolean(),
  environment: z.string().optional(),
  /** The last version of each file that a member has accepted, by path. */
  good: z.record(z.string(), definition),
  /** Definitions whose files are gone, and that some member may still have. */
  gone: z.array(definition),
});

export type ProjectRecord = z.infer<typeof recordSchema>;

export const noProject: ProjectRecord = {
  dir: null,
  isTrusted: false,
  isFollowed: true,
  environment: undefined,
  good: {},
  gone: [],
};

const fileIn = (labDir: string): string => join(labDir, 'project.json');

export function readProjectRecord(labDir: string): Result<ProjectRecord, string> {
  const json = savedJson(fileIn(labDir), 'project', Infinity);
  if (!json.ok) return err(json.error.message);
  const read = recordSchema.safeParse(json.value ?? noProject);
  return read.success ? ok(read.data) : err(`${fileIn(labDir)} can't be read; delete it, and open the folder again`);
}

export function saveProjectRecord(labDir: string, record: ProjectRecord): Promise<void> {
  return writeWhole(fileIn(labDir), `${JSON.stringify({ version: formatVersions.project, ...record })}\n`);
}
