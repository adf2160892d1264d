/** What the commands say of a member without logins on another computer. */
import { expect } from '@playwright/test';
import { test } from './fixtures/deployment.ts';
import { forwardingProxy } from './fixtures/forwarding-proxy.ts';

test('status, plan and apply name the remedies, and never call the member down', async ({ deployment }) => {
  const [member] = await deployment.members(1, false);
  const proxy = await forwardingProxy(member.api);
  const { url } = proxy;
  proxy.nameCaller();
  deployment.files({ 'tasks/cpu.tick': 'dbrp "d"."r"\nstream|from().measurement(\'cpu\')|log()\n' });

  const commands = [
    ['status', url],
    ['plan', deployment.project, '--to', url],
    ['apply', deployment.project, '--to', url, '--yes'],
    ['export', `${deployment.project}-copy`, '--from', url],
  ];
  try {
    for (const words of commands) {
      const { code, text } = await deployment.run(words);
      expect(code, text).toBe(1);
      expect(text).toMatch(/auth-enabled = true[^]*allow-without-login = true/);
      expect(text).not.toMatch(/not respond|is down|is dead|Start it/);
    }
    expect((await deployment.run(['status', url, '--check'])).code).toBe(3);
  } finally {
    proxy.close();
  }
});
