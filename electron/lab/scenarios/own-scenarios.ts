/** The scenarios that the user has opened from files. A lab keeps a copy of each in its folder. */
import fs from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { writeWhole } from '../../system/write-whole.ts';

const folderOf = (dir: string): string => join(dir, 'scenarios');

/** A name can come from somebody else's profile, so it must not be able to form a path. */
function fileOf(dir: string, name: string): string {
  const escaped = name.replaceAll(
    /[%/\\:*?"<>|\p{Cc}]/gu,
    (sign) => `%${sign.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return join(folderOf(dir), `${escaped}.yml`);
}

/** Each scenario's text by its name, or why its file can't be read. */
export function readOwnScenarios(dir: string): ReadonlyMap<string, Result<string, string>> {
  const folder = folderOf(dir);
  const files = fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true ? fs.readdirSync(folder) : [];
  const scenarioFiles = files.filter((file) => file.endsWith('.yml')).toSorted();

  return new Map(scenarioFiles.map((file) => [nameOfFile(file), readText(join(folder, file))]));
}

/** The reverse of `fileOf`. */
function nameOfFile(file: string): string {
  const escaped = file.slice(0, -'.yml'.length);
  return escaped.replaceAll(/%([0-9a-f]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

function readText(file: string): Result<string, string> {
  try {
    return ok(readTextFile(fs, file).text);
  } catch (error) {
    return err(`${file}: ${errorText(error)}`);
  }
}

/** A null `text` deletes the copy. */
export async function saveOwnScenario(dir: string, name: string, text: string | null): Promise<Result<void, string>> {
  try {
    await mkdir(folderOf(dir), { recursive: true, mode: 0o700 });
    await (text === null ? rm(fileOf(dir, name), { force: true }) : writeWhole(fileOf(dir, name), text));
    return ok(undefined);
  } catch (error) {
    return err(`cannot change the lab's copy of ${name}: ${errorText(error)}`);
  }
}
