/** The morning after a night in which the app was closed. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { userInfo } from 'node:os';
import { text } from 'node:stream/consumers';
import type { Page } from '@playwright/test';
import type { HistoryPage } from '../../member/api/history.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { test as base } from '../fixtures/estate-test.ts';
import { pointOf } from '../fixtures/estate.ts';
import { expectToFit, withHugeText } from '../fixtures/huge-text.ts';
import { expect } from '../fixtures/app-test.ts';
import { OnCall } from '../pages/on-call.ts';
import { markAsProduction } from '../pages/connect-wizard.ts';

interface Pager {
  readonly url: string;
  /** Like `/path ID`. */
  readonly accepted: string[];
  refuses: (request: string) => boolean;
}

const test = base.extend<{ readonly pager: Pager }>({
  pager: async ({ hostKind: _anyHost }, use) => {
    const server = createServer((request, response) => {
      void text(request).then((body) => {
        const line = `${request.url} ${JSON.parse(body).id}`;
        if (pager.refuses(line)) return response.writeHead(400).end('invalid routing key');
        pager.accepted.push(line);
        return response.end();
      });
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const pager: Pager = { url, accepted: [], refuses: () => false };
    await use(pager);
    server.close().closeAllConnections();
  },
});

const size = { members: 2, tasks: 3, firingTasks: 0, hosts: 0 };

async function expectAnswers(page: Page): Promise<void> {
  const onCall = new OnCall(page);
  await onCall.open('Alerts', 'History');
  await onCall.historySearch.fill('host=web-1');
  await expect(onCall.history).toHaveText([
    /CRITICAL check_000:web-1 .*duty, pager: held back by the silence \w+ of ada: new disks$/,
    /host=web-1 new disks.*ada made the silence/,
  ]);
  await onCall.historySearch.fill('web-2');
  await expect(onCall.history).toHaveText([/duty: refused: .*invalid routing key.* · pager: accepted$/]);
  const grid = page.getByRole('grid', { name: 'History' });
  await grid.press('Home');
  await grid.press('Enter');
  await expect(onCall.entry).toContainText(/refused at .*Tried by 127\./);
  await expectNoViolation(page, 'History');
  await withHugeText(page, () => expectToFit(page.locator('[data-region=canvas]')));
  await onCall.entry.press('Escape');
  await expect(grid).toBeFocused();
  await onCall.historySearch.fill('host=web-9');
  await expect(page.getByText(/^The history begins \w+ at /)).toBeVisible();
}

async function expectSummary(page: Page): Promise<void> {
  const onCall = new OnCall(page);
  await onCall.historySearch.fill('');
  await page.getByRole('radio', { name: 'By rule' }).click();
  const rules = page.getByRole('grid', { name: 'History by rule' }).getByRole('rowgroup').getByRole('row');
  await expect(rules).toHaveText([/^check_000 3 incidents, 3 open 2 pages/]);
  await expect(page.getByText(/The history covers only the time from /)).toBeVisible();
  await expectNoViolation(page, 'History by rule');
  await page.getByRole('button', { name: 'Backtest check_000' }).click();
  await expect(page.getByRole('button', { name: 'Draft check_000' })).toBeVisible();
  await onCall.open('Alerts', 'History');
  await page.getByRole('button', { name: 'Entries of check_000' }).click();
  await expect(onCall.history).toHaveText(Array.from({ length: 3 }, () => /CRITICAL check_000:web-/));
}

test('says why a host was not paged, and sends a refused alert again', async ({ fresh, start, pager }) => {
  test.slow();
  const estate = await start(size);
  const [member] = estate.members;
  const history = async (query: string) => (await member.call<HistoryPage>('GET', `/alerts/history?${query}`)).entries;
  await member.call('POST', '/alerts/topics/team-0/handlers', {
    id: 'duty',
    kind: 'post',
    options: { url: pager.url },
  });
  await member.call('POST', '/alerts/silences', {
    match: { tags: { host: 'web-1' } },
    for: '2h',
    reason: 'new disks',
    author: 'ada',
  });
  // A member that gets the point before the silence sends the alert.
  for (const one of estate.members)
    await expect.poll(() => one.call('GET', '/alerts/silences')).toMatchObject({ silences: [{ author: 'ada' }] });
  pager.refuses = (request) => request.endsWith(':web-2');
  await estate.write([1, 2, 3].map((host) => pointOf(0, host, 99)));
  await expect.poll(() => history('outcome=refused')).toHaveLength(1);
  await expect.poll(() => history('outcome=accepted')).toHaveLength(2);

  const { page } = await fresh();
  const onCall = new OnCall(page);
  const again = onCall.inspector.getByRole('button', { name: 'Send again to duty' });
  await onCall.connect(estate);
  await test.step('one search answers for each host', () => expectAnswers(page));
  await test.step('By rule leads to a backtest of the rule, and to its entries', () => expectSummary(page));
  await test.step('Firing shows the refusal beside the delivery, and a read-only connection offers no change', async () => {
    await onCall.open('Alerts', 'Firing');
    await expect(onCall.firing.getByRole('row', { name: 'web-2' })).toContainText('duty: refused until corrected');
    await expect(onCall.inspector.getByRole('list', { name: 'Handlers' })).toHaveText(
      /^HTTP POST duty.*refused at.*pager.*delivered at/,
    );
    await expect(onCall.inspector.getByRole('list', { name: 'Level changes' })).toHaveText(/CRITICAL .* so far$/);
    await expect(again).toHaveCount(0);
  });
  await test.step('Send again claims nothing while the handler still refuses', async () => {
    await onCall.allowChanges();
    await again.click();
    await expect
      .poll(async () => JSON.stringify(await history('outcome=refused')).match(/routing key/g))
      .toHaveLength(2);
    await expect(onCall.inspector.getByRole('listitem').first()).toHaveText(/^HTTP POST duty.*refused at/);
  });
  await test.step('in production it asks first, and then only that handler gets the alert', async () => {
    pager.refuses = () => false;
    await markAsProduction(page);
    await onCall.search.fill('web-2');
    const dialog = page.getByRole('alertdialog', { name: 'Confirm a change in production' });
    // The connection begins anew with its settings, and sends nothing meanwhile.
    await expect(async () => {
      await again.click({ timeout: 2_000 });
      await expect(dialog).toBeVisible({ timeout: 2_000 });
    }).toPass();
    await expect(dialog).toContainText('send-again team-0 check_000:web-2 duty');
    await dialog.getByRole('textbox').fill('prod');
    await dialog.getByRole('button', { name: 'Send the change' }).click();
    await expect(onCall.inspector.getByRole('listitem').first()).toHaveText(/^HTTP POST duty delivered at/);
    expect(pager.accepted.toSorted()).toEqual(['/ check_000:web-2', '/ check_000:web-3']);
    expect(estate.received.toSorted()).toEqual(['check_000:web-2=CRITICAL', 'check_000:web-3=CRITICAL']);
    await onCall.inspector.getByRole('button', { name: 'Show in History' }).click();
    await expect(onCall.history).toHaveText([/sent to duty again$/, /sent to duty again$/, /duty, pager: accepted$/]);
  });
});

test('sends again through the member that was refused, and records who did what', async ({ fresh, start, pager }) => {
  const environment = { KAPACITOR_ALERT_SHARE_SCRIPT_HANDLERS: 'false' };
  const [estate, { page }] = await Promise.all([start({ ...size, environment }), fresh()]);
  const [first] = estate.members;
  for (const [index, member] of estate.members.entries()) {
    const script = `stream|from().measurement('door')|alert().id('door').crit(lambda: TRUE).post('${pager.url}/${index}')`;
    const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
    await member.call('POST', '/tasks', { id: 'door', type: 'stream', script, dbrps, status: 'enabled' });
  }
  pager.refuses = (request) => request.startsWith('/1');
  await estate.write(['door open=1']);
  const onCall = new OnCall(page);
  await onCall.connect(estate);
  await onCall.allowChanges();
  await onCall.open('Alerts', 'Firing');
  const handlers = onCall.inspector.getByRole('list', { name: 'Handlers' }).getByRole('listitem');
  const again = onCall.inspector.getByRole('button', { name: 'Send again' });
  await expect(handlers).toHaveText([/refused at/, /delivered at/]);

  await test.step('only that member sends', async () => {
    pager.refuses = () => false;
    await again.click();
    await expect(handlers).toHaveText([/delivered at/, /delivered at/]);
    expect(pager.accepted).toEqual(['/0 door', '/1 door']);
  });
  await test.step('the history names who took an acknowledgement back, cleared and ended a silence', async () => {
    const me = userInfo().username;
    await onCall.inspector.getByRole('button', { name: 'Acknowledge' }).click();
    await onCall.inspector.getByRole('button', { name: 'Unacknowledge' }).click();
    await onCall.inspector.getByRole('button', { name: 'Clear' }).click();
    await page.getByRole('button', { name: 'Set to OK' }).click();
    await first.call('POST', '/alerts/silences', { match: { id: 'door' }, for: '2h', reason: 'paint', author: 'ada' });
    await onCall.view('Silences').click();
    await onCall.silences.getByText('paint').click();
    await page.getByRole('button', { name: 'End now' }).click();
    await expect(onCall.silences).toContainText(`Ended by ${me}`);
    await onCall.view('History').click();
    for (const deed of ['took the acknowledgement back', 'cleared the alert', 'ended the silence'])
      await expect(onCall.history.filter({ hasText: `${me} ${deed}` }).first()).toBeVisible();
  });
});
