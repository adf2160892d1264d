/** Decides which tests the path in `kapacitor-lab test PATH` stands for. */
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { testEnding } from '../../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { projectAround } from './test-folder.ts';

export interface TestSelection {
  readonly folder: string;
  /** If set, only these files in the folder run. */
  readonly only?: readonly string[];
}

/** A folder stands for all tests below it. A test's file stands for that test, which runs as a part of its project. */
export function selectTests(path: string): Result<TestSelection, string> {
  if (!existsSync(path)) return err(`there is no folder or file ${path}`);
  if (statSync(path).isDirectory()) return ok({ folder: path });
  if (!testEnding.test(path)) return err(`${path} is no test; name a folder, or a file that ends with .test.yml`);

  return ok({ folder: projectAround(path, dirname(path)), only: [resolve(path)] });
}
