/** The window meets a member without logins on another computer, as after that member's upgrade. */
import { expect, test } from '../fixtures/app-test.ts';
import { forwardingProxy } from '../fixtures/forwarding-proxy.ts';
import { startMember } from '../fixtures/member-process.ts';
import { connect } from '../pages/connect-wizard.ts';

test('a protected member is shown with its remedies, and not as down', async ({ fresh }) => {
  const member = await startMember();
  const proxy = await forwardingProxy(member.api);
  try {
    const { page } = await fresh();
    await connect(page, { name: 'prod-eu', addresses: [proxy.url], members: 1 });
    proxy.nameCaller();

    const window = page.locator('body');
    await expect(window).toContainText('is running, but serves only its own computer');
    await expect(window).toContainText(/auth-enabled = true.*allow-without-login = true/);
    await expect(window).not.toContainText(/not respond|no response|0 of 1 responding|needs a login/);
  } finally {
    proxy.close();
    await member.stop();
  }
});
