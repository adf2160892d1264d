/** Builds the member of an earlier release from the git history, with today's dependencies. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleMember, root, type Bundle } from './member-process.ts';

/** False in a shallow clone, and in a source archive. */
export function isInHistory(commit: string): boolean {
  return spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: root }).status === 0;
}

export async function bundleRelease(commit: string): Promise<Bundle> {
  const checkout = mkdtempSync(join(tmpdir(), 'release-'));
  try {
    const archive = join(checkout, 'source.tar');
    const paths = ['package.json', 'tsconfig.base.json', 'member', ':!member/**/testdata/**'];
    execFileSync('git', ['archive', '--output', archive, commit, ...paths], { cwd: root });
    execFileSync('tar', ['-xf', 'source.tar'], { cwd: checkout });
    return await bundleMember('member/cli/kapacitord-main.ts', checkout);
  } finally {
    rmSync(checkout, { recursive: true });
  }
}
