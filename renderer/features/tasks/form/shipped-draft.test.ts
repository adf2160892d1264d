import { expect, test } from 'vitest';
import { ruleId } from '../../../../electron/contract/shipped-rules.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { filledScript, shippedRows } from './shipped-draft.ts';

test.each(ruleId.options)('%s shows each of its vars, and stays as it is until one is changed', (rule) => {
  const script = shippedScript(rule);
  const rows = shippedRows(script, {});
  expect(rows.map(({ name }) => name)).toEqual(script.match(/(?<=^var )(?!alerts)\w+/gm));
  expect(rows.filter(({ error, isMissing }) => error !== null || isMissing)).toEqual([]);
  expect(filledScript(script, rows, { db: 'telegraf', rp: 'autogen' })).toBe(script);
});

test('writes the typed values and the database into the script', () => {
  const shipped = shippedScript('disk_full');
  const rows = shippedRows(shipped, { warn: '70', hold: '90s', ignored: 'a/b$&', topic: 'disks' });
  const script = filledScript(shipped, rows, { db: 'my "db"', rp: 'week' });
  for (const line of [
    'dbrp "my \\"db\\""."week"',
    'var warn = 70.0',
    'var hold = 90s',
    'var ignored = /a\\/b$&/',
    "var topic = 'disks'",
  ])
    expect(script).toContain(`\n${line}\n`);
  expect(definePipeline(script, {}).ok).toBe(true);
});

test('keeps a value that is not valid out of the script', () => {
  const shipped = shippedScript('disk_full');
  const rows = shippedRows(shipped, { hold: 'soon', topic: "a'b" });
  expect(rows.filter(({ error }) => error !== null).map(({ name }) => name)).toEqual(['hold', 'topic']);
  expect(filledScript(shipped, rows, undefined)).toBe(shipped);
});
