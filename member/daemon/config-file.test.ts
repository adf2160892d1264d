import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { savedForms } from '../io/testing/saved-forms.ts';
import { readConfig } from './config-file.ts';

function read(content: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'kapacitor.conf'), content);
  const loaded = readConfig({ flags: new Map([['config', join(folder, 'kapacitor.conf')]]), environment: {} });
  return loaded.ok ? [loaded.value.config.smtp.username, loaded.value.warnings.length] : loaded.error;
}

const file = '# ours\ndata_dir = "/d"\n[smtp]\nusername = "Büro"\n';

test.each(savedForms(file))('reads a file saved with %s', (name, bytes) => {
  expect(read(bytes)).toEqual(['Büro', name === 'Windows-1252' ? 1 : 0]);
});

test.each([
  [String.raw`data_dir = "C:\Users\ann"`, /line 1.*put a Windows path in single quotes/],
  ['[smtp]\n\u00A0port = 1', /line 2: there is a no-break space/],
  [`a = ${'['.repeat(100_000)}`, /limit of 200 levels/],
])('names the cause when it refuses a file (%#)', (text, cause) => {
  expect(read(text)).toMatch(cause);
});
