/** Tests the troubleshooting page, and checks that its report contains none of the lab's secrets. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../fixtures/window-test.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';

/** The values of all secrets in a lab's files: its plan, its control file and its members' configurations. */
function secretsBelow(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(json|conf)$/.test(file),
  );
  const texts = files.map((file) => join(folder, file)).filter((file) => statSync(file).isFile());
  return texts.flatMap((file) =>
    Array.from(
      readFileSync(file, 'utf8').matchAll(/(?:secret|token|password)"?\s*[:=]\s*"([^"]+)"/g),
      ([, value = '']) => value,
    ),
  );
}

test('shows processes, ports, queues, errors and versions, and saves a report without any secret @browser', async ({
  lab,
  runningApp,
}) => {
  const { page } = lab;
  const [first] = await runningMembers(lab.home);
  const folder = readFileSync(join(lab.home, 'last-lab'), 'utf8').trim();
  const plan: { secret: string } = JSON.parse(readFileSync(join(folder, 'plan.json'), 'utf8'));
  // This handler fails, so its member logs an error about it.
  const slack = 'xPnQJ4s9TzRkWc2LmV7bYh3D';
  const url = `http://joe:hunter22@127.0.0.1:1/${slack}`;
  const handler = { id: 'leaky', kind: 'post', options: { url, headers: { 'X-Api-Key': 'k-991-zz' } } };
  const handlers = `${first?.api ?? ''}/kapacitor/v1/alerts/topics/leaks/handlers`;
  expect((await fetch(handlers, { method: 'POST', body: JSON.stringify(handler) })).status).toBe(200);
  await labCommand(lab.home, 'fault', 'alert', 'leaks', 'kapacitor-1');
  await lab.goTo('Troubleshooting');
  const processes = page.getByRole('table', { name: 'Processes' });
  await expect(processes.getByRole('row', { name: /^kapacitor-1 / })).toContainText(/running[\d.]+ %\d+ MB/);
  await expect(processes.getByRole('row', { name: /^host / })).toContainText('inbox');
  await expect(page.getByRole('region', { name: 'Checks' })).toContainText(/(\d+) of \1 responding/);
  for (const name of ['Queues and journal', 'Versions']) await page.getByRole('button', { name }).click();
  await expect(page.getByRole('region', { name: 'Queues and journal' })).toContainText('Journal');
  await expect(page.getByRole('region', { name: 'Versions' })).toContainText('kapacitor-1');
  await expect(async () => {
    await page.getByRole('button', { name: 'Check again' }).click();
    await expect(page.getByRole('list', { name: 'Recent errors and exits' })).toContainText('leaky', {
      timeout: 1_000,
    });
  }).toPass({ timeout: 20_000 });

  await page.getByRole('button', { name: 'Write report' }).click();
  const dialog = page.getByRole('dialog', { name: 'Report' });
  const shown = dialog.getByRole('region', { name: 'Report text' });
  await expect(shown).toContainText('Kapacitor Lab report');
  const press = (): Promise<void> => dialog.getByRole('button', { name: 'Save report' }).click();
  let file = join(lab.home, 'report.txt');
  if (runningApp.kind === 'electron') await runningApp.save(file, press);
  else {
    await press();
    const saved = dialog.getByRole('status', { name: 'Saved report' });
    await expect(saved).toContainText('report-');
    file = (await saved.innerText()).trim();
  }
  const text = readFileSync(file, 'utf8');
  expect(text).toBe(await shown.evaluate(({ textContent }) => textContent));
  const secrets = [...secretsBelow(folder), plan.secret, slack, 'hunter22', 'k-991-zz'];
  expect(secrets.length).toBeGreaterThan(8);
  expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
  await dialog.getByRole('button', { name: 'Close', exact: true }).click();
  await fetch(`${handlers}/leaky`, { method: 'DELETE' });
});
