import { expect, test } from 'vitest';
import { startFailure } from './start-failure.ts';

test.each([
  [{ code: 0, signal: null }, null],
  [{ code: 1, signal: null }, null],
  [{ code: null, signal: 'SIGTERM' }, null],
  [{ code: null, signal: 'SIGTRAP' }, 'Electron cannot open a window here (it ended with SIGTRAP)'],
  [{ code: 0xc0000005, signal: null }, 'Electron cannot open a window here (it ended with 0xc0000005)'],
  [{ code: 127, signal: null }, 'Electron needs the system library that is named above'],
  [{ code: 1, signal: null, error: 'spawn EACCES' }, 'Electron did not start (spawn EACCES)'],
] as const)('after %j, the reason for the browser is %j', (ending, reason) => {
  expect(startFailure(ending, '/app/electron', false)).toBe(reason);
});

test.skipIf(process.platform === 'win32')('a blocked sandbox is named, with the command that fixes it', () => {
  const reason = startFailure({ code: null, signal: 'SIGTRAP' }, '/my app/electron', true);
  expect(reason).toMatch(/^AppArmor blocks Electron's sandbox/);
  expect(reason).toContain("sudo chown root '/my app/chrome-sandbox' && sudo chmod 4755 '/my app/chrome-sandbox'");
});
