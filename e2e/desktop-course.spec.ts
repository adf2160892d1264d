/** Presents the lessons that run commands and measure, in the desktop app on a screen of 1280 × 720 pixels. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { parse } from 'yaml';
import { test } from './fixtures/desktop-test.ts';
import { answerFileDialogs } from './fixtures/electron-app.ts';
import { root } from './fixtures/lab-process.ts';
import { runningMembers } from './fixtures/running-lab.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

for (const name of ['build', 'remove', 'tune-delay', 'tune-gossip']) {
  test(`the lesson ${name} fits a projector, and its handout has no notes`, async ({ start, home }) => {
    test.setTimeout(480_000);
    const lesson = parse(readFileSync(join(root, 'resources/scenarios', `${name}.yml`), 'utf8'));
    const app = await start();
    const { page } = app;
    await new FirstStart(page).start.click();
    const { player, story } = new LabWindow(page, home);
    await expect(story).toContainText('All three members agree on membership.', { timeout: 120_000 });
    await player.run(lesson.title, 'Present');

    for (const [index, { title }] of lesson.steps.entries()) {
      if (index > 0) await page.keyboard.press('Space');
      await player.expectFulfilled(title, 120_000);
      const text = player.card.getByRole('heading', { level: 1 }).locator('..');
      expect(await text.evaluate((box) => box.scrollHeight - box.clientHeight), `${title} overflows`).toBeLessThan(2);
    }

    const file = join(home, 'handout.html');
    await answerFileDialogs(app, file);
    await page.getByRole('button', { name: 'Save handout' }).click();
    await expect.poll(() => existsSync(file)).toBe(true);
    const html = readFileSync(file, 'utf8');
    expect(html.match(/<svg /g)).toHaveLength(lesson.steps.length);
    for (const { notes } of lesson.steps) expect(html).not.toContain(notes.slice(0, 24));

    await player.next.click();
    // This lesson ends with its slow link.
    if (name === 'tune-delay') await page.getByRole('button', { name: 'Heal all and leave' }).click();
    await expect(story).toContainText('All three members agree on membership.', { timeout: 120_000 });
    expect(await runningMembers(home)).toHaveLength(3);
  });
}
