import { mkdir, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { writeWhole } from '../lab/folder/lab-files.ts';
import type { CallGroup } from './call-group.ts';
import { HostFailure } from './host-failure.ts';

const limitBytes = 64 * 1024;

/** The page's persistent settings, stored in one JSON file that is always rewritten in full. */
export function settingsCalls(file: string): CallGroup<'settings'> {
  let writing: Promise<void> = Promise.resolve();
  return {
    'settings.read': async () => {
      await writing;
      const text = await readFile(file, 'utf8').catch(() => '{}');
      return settingsIn(text);
    },
    'settings.write': async (settings) => {
      const text = JSON.stringify(settings);
      if (Buffer.byteLength(text) > limitBytes)
        throw new HostFailure('invalid-input', `settings can have at most ${limitBytes} bytes`);
      // Writes run one after another, so the last one requested wins.
      writing = writing.then(async () => {
        await mkdir(dirname(file), { recursive: true, mode: 0o700 });
        await writeWhole(file, text);
      });
      await writing;
      return null;
    },
  };
}

/** If the file is corrupt, the settings are lost but the page still opens. */
function settingsIn(text: string): Record<string, unknown> {
  try {
    const json: unknown = JSON.parse(text);
    return typeof json === 'object' && json !== null && !Array.isArray(json) ? { ...json } : {};
  } catch {
    return {};
  }
}
