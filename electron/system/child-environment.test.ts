import { expect, onTestFinished, test, vi } from 'vitest';
import { childEnvironment } from './child-environment.ts';

test('replaces Path with PATH on Windows', () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('process', { ...process, platform: 'win32', env: { Path: 'old' } });
  expect(childEnvironment({ PATH: 'new' })).toEqual({ PATH: 'new', ELECTRON_RUN_AS_NODE: '1' });
});
