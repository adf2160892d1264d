/** Keeps the window's unsaved scripts in one file, so that they survive a reload and a restart. */
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { savedJson, writeSaved } from '../../system/saved-file.ts';
import { HostFailure } from '../host-failure.ts';
import type { CallGroup } from './call-group.ts';

export function draftCalls(file: string): CallGroup<'drafts'> {
  let writing: Promise<unknown> = Promise.resolve();
  return {
    'drafts.read': () => writing.then(() => savedDrafts(file)),
    // Each write reads the file again and changes one draft, because another window may have drafts of its own.
    'drafts.write': ({ key, draft }) => {
      const written = writing.then(async () => {
        const { [key]: _old, ...others } = savedDrafts(file);
        const drafts = draft === null ? others : { ...others, [key]: draft };
        await writeSaved(file, JSON.stringify({ version: formatVersions.drafts, drafts }));
        return null;
      });
      // The caller gets the error. Later writes must run all the same.
      writing = written.catch(() => undefined);
      return written;
    },
  };
}

/** @throws HostFailure if the file can't be read. It holds somebody's work, so it is never replaced then. */
function savedDrafts(file: string): Record<string, unknown> {
  const drafts = readDrafts(file);
  if (!drafts.ok) throw new HostFailure('refused', drafts.error);
  return drafts.value;
}

/** The error begins with the file's path. */
export function readDrafts(file: string): Result<Record<string, unknown>, string> {
  const json = savedJson(file, 'drafts', Infinity);
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return ok({});

  const drafts = isObject(json.value) ? (json.value['drafts'] ?? {}) : null;
  return isObject(drafts) ? ok({ ...drafts }) : err(`${file}: not a list of drafts`);
}
