import { defineConfig } from '@playwright/test';
import type { HostOptions } from './e2e/fixtures/app-test.ts';

// Playwright sets FORCE_COLOR. If NO_COLOR is set too, Node adds a warning to the output that tests compare.
delete process.env['NO_COLOR'];

if (process.env['TEST_WORKER_INDEX'] !== undefined) await import('./member/io/testing/own-lab-ports.ts');

/** Only these belong to `npm test`. All others belong to `npm run test:system` or `npm run test:long`. */
const quick = '**/e2e/quick/*.spec.ts';
/** These need the whole machine. */
const underLoad = ['**/e2e/{alert-load,influxdb}.spec.ts', '**/window/stir.spec.ts'];
const inWindow = '**/window/*.spec.ts';
const hasElectron = process.env['ELECTRON_OVERRIDE_DIST_PATH'] !== undefined;
/**
 * Where there is an Electron, the window's tests run in it. The browser then runs only those tagged `@browser`, which
 * use something that differs there: the connection to the host, downloads, the folder dialog or full screen.
 */
const inBrowser = hasElectron ? { grep: /@browser/ } : {};
const moving = { motion: 'no-preference' } as const;

// These end-to-end tests start real members and real browsers. `.tools/test/suites.ts` says how many run at once.
export default defineConfig<object, HostOptions>({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  workers: 1,
  fullyParallel: false,
  // A test that needs a second try has a bug.
  retries: 0,
  // A busy machine must not fail a test. Only a test that hangs should reach these limits.
  timeout: 300_000,
  expect: { timeout: 30_000 },
  outputDir: '.cache/e2e',
  // A snapshot of the page at every step would take much CPU. Repeat a failed test with `--trace on` for those.
  use: {
    screenshot: 'only-on-failure',
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
  },
  projects: [
    { name: 'quick', testMatch: quick },
    { name: 'processes', testIgnore: [inWindow, quick, ...underLoad] },
    { name: 'load', testMatch: underLoad, use: { hostKind: hasElectron ? 'electron' : 'browser' } },
    { name: 'browser host', testMatch: inWindow, testIgnore: underLoad, ...inBrowser, use: { hostKind: 'browser' } },
    {
      name: 'electron',
      testMatch: inWindow,
      testIgnore: underLoad,
      grepInvert: /@browser-only/,
      use: { hostKind: 'electron' },
    },
    // Not part of the suite: records the README video and takes screenshots of every screen.
    ...(process.env['PICTURES'] === undefined
      ? []
      : [{ name: 'pictures', testMatch: '**/window/{film,pictures}.ts', use: moving }]),
    // Not part of the suite: installs the Debian packages in a container, which takes minutes and needs root.
    ...(process.env['PACKAGES'] === undefined
      ? []
      : [{ name: 'packages', testMatch: '**/e2e/packages/{desktop,server}.ts', timeout: 1_800_000 }]),
    // Not part of the suite: measures the UI's performance under load.
    ...(process.env['MEASUREMENTS'] === undefined
      ? []
      : [
          {
            name: 'measurements',
            use: moving,
            testMatch: [
              '**/window/{estate-truth,large-estate,load,long-log,long-run,many-members,start-up}.ts',
              '**/stir-seeds.ts',
            ],
          },
        ]),
  ],
});
