import { defaultExclude, defineConfig } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { longTests } from './.tools/test/long-tests.ts';
import { LongestFirst } from './.tools/test/longest-first.ts';
import { runnerFlags } from './.tools/test/programs.ts';
import { backgroundWorkers } from './.tools/test/schedule.ts';
import { pureTests, slowTests, systemTests } from './.tools/test/test-files.ts';
import { plainExports, uncachedGlobs } from './.tools/test/vitest-plugins.ts';

const system = systemTests();
const nightly = system.filter((file) => file.endsWith('.nightly.test.ts'));
const long = system.filter((file) => longTests.includes(file));
const screens = system.filter((file) => file.startsWith('renderer/'));
const simulation = system.filter((file) => /^(member\/(sim|health)|e2e\/(window-judge|every-change))\//.test(file));
const programs = system.filter((file) => !screens.includes(file) && !simulation.includes(file));
const [pure, slow] = [pureTests(), slowTests()];
/** These use real sockets, files or timers, or need a process of their own. */
const slowShell = slow.filter(
  (file) =>
    /^(member\/(io|services|http|daemon)|electron\/(authoring\/io|command))\//.test(file) || !pure.includes(file),
);
const setupFiles = process.env['CI'] === undefined ? [] : ['.tools/property-seed.mjs'];
const exclude = [...defaultExclude, ...system, ...pure, ...slow];
/** Starting jsdom and React takes seconds, so the files that render share them. Our own modules are loaded anew. */
const rendering = {
  environment: 'jsdom',
  isolate: false,
  setupFiles: [...setupFiles, 'renderer/testing/fresh-page.ts'],
};
/** In the background, a test may get little CPU for minutes. */
const background = { isolate: false, testTimeout: 3_600_000, hookTimeout: 3_600_000 };
const shared = {
  // A busy machine must not fail a test. Only a test that hangs should reach these limits.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 20_000 } },
  setupFiles,
  // Node has a `localStorage` of its own, which would hide jsdom's.
  execArgv: [...runnerFlags, '--no-experimental-webstorage'],
};

/** With the same plugins, the projects share the cache. */
const project = (test: ProjectConfig) => ({ plugins: [plainExports, uncachedGlobs], test: { ...shared, ...test } });

// `.tools/test/suites.ts` says which command runs which project.
export default defineConfig({
  test: {
    projects: [
      project({ name: 'pure', include: pure.filter((file) => !slow.includes(file)), isolate: false }),
      // If one of these files needs a DOM, it says so in its first line: `// @vitest-environment jsdom`.
      project({ name: 'node', include: ['{member,electron,renderer,e2e,.tools}/**/*.test.ts'], exclude }),
      project({ name: 'dom', include: ['renderer/**/*.test.tsx'], exclude, ...rendering }),
      project({ name: 'slow', include: slow.filter((file) => !slowShell.includes(file)), ...background }),
      project({ name: 'slow-shell', include: slowShell }),
      project({ name: 'simulation', include: simulation, exclude: [...nightly, ...long], ...background }),
      project({ name: 'long-simulation', include: long, ...background }),
      project({ name: 'nightly', include: nightly, ...background }),
      project({
        name: 'programs',
        include: programs,
        // Each look is a request to a member.
        expect: { poll: { ...shared.expect.poll, interval: 150 } },
        globalSetup: 'member/daemon/testing/build-once.ts',
        setupFiles: [...setupFiles, 'member/io/testing/own-lab-ports.ts'],
      }),
      project({ name: 'screens', include: screens, ...rendering }),
    ],
    // Keeps compiled modules in `node_modules` for the next run. Two projects may save the same one, and Windows
    // refuses to replace a file that is being read.
    fsModuleCache: process.platform !== 'win32',
    maxWorkers: backgroundWorkers,
    sequence: { sequencer: LongestFirst },
    reporters: ['default'],
  },
});
