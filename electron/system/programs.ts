/** Locates the built programs and the resources, relative to the running script. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface Programs {
  readonly kapacitord: string;
  readonly kapacitor: string;
  readonly kapacitorctl: string;
  /** The folder with the programs of the jobs. */
  readonly jobs: string;
  /** The program that keeps a lab's points, and answers its queries. */
  readonly labStore: string;
  readonly lab: string;
  readonly watchdog: string;
  /** The folder with the built UI. It may be missing if only the lab program was built. */
  readonly renderer: string;
  /** `resources/`: samples and scenarios. */
  readonly resources: string;
  readonly version: string;
}

/**
 * Searches upwards from the file `from` for the folder that contains `dist/`. Works for both source and bundled files.
 */
export function findPrograms(from: string): Programs {
  for (let folder = dirname(realpathSync(from)); ; folder = dirname(folder)) {
    const dist = join(folder, 'dist');
    if (existsSync(join(dist, 'lab')) && existsSync(join(folder, 'resources'))) return programsIn(folder);
    if (folder === dirname(folder)) break;
  }
  throw new Error(`there is no dist/lab beside ${from}: run npm run build`);
}

function programsIn(root: string): Programs {
  const dist = join(root, 'dist');
  const manifest: unknown = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const version =
    typeof manifest === 'object' && manifest !== null && 'version' in manifest ? String(manifest.version) : '0';
  return {
    kapacitord: join(dist, 'member/kapacitord.js'),
    kapacitor: join(dist, 'member/kapacitor.js'),
    kapacitorctl: join(dist, 'member/kapacitorctl.js'),
    jobs: join(dist, 'member'),
    labStore: join(dist, 'member/lab-store.js'),
    lab: join(dist, 'lab/kapacitor-lab.js'),
    watchdog: join(dist, 'lab/watchdog.js'),
    renderer: join(dist, 'renderer'),
    resources: join(root, 'resources'),
    version,
  };
}
