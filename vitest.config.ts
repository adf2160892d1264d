import { availableParallelism } from 'node:os';
import { defaultExclude, defineConfig } from 'vitest/config';
import { pureTests, systemTests } from './.tools/test/test-files.ts';

const system = systemTests();
const screens = system.filter((file) => file.startsWith('renderer/'));
const programs = system.filter((file) => !screens.includes(file));
const pure = pureTests();
const exclude = [...defaultExclude, ...system, ...pure];
const shared = {
  // A busy machine must not fail a test. Only a test that hangs should reach these limits.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 20_000 } },
  setupFiles: process.env['CI'] === undefined ? [] : ['.tools/property-seed.mjs'],
};

// `npm test` runs the projects `pure`, `node` and `dom`, and `npm run test:system` runs `programs` and `screens`.
export default defineConfig({
  test: {
    projects: [
      { test: { name: 'pure', include: pure, isolate: false, ...shared } },
      // If one of these files needs a DOM, it says so in its first line: `// @vitest-environment jsdom`.
      { test: { name: 'node', include: ['{member,electron,renderer,e2e,.tools}/**/*.test.ts'], exclude, ...shared } },
      { test: { name: 'dom', include: ['renderer/**/*.test.tsx'], exclude, environment: 'jsdom', ...shared } },
      { test: { name: 'programs', include: programs, globalSetup: 'member/daemon/testing/bundle-once.ts', ...shared } },
      { test: { name: 'screens', include: screens, environment: 'jsdom', ...shared } },
    ],
    maxWorkers: Math.max(2, availableParallelism() >> 1),
    reporters: ['default'],
  },
});
