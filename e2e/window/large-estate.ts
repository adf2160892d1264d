/**
 * Measures what the window costs a member at rest, and how it copes with very many alerts and tasks. This is not a test
 * and not part of the suite. Run `MEASUREMENTS=1 npx playwright test --project=measurements estate` on an otherwise
 * idle computer.
 */
import { expectLightAtRest, test } from '../fixtures/estate-test.ts';
import { usualEstate } from '../fixtures/estate.ts';
import { expect } from '../fixtures/window-test.ts';
import { OnCall } from '../pages/on-call.ts';
import { chooseForConnection } from '../pages/connect-wizard.ts';

async function timed(name: string, work: () => Promise<unknown>): Promise<void> {
  const startedMs = performance.now();
  await work();
  console.log(`${name}: ${Math.round(performance.now() - startedMs)} ms`);
}

test('15,000 alerts', async ({ fresh, start }) => {
  const estate = await start({ members: 1, tasks: 152, firingTasks: 150, hosts: 100 });
  await expect.poll(() => estate.received.length, { timeout: 120_000 }).toBeGreaterThanOrEqual(13_800);
  const { page } = await fresh();
  const onCall = new OnCall(page);
  await onCall.connect(estate);
  await timed('from Connect until Firing is complete', async () => {
    await onCall.link('Alerts').click();
    await onCall.view('Firing 15000').waitFor();
  });
  for (const text of ['web-7', 'host=web-42', 'check_149:web-99', 'c', 'nothing like it', ''])
    console.log(`search "${text}": ${await onCall.search.evaluate(typeAndPaint, text)} ms`);
  await expectLightAtRest(page, estate, 'Firing', 20);
});

async function typeAndPaint(input: HTMLElement | SVGElement, text: string): Promise<number> {
  const startedMs = performance.now();
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(input, text);
  input.dispatchEvent(new Event('input', { bubbles: true }));
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return Math.round(performance.now() - startedMs);
}

test('2,500 tasks', async ({ fresh, start }) => {
  // Defining the tasks takes minutes on a busy computer.
  test.slow();
  const estate = await start({ ...usualEstate, members: 1, tasks: 2_500 });
  const { page } = await fresh();
  const onCall = new OnCall(page);
  await onCall.connect(estate);
  await timed('Health is complete', async () => {
    await onCall.link('Tasks').click();
    await page.getByRole('searchbox', { name: /^Search 2.500 tasks/ }).waitFor();
  });
  await page.waitForTimeout(5_000);
  await expectLightAtRest(page, estate, 'Health', 30);
  await chooseForConnection(page, 'Copy into a lab…');
  await timed('Copy has read all tasks', () => page.getByRole('button', { name: /^[\d\s]+ tasks, / }).waitFor());
});

for (const tasks of [500, 5_000])
  test(`paging through ${tasks} tasks`, async ({ start }) => {
    const [member] = (await start({ members: 1, tasks, firingTasks: 0, hosts: 0 })).members;
    for (let round = 0; round < 5; round++)
      await timed(`${tasks} tasks in pages of 100`, async () => {
        for (let offset = 0; offset < tasks; offset += 100)
          await member?.call('GET', `/tasks?offset=${offset}&limit=100`);
      });
  });
