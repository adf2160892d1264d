/** A trainer writes a lesson, which the lab keeps, and hands it to a student together with the lab. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labFolder } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

const lesson = `title: Hands on
description: The student crashes the first owner.
about: 20s
topic: cpu-alerts
needs: { members: 3 }
steps:
  - title: Split
    text: We cut {third} off.
    do:
      - split: ['{first}', '{second}']
      - { wait: { is: apart, members: ['{first}', '{third}'] }, limit: 60s, says: the split }
      - heal: links
      - { wait: { is: members-agree }, limit: 60s, says: all members }
  - title: Crash kapacitor-1
    text: Do it yourself.
    do:
      - { wait: { is: process, member: kapacitor-1, state: crashed }, limit: 5m, says: your crash }
`;

test('an own lesson is kept in the lab’s folder, travels in a profile, and lets the student crash a member', async ({
  fresh,
}) => {
  const trainer = await fresh();
  await new FirstStart(trainer.page).startLab();
  const lab = new LabWindow(trainer.page, trainer.home);
  await lab.goTo('Scenarios');
  await trainer.page
    .getByLabel('Scenario file to open')
    .setInputFiles({ name: 'hands on.yml', mimeType: 'text/yaml', buffer: Buffer.from(lesson) });
  await expect(trainer.page.getByRole('heading', { name: 'Hands on' })).toBeVisible();
  const file = join(trainer.home, 'class.kaplab');
  await trainer.save(file, () => trainer.page.getByRole('button', { name: 'Save with this lab' }).click());
  const copy = join(labFolder(trainer.home), 'scenarios', 'hands on.yml');
  expect(readFileSync(copy, 'utf8')).toBe(lesson);
  await trainer.page.getByRole('button', { name: 'Remove Hands on' }).click();
  await expect(trainer.page.getByRole('heading', { name: 'Hands on' })).toBeHidden();
  expect(existsSync(copy)).toBe(false);
  await lab.stopLab();

  const { page, home } = await fresh();
  await page.getByLabel('File to open').setInputFiles(file);
  await expect(page.getByRole('tab', { name: /^class, lab/ })).toHaveAttribute('aria-selected', 'true');
  await new FirstStart(page).startLab();
  const { player, topology } = new LabWindow(page, home);
  await page.getByRole('link', { name: 'Scenarios' }).click();
  await page.getByRole('button', { name: 'Run Hands on' }).click();
  await player.expectFulfilled('Split', 120_000);
  await player.next.click();
  await expect(player.card).toContainText('Waiting for your crash');
  await topology.flip('kapacitor-1', 'Crash');
  await player.expectFulfilled('Crash kapacitor-1', 30_000);
  await expect(player.card).not.toContainText('You changed the lab');
});

test('New copies a lesson, whose file is saved only if it is valid, and whose removal can be undone', async ({
  lab,
}) => {
  const { page } = lab;
  const saved = () => readFileSync(join(labFolder(lab.home), 'scenarios', 'my-failover.yml'), 'utf8');
  const editor = page.getByRole('textbox', { name: 'Text of my-failover.yml' });
  const save = async (text: string): Promise<void> => {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
    await page.getByRole('button', { name: 'Save scenario' }).click();
  };
  await lab.goTo('Scenarios');
  await page.getByRole('button', { name: 'New', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Copy of Failover' }).click();
  await expect(editor).toContainText('title: "Failover (copy)"');
  await save(lesson.replace('heal: links', 'heal: everything'));
  await expect(page.getByRole('alert')).toContainText('Not saved. scenario my-failover, line 12');
  expect(saved()).toContain('Failover (copy)');
  await save(lesson);
  await expect.poll(saved).toBe(lesson);
  await page.getByRole('button', { name: 'Back to Scenarios' }).click();
  await page.getByRole('button', { name: 'Remove Hands on' }).click();
  await lab.note('Removed Hands on').getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: 'Edit Hands on' }).click();
  await expect(editor).toContainText('title: Hands on');
});
