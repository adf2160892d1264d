// Takes screenshots of the demo page's scenes, and checks the accessibility of each with axe.
//
//   npx vite build --mode demo && node .tools/window-pictures.mjs [--out .cache/pictures] [--only topology,alerts]
//   [--sizes 1440x900,1024x700] [--axe]
//
// Also reports layout shifts not caused by a click. `--only tasks-slow` and similar names show how a screen changes
// from loading to loaded.
//
// Serves .cache/demo with the same content security policy as the real hosts, so violations show here too.
import { mkdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';

const { values: options } = parseArgs({
  options: {
    out: { type: 'string', default: '.cache/pictures' },
    only: { type: 'string' },
    sizes: { type: 'string', default: '1440x900' },
    themes: { type: 'string', default: 'dark,light' },
    axe: { type: 'boolean', default: false },
    text: { type: 'string', default: '100' },
  },
});

/** The screenshots by name. Each has the demo page's URL query string and, optionally, an action to perform first. */
const shots = {
  'first-start': ['scene=first-start&still'],
  'first-start-progress': ['scene=plain&still', startLab(2200)],
  'first-start-failed': ['scene=broken&still', startLab(3600)],
  topology: ['scene=topology&still'],
  'topology-failover': ['scene=failover&still&member=kapacitor-2'],
  'topology-details': [
    'scene=failover&still&member=kapacitor-2',
    (page) => page.getByRole('tab', { name: 'Details' }).click(),
  ],
  'topology-fault-editor': [
    'scene=links&still',
    (page) =>
      page
        .getByRole('button', { name: /^Delay: / })
        .first()
        .click(),
  ],
  'presenter-faults': [
    'scene=failover&still&present&scenario',
    (page) => page.getByRole('button', { name: 'Faults' }).click(),
  ],
  'topology-links': ['scene=links&still&link=kapacitor-1~kapacitor-2'],
  'topology-one': ['scene=one&still'],
  'topology-split': ['scene=split-3&still'],
  'topology-split-5': ['scene=split-5&still'],
  'topology-split-7': ['scene=split-7&still'],
  'topology-split-all': ['scene=split-all&still'],
  'topology-crashed-and-isolated': ['scene=crashed-and-isolated&still'],
  'topology-takeover-waiting': ['scene=takeover-waiting&still&member=kapacitor-2'],
  'topology-takeover': ['scene=takeover&still&member=kapacitor-2'],
  'topology-takeover-presenter': ['scene=takeover&still&present'],
  'topology-many-4': ['scene=many-4&still'],
  'topology-many-5': ['scene=many-5&still'],
  'topology-many-7': ['scene=many-7&still'],
  'topology-many-12': ['scene=many-12&still'],
  'topology-many-20': ['scene=many-20&still&member=kapacitor-7'],
  'topology-down': ['scene=down&still'],
  'topology-down-remote': ['scene=remote-down&still'],
  'topology-member': ['scene=topology&still&member=kapacitor-1'],
  home: ['scene=remote&still&labs'],
  'connection-member': ['scene=remote&still&member=kapacitor-3'],
  'connection-topology': ['scene=remote&still'],
  'copy-to-lab': [
    'scene=remote&still',
    async (page) => {
      await chooseInMenu(page, 'Connection prod-eu', 'Copy into a lab…');
      await page.getByRole('group', { name: 'What to copy' }).waitFor();
    },
  ],
  'connect-wizard': [
    'scene=remote&still&labs',
    async (page) => {
      await page.getByRole('button', { name: 'Connect to a cluster' }).first().click();
      await page
        .getByRole('textbox', { name: 'API address of any member' })
        .fill('https://kapacitor-1.eu.example.com:9092');
      await page.getByRole('button', { name: 'Next' }).click();
      await page.getByRole('list', { name: 'Members found' }).waitFor();
    },
  ],
  'topology-lost': ['scene=topology&still&lost', (page) => page.waitForTimeout(400)],
  alerts: ['scene=topology&still&screen=alerts&alert=taken'],
  'alerts-normal': ['scene=topology&still&screen=alerts', openTab(/^History/)],
  'alerts-inline': ['scene=topology&still&screen=alerts&alert=inline'],
  'alerts-pending': ['scene=failover&still&screen=alerts&alert=held'],
  'alerts-empty': ['scene=empty&still&screen=alerts', openTab(/^History/)],
  tasks: [
    'scene=topology&still&screen=tasks',
    async (page) => {
      await openScript(page);
      await page.getByRole('tab', { name: 'Steps' }).click();
      await page.getByRole('button', { name: /^alert / }).click();
      await page.waitForTimeout(1_500);
    },
  ],
  'tasks-error': ['scene=topology&still&screen=tasks', misspell],
  'tasks-define': [
    'scene=topology&still&screen=tasks',
    async (page) => {
      await openScript(page);
      await chooseInMenu(page, 'Actions for cpu_high', 'Choose members');
    },
  ],
  'tasks-template': [
    'scene=topology&still&screen=tasks',
    (page) => page.getByRole('row', { name: /^host_threshold/ }).click(),
  ],
  'tasks-list': ['scene=topology&still&screen=tasks'],
  'tasks-connection': ['scene=remote&still&screen=tasks'],
  rule: ['scene=topology&still&screen=tasks', openRule],
  'rule-connection': ['scene=remote&still&screen=tasks', openRule],
  'rule-rename': [
    'scene=topology&still&screen=tasks',
    async (page) => {
      await openRule(page);
      await page.getByRole('button', { name: 'Rename' }).click();
    },
  ],
  'rule-delete': ['scene=topology&still&screen=tasks', chooseRuleAction('Delete')],
  'try-points': ['scene=topology&still&screen=tasks', tryScript('Steps')],
  'try-events': ['scene=topology&still&screen=tasks', tryScript('Events')],
  'try-lines': ['scene=topology&still&screen=tasks', tryScript('Events', 'cpu,cpu=cpu-total,host=a usage_idle=5')],
  data: [
    'scene=topology&still&screen=data',
    (page) => page.getByRole('button', { name: 'web-03', exact: true }).click(),
  ],
  'data-stale': ['scene=topology&still&screen=data&lost', (page) => page.waitForTimeout(400)],
  'data-off': ['scene=no-data&still&screen=data'],
  'data-lines': ['scene=topology&still&screen=data', ownLines],
  'data-influxdb': ['scene=topology&still&screen=data', influx],
  troubleshooting: ['scene=topology&still&screen=troubleshooting'],
  'troubleshooting-report': [
    'scene=topology&still&screen=troubleshooting',
    (page) => page.getByRole('button', { name: 'Write report' }).click(),
  ],
  inbox: ['scene=topics&still&screen=alerts', openDelivery('Slack, #ops')],
  'inbox-mail': ['scene=topics&still&screen=alerts', openDelivery('Mail to lead@example.com')],
  'inbox-pagerduty': ['scene=topics&still&screen=alerts', openDelivery('PagerDuty incident')],
  'inbox-json': ['scene=topics&still&screen=alerts', openDelivery('POST to /pager')],
  topics: ['scene=topics&still&screen=topics', editHandler],
  'topics-refused': ['scene=topics-refused&still&screen=topics', createHandler],
  'new-task': ['scene=topology&still&screen=tasks', makeRule],
  'new-rule': ['scene=topology&still&screen=tasks', (page) => page.getByRole('button', { name: 'New rule' }).click()],
  'new-task-template': [
    'scene=topology&still&screen=tasks',
    async (page) => {
      await page.getByRole('button', { name: 'New rule' }).click();
      await page.getByRole('region', { name: 'From a template' }).getByRole('button').first().click();
      await page.getByRole('textbox', { name: 'Task name' }).fill('cpu_idle_low');
      await page.waitForTimeout(500);
    },
  ],
  recordings: ['scene=topology&still&screen=tasks', compareVersions],
  'recordings-full': ['scene=recordings-full&still&screen=tasks', openRecordings()],
  'recordings-delete-old': [
    'scene=recordings-full&still&screen=tasks',
    openRecordings((page) => page.getByRole('button', { name: 'Delete old recordings' }).click()),
  ],
  'tasks-empty': ['scene=bare&still&screen=tasks'],
  'topics-empty': ['scene=bare&still&screen=topics'],
  'inbox-empty': ['scene=bare&still&screen=alerts', openTab(/^Inbox/)],
  'recordings-new': [
    'scene=topology&still&screen=tasks',
    openRecordings((page) => page.getByRole('button', { name: 'Record a query' }).click()),
  ],
  terminals: ['scene=topology&dock=terminals', typeInTerminals],
  'terminals-failed': ['scene=refused&dock=terminals', (page) => page.waitForTimeout(500)],
  logs: ['scene=topology&dock=logs', (page) => page.waitForTimeout(1500)],
  'timeline-past': ['scene=topology', lookBack],
  'logs-past': [
    'scene=topology',
    async (page) => {
      await lookBack(page);
      await page.getByRole('tab', { name: 'Logs' }).click();
    },
  ],
  commands: ['scene=topology&dock=commands', runSome],
  configuration: ['scene=topology&still&screen=configuration', writeWrongDelay],
  'configuration-stale': ['scene=topology&still&screen=configuration&lost', (page) => page.waitForTimeout(400)],
  'configuration-calm': ['scene=topology&still&screen=configuration'],
  'what-if': ['scene=topology&still&screen=configuration', openTab('What if', moveSliders)],
  differences: ['scene=topology&still&screen=differences'],
  scenarios: ['scene=topology&still&screen=scenarios'],
  'scenario-card': ['scene=topology', runScenario],
  'scenario-presenter': ['scene=topology&scenario&present', presentTo(3)],
  presenter: ['scene=topology&present', (page) => page.waitForTimeout(400)],
  'roll-out': ['scene=remote-well&still&screen=tasks', compareWithLab],
  'roll-out-blocked': ['scene=remote-open&still&screen=tasks', compareWithLab],
  'roll-out-apply': ['scene=rolling-out&still&screen=tasks', openRollout],
  'roll-out-back': ['scene=rolled-back&still&screen=tasks', openRollout],
  'roll-out-stuck': ['scene=rollout-stuck&still&screen=tasks', openRollout],
  'connection-many': ['scene=remote-many&still'],
  'tasks-define-refused': [
    'scene=define-refused&still&screen=tasks',
    async (page) => {
      await misspell(page);
      await page.getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByRole('alertdialog').waitFor();
    },
  ],
  'tasks-tests': [
    'scene=topology&still&screen=tasks',
    async (page) => {
      await chooseInMenu(page, 'Tests and folder', 'Run tests');
      await page.getByRole('dialog').waitFor();
    },
  ],
  'recordings-stream': [
    'scene=topology&still&screen=tasks',
    openRecordings((page) => page.getByRole('button', { name: 'Record the stream' }).click()),
  ],
  ...beforeReading('loading', 'reading'),
  ...beforeReading('error', 'unreadable'),
  ...beforeReading('slow', 'slow', (page) => page.waitForTimeout(2_500)),
  'roll-out-loading': ['scene=reading-remote&still&screen=tasks', compareWithLab],
  'roll-out-empty': ['scene=remote-well&still&screen=tasks', openRollout],
  settings: ['scene=topology&still&screen=settings'],
  palette: ['scene=topology&still', openPalette('cra')],
  keys: ['scene=topology&still', (page) => page.keyboard.press('?')],
  toast: ['scene=topology', crash],
  'error-note': ['scene=refused', crash],
};

/** Defines a screenshot of each screen while its data is loading, or after loading has failed. */
function beforeReading(state, scene, wait) {
  const at = (screen, act) => [
    `scene=${scene}&still&screen=${screen}`,
    async (page) => {
      await act?.(page);
      await wait?.(page);
    },
  ];
  return {
    [`tasks-${state}`]: at('tasks'),
    [`differences-${state}`]: at('differences'),
    [`topics-${state}`]: at('topics'),
    [`inbox-${state}`]: at('alerts', openTab(/^Inbox/)),
    [`configuration-${state}`]: at('configuration'),
    [`what-if-${state}`]: at('configuration', openTab('What if')),
    [`data-${state}`]: at('data', lookForInflux),
    [`troubleshooting-${state}`]: at('troubleshooting'),
  };
}

function startLab(ms) {
  return async (page) => {
    await page.getByRole('button', { name: 'Start lab' }).click();
    await page.evaluate((step) => window.demo.advanceBy(step), ms);
  };
}

async function openRule(page) {
  await page.getByRole('row', { name: /^cpu_high/ }).click();
  await page.waitForTimeout(1_500);
}

function chooseRuleAction(action) {
  return async (page) => {
    await openRule(page);
    await chooseInMenu(page, 'Actions for cpu_high', action);
    await page.waitForTimeout(400);
  };
}

async function openScript(page) {
  await page.getByRole('row', { name: /^cpu_high/ }).click();
  await page.getByRole('tab', { name: 'Script', exact: true }).click();
}

async function chooseInMenu(page, button, item) {
  await page.getByRole('button', { name: button }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

function tryScript(view, lines) {
  return async (page) => {
    await openScript(page);
    const region = page.getByRole('region', { name: 'What the rule sees' });
    if (lines !== undefined) {
      await chooseInMenu(page, /^Data: /, 'Pasted lines');
      await region.getByRole('textbox', { name: 'Pasted lines' }).fill(lines);
    }
    await region.getByRole('tab', { name: view }).click();
    await region.getByRole('status').waitFor();
    await page.waitForTimeout(600);
  };
}

async function misspell(page) {
  await openScript(page);
  const editor = page.getByRole('textbox', { name: 'TICKscript of cpu_high' });
  await editor.getByText('measurement', { exact: true }).dblclick();
  await page.keyboard.type('measurment');
  await page.waitForTimeout(900);
}

async function ownLines(page) {
  await addData(page, 'Write points');
  const line = (idle) => `cpu,host=web-07,cpu=cpu-total usage_idle=${idle},usage_user=${95 - idle}`;
  const lines = [64.2, 18.4, 6.1, 5.2, 4.9].map(line);
  lines.splice(3, 0, 'cpu,host=web-07 cpu=cpu-total,usage_idle=5.8');
  await page.getByRole('textbox', { name: 'Line protocol' }).fill(lines.join('\n'));
  await page.waitForTimeout(500);
}

async function addData(page, name) {
  await page.getByRole('button', { name: 'Add data' }).click();
  await page.getByRole('menuitem', { name }).click();
}

async function lookForInflux(page) {
  await addData(page, 'InfluxDB');
  await page.getByRole('button', { name: 'Look on this computer' }).click();
}

async function influx(page) {
  await lookForInflux(page);
  await page.getByText('duplicate').click();
}

function openDelivery(title) {
  return async (page) => {
    await page.getByRole('tab', { name: /^Inbox/ }).click();
    await page.getByRole('row', { name: title }).first().click();
  };
}

async function editHandler(page) {
  await page.getByRole('button', { name: 'slack-ops' }).first().click();
  await page.getByRole('textbox', { name: 'Only events that match' }).fill('level() > INFO\nAND "host" != \'web-02\'');
}

async function createHandler(page) {
  await page.getByRole('button', { name: 'New handler' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('phone-lead');
  await page.getByRole('combobox', { name: 'Type' }).selectOption('pushover');
  await page.getByRole('textbox', { name: 'Device' }).fill('phone');
  await page.getByRole('button', { name: 'Save handler' }).click();
  await page.getByRole('alert').waitFor();
}

async function makeRule(page) {
  await page.getByRole('button', { name: 'New rule' }).click();
  await page.getByRole('button', { name: /^cpu / }).click();
  await page.getByRole('spinbutton', { name: 'Critical at' }).fill('10');
  await page.getByRole('spinbutton', { name: 'Warning at' }).fill('20');
  await page.waitForTimeout(1_500);
}

async function compareVersions(page) {
  await openScript(page);
  const editor = page.getByRole('textbox', { name: 'TICKscript of cpu_high' });
  await editor.getByText('20.0', { exact: true }).dblclick();
  await page.keyboard.type('16');
  await openRecordings()(page);
  await page.getByRole('button', { name: 'Use this recording' }).click();
  await page.waitForTimeout(1_500);
}

async function typeInTerminals(page) {
  await page.waitForTimeout(600);
  for (const [member, line] of [
    ['kapacitor-2', 'kapacitor list topics'],
    ['kapacitor-3', 'echo $KAPACITOR_URL'],
    ['kapacitor-1', 'kapacitorctl member list'],
  ]) {
    const tab = page.getByRole('tab', { name: member });
    if (await tab.isVisible()) await tab.click();
    await page
      .getByRole('group', { name: `Terminal ${member}` })
      .locator('.xterm')
      .click();
    await page.keyboard.type(`${line}\n`);
  }
  await page.waitForTimeout(400);
}

/** Small windows start with the dock closed. */
async function openIfClosed(page, pane) {
  const button = page.getByRole('button', { name: new RegExp(`^(Open|Close) ${pane}$`) }).first();
  if ((await button.getAttribute('aria-label')) === `Open ${pane}`) await button.click();
}

async function lookBack(page) {
  await openIfClosed(page, 'dock');
  await crash(page);
  await page.waitForTimeout(3_500);
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('slider', { name: 'Moment' }).focus();
  await page.keyboard.press('Shift+ArrowLeft');
}

async function runSome(page) {
  await page.evaluate(() => {
    void window.demo.host.bridge.request('member.freeze', { name: 'kapacitor-3' });
    void window.demo.host.bridge.request('faults.heal', null);
  });
  await page.waitForTimeout(400);
}

async function runScenario(page) {
  await page.evaluate(() => void window.demo.host.bridge.request('scenario.start', { name: 'failover' }));
  await page.waitForTimeout(900);
}

function presentTo(step) {
  return async (page) => {
    for (let at = 0; at < step; at++) {
      await page.waitForTimeout(900);
      await page.getByRole('button', { name: 'Next step' }).click();
    }
    await page.waitForTimeout(900);
  };
}

async function writeWrongDelay(page) {
  await page.locator('.cm-line').filter({ hasText: 'delay-per-member' }).click();
  await page.keyboard.press('Home');
  await page.keyboard.press('Shift+End');
  await page.keyboard.insertText('delay-per-member = "2"');
  await page.getByRole('alert').waitFor();
}

function openRecordings(act) {
  return async (page) => {
    await page.evaluate(() => window.demo.session.setState({ task: 'cpu_high' }));
    await chooseInMenu(page, /^Data: /, 'Recordings');
    await page.waitForTimeout(800);
    await act?.(page);
  };
}

function openTab(name, act) {
  return async (page) => {
    await page.getByRole('tab', { name }).click();
    await page.waitForTimeout(400);
    await act?.(page);
  };
}

async function moveSliders(page) {
  await page.getByRole('slider', { name: 'redundancy' }).press('End');
  for (let step = 0; step < 2; step++) await page.getByRole('slider', { name: 'delay-per-member' }).press('ArrowRight');
}

function openRollout(page) {
  return page.getByRole('button', { name: 'Roll out', exact: true }).click();
}

async function compareWithLab(page) {
  await openRollout(page);
  await chooseInMenu(page, 'Choose a lab', 'triangle-mon');
}

function openPalette(text) {
  return async (page) => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(text);
  };
}

async function crash(page) {
  await page.getByRole('button', { name: 'Command palette' }).click();
  await page.getByRole('option', { name: 'Crash kapacitor-2' }).click();
  await page.waitForTimeout(700);
}

const root = fileURLToPath(new URL('../.cache/demo', import.meta.url));
const types = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.woff2': 'font/woff2',
  '.svg': 'image/svg+xml',
};
const policy =
  "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self'; img-src 'self' data:; font-src 'self' data:";
const server = createServer((request, response) => {
  const path = new URL(request.url ?? '/', 'http://localhost').pathname;
  try {
    const body = readFileSync(join(root, path));
    response.writeHead(200, {
      'content-type': types[extname(path)] ?? 'application/octet-stream',
      'content-security-policy': policy,
    });
    response.end(body);
  } catch {
    response.writeHead(404).end();
  }
});
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const base = `http://127.0.0.1:${server.address().port}/testing/demo.html`;

const wanted = options.only?.split(',') ?? Object.keys(shots);
mkdirSync(options.out, { recursive: true });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'],
});
let problems = 0;
for (const size of options.sizes.split(',')) {
  const [width, height] = size.split('x').map(Number);
  for (const theme of options.themes.split(',')) {
    const context = await browser.newContext({
      viewport: { width, height },
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    for (const name of wanted) {
      const [query, act] = shots[name] ?? [];
      if (query === undefined) throw new Error(`no shot ${name}`);
      const page = await context.newPage();
      page.on('console', (message) => {
        if (message.type() === 'error' || /violat|Refused/.test(message.text()))
          console.log(`${name} ${theme}: console: ${message.text().slice(0, 300)}`);
      });
      page.on('pageerror', (error) => console.log(`${name} ${theme}: page error: ${error.message.slice(0, 400)}`));
      await page.addInitScript(watchShifts);
      await page.goto(`${base}?${query}&theme=${theme}&text=${options.text}`);
      await page.waitForFunction(() => document.querySelector('main') !== null);
      await page.evaluate(() => document.fonts.ready);
      await page.waitForTimeout(250);
      try {
        await act?.(page);
      } catch (error) {
        console.log(`${name} ${theme}: ${String(error).slice(0, 500)}`);
        problems += 1;
      }
      await page.waitForTimeout(250);
      const suffix = `${size === '1440x900' ? '' : `-${size}`}${options.text === '100' ? '' : `-text-${options.text}`}`;
      await page.screenshot({ path: join(options.out, `${name}${suffix}-${theme}.png`) });
      problems += await tellShifts(page, `${name} ${size} ${theme}`);
      if (options.axe) problems += await checkAxe(page, `${name} ${size} ${theme}`);
      await page.close();
    }
    await context.close();
  }
}
await browser.close();
server.close();
console.log(problems === 0 ? 'no problem found' : `${problems} problems`);
process.exitCode = problems === 0 ? 0 : 1;

/**
 * Runs in the page and records layout shifts. Shifts right after user input are ignored, as in the browser's Cumulative
 * Layout Shift score.
 */
function watchShifts() {
  window.shifts = [];
  const observer = new PerformanceObserver((list) => {
    for (const { value, hadRecentInput, sources } of list.getEntries())
      if (!hadRecentInput)
        window.shifts.push({ value, moved: sources.map(({ node }) => node?.textContent?.slice(0, 40) ?? '') });
  });
  observer.observe({ type: 'layout-shift', buffered: true });
}

async function tellShifts(page, title) {
  const shifts = await page.evaluate(() => window.shifts);
  const sum = shifts.reduce((all, { value }) => all + value, 0);
  if (sum < 0.02) return 0;
  const [most] = shifts.toSorted((a, b) => b.value - a.value);
  console.log(`${title}: layout shift ${sum.toFixed(3)}, mostly of ${JSON.stringify(most.moved)}`);
  return 1;
}

async function checkAxe(page, title) {
  const { default: AxeBuilder } = await import('@axe-core/playwright');
  // While a dialog is open, the page behind it is hidden, so only the dialog is checked. Axe would hang on the iframe
  // that shows an email, because scripts can't run there.
  const builder = new AxeBuilder({ page }).exclude('iframe');
  const hasDialog = (await page.locator('[role=dialog]').count()) > 0;
  const { violations } = await (hasDialog ? builder.include('[role=dialog]') : builder).analyze();
  for (const violation of violations) {
    console.log(`${title}: axe ${violation.id} (${violation.impact}): ${violation.help}`);
    for (const node of violation.nodes.slice(0, 4))
      console.log(
        `    ${node.target.join(' ')}  ${node.html.slice(0, 140)} ${node.failureSummary?.split('\n')[1]?.trim().slice(0, 200) ?? ''}`,
      );
  }
  return violations.length;
}
