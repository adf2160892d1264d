import { formatVersions } from '../../../member/base/files/format-version.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { savedJson, writeSaved } from '../../system/saved-file.ts';
import type { CallGroup } from './call-group.ts';
import { HostFailure } from '../host-failure.ts';

const limitBytes = 64 * 1024;

/** The page's persistent settings, stored in one JSON file that is always rewritten in full. */
export function settingsCalls(file: string): CallGroup<'settings'> {
  let writing: Promise<void> = Promise.resolve();
  return {
    'settings.read': async () => {
      await writing;
      return savedSettings(file);
    },
    'settings.write': async (settings) => {
      // Throws if a newer version wrote the file, which must not be overwritten.
      savedSettings(file);
      const text = JSON.stringify({ ...settings, version: formatVersions.settings });
      if (Buffer.byteLength(text) > limitBytes)
        throw new HostFailure('invalid-input', `settings can have at most ${limitBytes} bytes`);
      // Writes run one after another, so the last one requested wins.
      writing = writing.then(async () => {
        await writeSaved(file, text);
      });
      await writing;
      return null;
    },
  };
}

/**
 * If the file is corrupt, the settings are lost but the page still opens.
 * @throws HostFailure if a newer version wrote the file.
 */
function savedSettings(file: string): Record<string, unknown> {
  const json = savedJson(file, 'settings');
  if (!json.ok && json.error.kind === 'newer') throw new HostFailure('refused', json.error.message);
  const { version: _version, ...settings } = json.ok && isObject(json.value) ? json.value : {};
  return settings;
}
