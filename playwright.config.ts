import { defineConfig } from '@playwright/test';
import type { HostOptions } from './e2e/fixtures/window-test.ts';

const inWindow = '**/window/*.spec.ts';
/** These check the page, whichever host shows it. */
const ofThePage = '**/window/accessibility.spec.ts';
/**
 * The stand-in has the same page and the same host as the browser. So it runs only what depends on Electron's part:
 * starting and closing, windows, terminals, workers, files and secrets.
 */
const ofTheHost = [
  'connections',
  'faults',
  'first-lab',
  'host-gone',
  'past',
  'presenter',
  'terminals',
  'try',
  'two-labs',
].map((name) => `**/window/${name}.spec.ts`);

// Journeys start real members and real browsers: on two cores one at a time is both faster and truer.
export default defineConfig<object, HostOptions>({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  workers: 1,
  fullyParallel: false,
  // Second tries are counted and named in the results; see .tools/test.mjs.
  retries: 1,
  timeout: 120_000,
  expect: { timeout: 15_000 },
  outputDir: '.cache/e2e',
  use: { trace: 'retain-on-failure', screenshot: 'only-on-failure' },
  projects: [
    { name: 'processes', testIgnore: inWindow },
    { name: 'browser host', testMatch: inWindow, use: { hostKind: 'browser' } },
    { name: 'stand-in', testMatch: ofTheHost, use: { hostKind: 'stand-in' } },
    { name: 'electron', testMatch: inWindow, testIgnore: ofThePage, use: { hostKind: 'electron' } },
    // Not part of the suite: makes the film in the README, and pictures of every screen.
    ...(process.env['PICTURES'] === undefined ? [] : [{ name: 'pictures', testMatch: '**/window/{film,pictures}.ts' }]),
    // Not part of the suite either: measures the window under load.
    ...(process.env['MEASUREMENTS'] === undefined
      ? []
      : [{ name: 'measurements', testMatch: '**/window/{load,many-members,start-up}.ts' }]),
  ],
});
