/** A real member mails through a server that refuses passwords, as Microsoft 365 does. */
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { mailServer } from '../../io/testing/mail-server.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const secret = 'Q8~very&secret=1';

async function office() {
  const issuer = { valid: '', issued: 0, seconds: 3_599, failures: [] };
  const server = await standIn(() => {
    if (issuer.failures.length > 0) return issuer.failures.shift();
    issuer.valid = `issued-token-${++issuer.issued}`;
    return { body: JSON.stringify({ token_type: 'Bearer', expires_in: issuer.seconds, access_token: issuer.valid }) };
  });
  onTestFinished(() => server.close());
  const { url, asked } = server;
  const { port, subjects } = await mailServer(
    {},
    (login) => login === `user=k@x\x01auth=Bearer ${issuer.valid}\x01\x01`,
  );
  const { api, member } = await members.startNew(`[smtp]
    enabled = true
    host = "127.0.0.1"
    port = ${port}
    from = "k@x"
    to = ["a@x"]
    username = "k@x"
    password = "old-password"
    oauth-token-url = "${url}/tenant/oauth2/v2.0/token"
    oauth-client-id = "app"
    oauth-client-secret = "${secret}"`);
  await api.define({
    id: 't',
    script: `stream|from()|alert().message('{{ index .Fields "v" }}').crit(lambda: TRUE).email()`,
  });
  const sent = [];
  const page = async () => {
    sent.push(String(sent.length + 1));
    await api.write(`m v=${sent.length} ${sent.length}000000000`);
    await expect.poll(() => subjects.a).toEqual(sent);
  };
  return { issuer, asked, api, member, page };
}

test('each alert arrives once, also after its token has expired, and while the issuer fails for a moment', async () => {
  const { issuer, asked, page } = await office();
  await page();
  await page();
  expect(asked.map(({ body }) => Object.fromEntries(new URLSearchParams(body)))).toEqual([
    {
      grant_type: 'client_credentials',
      client_id: 'app',
      client_secret: secret,
      scope: 'https://outlook.office365.com/.default',
    },
  ]);

  // The server no longer takes the token, although the member believes that it lasts.
  Object.assign(issuer, { valid: '', seconds: 30 });
  await page();
  expect(issuer.issued).toBe(2);

  // That token is too close to its end to be used again.
  issuer.failures.push({ status: 503, body: '' }, { body: '<html>Please log in</html>' });
  await page();
  expect([issuer.issued, asked.length]).toEqual([3, 5]);
});

test('a refusal names its cause, and no log or route shows the secret or a token', async () => {
  const { issuer, api, member, page } = await office();
  const tested = async () =>
    (await (await fetch(`${api.url}/service-tests/smtp`, { method: 'POST', body: '{}' })).json()).message;
  const set = (options) => api.post('/config/smtp/', { set: options });
  const refusal = {
    status: 401,
    body: JSON.stringify({ error_description: `AADSTS7000215: bad ${secret}\r\nTrace ID: 1` }),
  };
  issuer.failures.push(refusal, { ...refusal, status: 503 });
  expect(await tested()).toContain('oauth-token-url answered 401 without a token: AADSTS7000215: bad ***; check');
  await page();
  await set({ username: 'other@x', 'oauth-client-secret': secret });
  const shown = [await tested()];
  expect(shown[0]).toContain('535 5.7.3');

  const routes = [
    '/config',
    '/cluster/topics',
    '/debug/vars',
    '/tasks',
    '/alerts/history',
    '/../../metrics',
    '/../../health',
  ];
  for (const route of routes) {
    const answer = await fetch(api.url + route);
    expect([route, answer.status]).toEqual([route, 200]);
    shown.push(await answer.text());
  }
  expect([...shown, member.log()].join()).not.toMatch(/Q8~very|issued-token/);

  await expect(set({ 'oauth-token-url': 'http://login.invalid/token' })).rejects.toThrow('https://');
  await set({ 'oauth-client-id': '' });
  expect(await tested()).toContain('OAuth also needs oauth-client-id in [smtp]');
  await set({ 'oauth-token-url': '', 'oauth-client-secret': '' });
  expect(await tested()).toMatch(/535 5.7.139 .*; check password in \[smtp\]/);
});
