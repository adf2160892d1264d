import { availableParallelism } from 'node:os';
import { defaultExclude, defineConfig } from 'vitest/config';
import { pureTests, systemTests } from './.tools/test/test-files.ts';

const system = systemTests();
const screens = system.filter((file) => file.startsWith('renderer/'));
const programs = system.filter((file) => !screens.includes(file));
/** One file that takes over a minute. It runs beside the static checks, so that the other tests don't wait for it. */
const simulation = ['member/sim/simulation.test.ts'];
const pure = pureTests().filter((file) => !simulation.includes(file));
const setupFiles = process.env['CI'] === undefined ? [] : ['.tools/property-seed.mjs'];
const exclude = [...defaultExclude, ...system, ...simulation, ...pure];
/** Starting jsdom and React takes seconds, so the files that render share them. Our own modules are loaded anew. */
const rendering = {
  environment: 'jsdom',
  isolate: false,
  setupFiles: [...setupFiles, 'renderer/testing/fresh-page.ts'],
};
const shared = {
  // A busy machine must not fail a test. Only a test that hangs should reach these limits.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 20_000 } },
  setupFiles,
};

// `npm run test:system` runs the projects `programs` and `screens`, and `npm test` runs the others.
export default defineConfig({
  test: {
    projects: [
      { test: { name: 'simulation', include: simulation, ...shared } },
      { test: { name: 'pure', include: pure, isolate: false, ...shared } },
      // If one of these files needs a DOM, it says so in its first line: `// @vitest-environment jsdom`.
      { test: { name: 'node', include: ['{member,electron,renderer,e2e,.tools}/**/*.test.ts'], exclude, ...shared } },
      { test: { name: 'dom', include: ['renderer/**/*.test.tsx'], exclude, ...shared, ...rendering } },
      { test: { name: 'programs', include: programs, globalSetup: 'member/daemon/testing/bundle-once.ts', ...shared } },
      { test: { name: 'screens', include: screens, ...shared, ...rendering } },
    ],
    maxWorkers: Math.max(2, availableParallelism() >> 1),
    reporters: ['default'],
  },
});
