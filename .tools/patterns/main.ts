/**
 * Fails if one of the programs' regular expressions can take more than linear time, because users' text could then
 * freeze a member or the window: `tsx .tools/patterns/main.ts [--thorough]`.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { findPatterns } from './find-patterns.ts';
import { quickFinding, thoroughFinding } from './slow-patterns.ts';

const root = join(import.meta.dirname, '../..');
const notShipped = /\.(test|contract)\.tsx?$|[\\/](testing|testdata|sim)[\\/]/;

const findingOf = process.argv.includes('--thorough') ? thoroughFinding : quickFinding;
const paths = ['member', 'electron', 'renderer']
  .flatMap((top) => readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)))
  .filter((path) => /\.tsx?$/.test(path) && !notShipped.test(path))
  .map((path) => join(root, path));

let patternCount = 0;
let findingCount = 0;
for (const path of paths) {
  for (const pattern of findPatterns(path, readFileSync(path, 'utf8'))) {
    patternCount++;
    const finding = await findingOf(pattern);
    if (finding === null) continue;

    findingCount++;
    console.log(`${relative(root, path)}:${pattern.line}: /${pattern.source}/${pattern.flags} ${finding}`);
  }
}

console.log(`patterns: ${patternCount} patterns, ${findingCount} findings`);
process.exit(findingCount > 0 ? 1 : 0);
