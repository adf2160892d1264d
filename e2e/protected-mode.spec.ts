/** What the commands say of a member without logins on another computer. A proxy's header makes them count as one. */
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from '@playwright/test';
import { test } from './fixtures/deployment.ts';

test('status, plan and apply name the remedies, and never call the member down', async ({ deployment }) => {
  const [member] = await deployment.members(1, false);
  const proxy = createServer((asked, answer) => {
    const headers = { ...asked.headers, 'x-forwarded-for': '192.0.2.7' };
    const passed = request(`${member.api}${asked.url}`, { method: asked.method, headers }, (reply) =>
      reply.pipe(answer.writeHead(reply.statusCode, reply.headers)),
    );
    asked.pipe(passed);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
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
    proxy.closeAllConnections();
    proxy.close();
  }
});
