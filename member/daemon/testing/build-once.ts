/** Vitest's global set-up for the system tests. They run the built member, whose bytecode makes each start cheaper. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { root } from './member-process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    memberProgram: string;
  }
}

function buildIfStale(): void {
  execFileSync(process.execPath, [join(root, '.tools/build.mjs'), '--stale', 'member'], { stdio: 'inherit' });
}

export default function buildOnce(project: TestProject): void {
  buildIfStale();
  project.provide('memberProgram', join(root, 'dist/member/kapacitord.js'));
  project.onTestsRerun(buildIfStale);
}
