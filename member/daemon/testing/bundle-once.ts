/** Vitest's global set-up for the system tests. It bundles the member once for all test files. */
import type { TestProject } from 'vitest/node';
import { bundleMember } from './member-process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    memberProgram: string;
  }
}

export default async function bundleOnce(project: TestProject): Promise<() => void> {
  let bundle = await bundleMember();
  project.provide('memberProgram', bundle.program);
  project.onTestsRerun(async () => {
    bundle.dispose();
    bundle = await bundleMember();
    project.provide('memberProgram', bundle.program);
  });
  return () => bundle.dispose();
}
