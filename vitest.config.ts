import { defineConfig } from 'vitest/config';

// Tests should not fail just because the machine is busy. Only a test that hangs should hit this timeout.
const testTimeout = 30_000;
const shared = { testTimeout, setupFiles: process.env['CI'] === undefined ? [] : ['.tools/property-seed.mjs'] };

export default defineConfig({
  test: {
    projects: [
      { test: { name: 'member', include: ['member/**/*.test.ts'], environment: 'node', ...shared } },
      { test: { name: 'electron', include: ['{electron,e2e}/**/*.test.ts'], environment: 'node', ...shared } },
      { test: { name: 'renderer', include: ['renderer/**/*.test.{ts,tsx}'], environment: 'jsdom', ...shared } },
    ],
    // With two cores, extra workers would only make timing less reliable in tests that use real processes.
    maxWorkers: 2,
    reporters: ['default'],
  },
});
