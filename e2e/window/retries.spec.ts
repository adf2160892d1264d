/** Tests what the app shows while a handler's receiver fails, when it recovers, and when it refuses an alert. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

test('a failing receiver: its backlog, the retries and the handover, then recovery and a refusal', async ({
  fresh,
}) => {
  test.slow();
  // A lab of its own, because the shared one already has alerts of web-03.
  const app = await fresh();
  await new FirstStart(app.page).startLab();
  const lab = new LabWindow(app.page, app.home);
  let status = 503;
  const receiver = createServer((request, response) => {
    request.resume().on('end', () => response.writeHead(status).end(status === 200 ? '' : 'the pager is unwell'));
  }).listen(0, '127.0.0.1');
  await once(receiver, 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  const [first] = await runningMembers(lab.home);
  const handlers = `${first?.api}/kapacitor/v1/alerts/topics/cpu-alerts/handlers`;
  try {
    const body = JSON.stringify({ id: 'pager', kind: 'post', options: { url } });
    expect((await fetch(handlers, { method: 'POST', body })).status).toBe(200);
    await lab.goTo('Alerts');
    await lab.runFromPalette('raise web-03', 'Raise an alert for web-03');
    const option = await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
    await expect(lab.alerts.outcome).toContainText(/did not get through, so kapacitor-\d took over/, {
      timeout: 30_000,
    });
    await expect(lab.alerts.outcome).toContainText(/Handler pager has failed \d+ times and will be retried.*503/);
    await expect(option).toContainText('retrying');

    await lab.goTo('Topics and handlers');
    await lab.page
      .getByRole('row', { name: /Failing: .*503/ })
      .getByRole('button', { name: 'pager' })
      .click();
    const backlogs = lab.page.getByRole('region', { name: 'Backlog of pager' });
    await expect(backlogs).toContainText(/waiting; the oldest, cpu_high:web-03.*503/);
    status = 200;
    await expect(backlogs).toContainText('Nothing waiting', { timeout: 60_000 });
    await lab.goTo('Alerts');
    await lab.alerts.choose('CRITICAL', 'cpu_high:web-03');
    await expect(lab.alerts.outcome).toContainText(/^Delivered once.*Handler pager got through after/);

    status = 400;
    await lab.runFromPalette('end web-03', 'End the alert for web-03');
    await expect(await lab.alerts.choose('OK', 'cpu_high:web-03')).toContainText('partly delivered');
    await expect(lab.alerts.outcome).toContainText('gave up for now after 1 failed attempt: the receiver refused it');
  } finally {
    receiver.closeAllConnections();
    receiver.close();
  }
});
