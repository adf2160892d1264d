/** `kapacitor-lab init`: writes a small project that passes its own checks and tests. It overwrites nothing. */
import { lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import { commandLine } from '../contract/shell-word.ts';
import { initFiles } from './init-files.ts';
import { refuse, type Output } from './output.ts';

export function runInit(dir: string, output: Output): number {
  const written: string[] = [];
  try {
    const taken = Object.keys(initFiles).filter((path) => lstatSync(join(dir, path), { throwIfNoEntry: false }));
    // A new repository often has a README already.
    const clashes = taken.filter((path) => path !== 'README.md');
    if (clashes.length > 0) return refuse(`${dir} already has ${clashes.join(', ')}, so nothing was written`, output);
    for (const [path, text] of Object.entries(initFiles).filter(([one]) => !taken.includes(one))) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), text, { flag: 'wx' });
      written.push(path);
    }
  } catch (error) {
    for (const path of written) rmSync(join(dir, path));
    return refuse(`the project can't be written to ${dir}: ${errorText(error)}`, output);
  }
  output.event({ event: 'initialized', dir, files: written });
  output.text(`Wrote these files to ${dir}:\n  ${written.join('\n  ')}`);
  output.text(`\nRun their tests with ${commandLine('kapacitor-lab', 'test', dir)}`);
  return 0;
}
