// The first paint of each screen, in Chromium, on a lab from this checkout's build. The figures are the CPU time of the
// page's main thread from the click until the screen has painted its data, and the page's heap by then.
import { fillEstate } from './estate.ts';

const link = (name) => (page) => page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name }).first();
const tab = (name) => (page) => page.getByRole('tab', { name }).first();

/** In the order of the visit: what opens each one, and a text that it shows once it has its data. */
const ofLab = {
  Topology: [null, 'kapacitor-3'],
  Firing: [link('Alerts'), 'rule_0'],
  History: [tab('History'), 'rule_0:h'],
  Silences: [tab('Silences'), 'planned work'],
  Tasks: [link('Tasks'), 'rule_'],
  'Topics and handlers': [link('Topics and handlers'), 'pager_'],
  Data: [link('Data'), 'InfluxDB'],
  Configuration: [link('Configuration'), 'hostname'],
  'What if': [tab('What if'), 'Keep settings'],
  Scenarios: [link('Scenarios'), 'min'],
  Differences: [link('Differences'), 'rule_'],
  Settings: [link('Settings'), 'Theme'],
  Troubleshooting: [link('Troubleshooting'), 'Recent errors and exits'],
  Inbox: [tab('Inbox'), 'rule_0'],
  Logs: [tab('Logs'), 'kapacitor-'],
  Commands: [tab('Commands'), 'kapacitor'],
  Terminals: [tab('Terminals'), 'kapacitor'],
  Timeline: [tab('Timeline'), 'kapacitor-3'],
};

/** Runs in the page. Playwright's own search for a text would cost more than most screens. */
function isShown(text) {
  return [...document.querySelectorAll('main, [role=tabpanel]')].some((part) => part.textContent.includes(text));
}

async function fillLab(home, setting) {
  const { labFetch } = await import('../../../e2e/fixtures/lab-fetch.ts');
  const { inboxOf, runningMembers } = await import('../../../e2e/fixtures/running-lab.ts');
  const [{ api }] = await runningMembers(home);

  async function send(method, path, body) {
    const response = await labFetch(`${api}/kapacitor/v1${path}`, { method, body });
    if (!response.ok) throw new Error(`${method} ${path} got ${response.status}: ${await response.text()}`);
    return response;
  }
  const member = {
    call: async (method, path, json) => (await send(method, path, JSON.stringify(json))).json(),
    write: async (body) => (await send('POST', '/write?db=bench&rp=autogen', body)).status,
  };

  await fillEstate(member, { ...setting, receiver: await inboxOf(home) });
  for (let index = 0; index < 5 * setting.scale; index++) {
    const silence = { match: { task: `rule_${index + 1}` }, for: '2h', reason: 'planned work', author: 'ada' };
    await member.call('POST', '/alerts/silences', silence);
  }
}

async function firstPaint(page, metrics, [opener, text]) {
  const target = await opener?.(page).elementHandle();
  const before = await metrics();

  await (target === undefined ? page.reload() : target.evaluate((element) => element.click()));
  await page.waitForFunction(isShown, text, { polling: 50 });
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));

  const after = await metrics();
  return { cpuMs: 1_000 * (after.ThreadTime - before.ThreadTime), peakMiB: after.JSHeapUsedSize / 2 ** 20 };
}

/** Visits all screens in a new lab, and adds their figures to `outcomes`. */
async function visit(outcomes, setting) {
  const { removeHome, startHost } = await import('../../../e2e/fixtures/app-host.ts');
  const { FirstStart } = await import('../../../e2e/pages/first-start.ts');
  const app = await startHost('browser');
  const { page } = app;

  try {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await new FirstStart(page).startLab();
    await fillLab(app.home, setting);

    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    const metrics = async () =>
      Object.fromEntries(
        (await session.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]),
      );

    for (const [index, screen] of Object.values(ofLab).entries()) {
      try {
        outcomes[index].ours.push(await firstPaint(page, metrics, screen));
      } catch (error) {
        outcomes[index].problem = error.message.split('\n')[0];
      }
    }
  } finally {
    await app.close();
    removeHome(app.home);
  }
}

/** One screen leads to the next, so all are visited if `only` matches any. */
export async function screenOutcomes(only, scales, seed) {
  const outcomes = Object.keys(ofLab).map((name) => ({ name: `screen: ${name}`, ours: [], original: [] }));
  const wanted = outcomes.filter(({ name }) => only.test(name));

  if (wanted.length > 0) for (const scale of scales) await visit(outcomes, { scale, seed });
  return wanted;
}
