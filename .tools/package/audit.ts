/** `npm run audit` fails if a package that users get has a security advisory. It reads `npm audit --json` as its input. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { blockingAdvisories } from './advisories.ts';
import { noticedPackages } from './notices.ts';

const root = join(import.meta.dirname, '../..');
const bundles = ['dist/member', 'dist/lab', 'dist/electron', 'dist/renderer', '.cache/vscode'];
const bundled = bundles.flatMap((folder) => noticedPackages(join(root, folder)));
const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
const blocking = blockingAdvisories(JSON.parse(await text(process.stdin)), lock, bundled);
for (const line of blocking) console.log(line);
console.log(
  `Advisories for Electron, the dependencies and ${new Set(bundled).size} bundled packages: ${blocking.length}`,
);
process.exitCode = blocking.length === 0 ? 0 : 1;
