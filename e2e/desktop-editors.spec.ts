/** Types into every editor with real keys, slowly enough for each invalid state to show its message. */
import { expect, type Locator } from '@playwright/test';
import { present } from '../member/base/errors/assert.ts';
import { test } from './fixtures/desktop-test.ts';
import type { ElectronApp } from './fixtures/electron-app.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

/** The editor's lines, without the notes at their ends. */
const linesOf = (editor: Locator): Promise<readonly string[]> =>
  editor.locator('.cm-line').evaluateAll((lines) =>
    lines.map((line) =>
      Array.from(line.childNodes)
        .filter((part) => !(part instanceof Element && part.matches('.cm-line-note')))
        .map(({ textContent }) => textContent)
        .join(''),
    ),
  );

/**
 * Fills the editor with three lines, deletes the end of the second, and types it again. `problem` must show what is wrong
 * in between.
 */
async function retype(
  app: ElectronApp,
  editor: Locator,
  lines: readonly string[],
  end: string,
  problem: Locator | null,
) {
  const x = (...words: readonly string[]): string => present(app.screen, 'a screen').xdotool(...words);
  const withEnd = (length: number) => lines.map((line, at) => (at === 1 ? line + end.slice(0, length) : line));
  await editor.click();
  await app.page.keyboard.press('Control+a');
  await app.page.keyboard.insertText(withEnd(end.length).join('\n'));
  x('key', 'ctrl+Home', 'Down', 'End', ...Array.from(end, () => 'BackSpace'));
  await expect.poll(() => linesOf(editor)).toEqual(withEnd(0));
  if (problem !== null) await expect(problem.first()).toBeVisible();
  for (let length = 1; length <= end.length; length++) {
    x('type', end.charAt(length - 1));
    await expect.poll(() => linesOf(editor)).toEqual(withEnd(length));
  }
}

test('no editor loses a line break while a line is wrong', async ({ start, home }) => {
  test.slow();
  const app = await start();
  const { page } = app;
  await new FirstStart(page).startLab();
  const lab = new LabWindow(page, home);
  const editor = (name: RegExp): Locator => page.getByRole('textbox', { name });
  const message = page.locator('.cm-content').locator('.cm-problem, .cm-warning, [role=alert]');

  await lab.goTo('Configuration');
  await retype(app, editor(/^kapacitor.conf/), ['[alert]', 'redundancy = ', 'handler-concurrency = 4'], '3', message);
  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await retype(app, editor(/^TICKscript/), ['var a12 = 1', 'var b = a', 'stream|from()'], '12', message);
  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler' }).first().click();
  await page.getByRole('button', { name: 'YAML' }).click();
  await retype(
    app,
    editor(/^YAML of/),
    ['id: a', 'kind', 'topic: cpu-alerts'],
    ':',
    page.getByRole('alert').filter({ hasText: /^Line/ }),
  );
  await lab.data.add('Write points');
  await retype(app, editor(/^Line protocol/), ['cpu v=1', 'cpu v=', 'cpu v=3'], '25', message);
  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  await lab.tasks.openRecordings();
  await page.getByRole('button', { name: 'Record a query' }).click();
  await retype(
    app,
    page.getByRole('dialog', { name: 'Record data' }).locator('.cm-content'),
    ['SELECT v', 'FROM ', 'WHERE v > 1'],
    '7',
    null,
  );
});
