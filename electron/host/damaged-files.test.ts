import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labFiles } from '../lab/storage/lab-files.ts';
import { draftCalls } from './calls/draft-calls.ts';
import { findDamagedPlans, keepDamagedFiles } from './damaged-files.ts';

function newHome() {
  const home = mkdtempSync(join(tmpdir(), 'damaged-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

test('keeps one copy of a damaged file that the app would overwrite, and names both', async () => {
  const home = newHome();
  writeFileSync(join(home, 'secrets.json'), '{"secrets": {"prod": "cut sh');
  writeFileSync(join(home, 'settings.json'), '{}');

  await keepDamagedFiles(home);
  const sentences = await keepDamagedFiles(home);
  const copies = readdirSync(home).filter((name) => name.includes('.damaged-'));
  expect(copies.map((name) => readFileSync(join(home, name), 'utf8'))).toEqual(['{"secrets": {"prod": "cut sh']);
  expect(sentences).toEqual([expect.stringContaining(`It is kept as ${join(home, copies[0])}`)]);
});

test("names a lab's damaged plan, and no other folder", async () => {
  const home = newHome();
  for (const name of ['lab', 'other']) mkdirSync(join(home, name));
  const plan = labFiles.plan(join(home, 'lab'));
  writeFileSync(plan, '{');
  expect(await findDamagedPlans(home)).toEqual([expect.stringContaining(plan)]);
});

test.each(['{', '[{"script": "mine"}]', '{"version": 1, "drafts": ["mine"]}'])(
  'names the drafts %s, and never overwrites them',
  async (text) => {
    const home = newHome();
    const file = join(home, 'drafts.json');
    writeFileSync(file, text);

    expect(await keepDamagedFiles(home)).toEqual([expect.stringContaining(file)]);
    await expect(draftCalls(file)['drafts.write']({ key: 'cpu', draft: 'new' })).rejects.toThrow(file);
    expect(readFileSync(file, 'utf8')).toBe(text);
  },
);
