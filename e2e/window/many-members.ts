/**
 * Measures a connection to 30 members, 5 of which are dead: how long the app takes to discover them all, and how
 * smoothly it runs afterwards. The members are small servers that mimic a real member's responses. This is not a test
 * and not part of the suite. Run `MEASUREMENTS=1 npx playwright test --project=measurements many` on an otherwise idle
 * computer.
 */
import { createServer, type AddressInfo } from 'node:net';
import { someMember, type SomeMember } from '../../electron/connections/testing/some-member.ts';
import { described, measure } from '../fixtures/frames.ts';
import { expect, test } from '../fixtures/app-test.ts';

const [all, refusing, silent] = [30, 3, 2];

test('30 members, 5 of them dead', async ({ fresh }) => {
  test.setTimeout(180_000);
  const members: SomeMember[] = [];
  for (let index = 0; index < all - silent; index += 1) members.push(await someMember(`m${index}`, () => members));
  for (const member of members.splice(-refusing)) {
    await member.stop();
    members.push({ ...member, status: 'dead' });
  }
  // These servers accept connections but never respond.
  const hanging = await Promise.all(
    Array.from({ length: silent }, async () => {
      const server = createServer(() => undefined);
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      return server;
    }),
  );
  for (const [index, server] of hanging.entries()) {
    // The cast is safe, because the server is listening on TCP.
    const api = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    members.push({
      id: `silent${index}`,
      url: `http://${api}`,
      api,
      status: 'dead',
      asked: [],
      stop: () => Promise.resolve(),
    });
  }

  const { page } = await fresh();
  await page.getByRole('button', { name: 'Connect to a cluster' }).first().click();
  const wizard = page.getByRole('dialog', { name: 'Connect to a cluster' });
  await wizard.getByRole('textbox', { name: 'API address of any member' }).fill(members[0]?.api ?? '');
  await wizard.getByRole('button', { name: 'Next' }).click();
  await wizard.getByRole('textbox', { name: 'Name' }).fill('prod-eu');
  const startedMs = performance.now();
  await wizard.getByRole('button', { name: /^Connect with/ }).click();
  const links = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /^127\.0\.0\.1/ });
  await expect(links).toHaveCount(all);
  const listedMs = performance.now() - startedMs;
  const alive = links.and(page.getByRole('link', { name: /, alive$/ }));
  await expect(alive).toHaveCount(all - refusing - silent);
  console.log(
    `listed after ${Math.round(listedMs)} ms, complete after ${Math.round(performance.now() - startedMs)} ms`,
  );

  const { frames, firstSecond, shift } = await measure(page, 60_000);
  console.log(`${described(frames)}, shift ${shift.toFixed(3)}; first second ${described(firstSecond)}`);
  for (const server of hanging) server.close();
  await Promise.all(members.slice(0, all - refusing - silent).map((member) => member.stop()));
});
