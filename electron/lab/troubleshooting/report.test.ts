import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { secretRemover, readSecrets } from './report.ts';

test('finds secrets in configurations and in JSON, and removes them however they are written', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'report-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [toml, json] = [join(dir, 'kapacitor.conf'), join(dir, 'control.json')];
  writeFileSync(toml, '[smtp]\npassword = "a \\"b\\" c/d"\n[[influxdb]]\nurls = ["http://joe:p%40ss1@h:8086"]\n');
  writeFileSync(json, JSON.stringify({ pid: 1, token: 'xyz-0123' }));
  const remove = secretRemover(await readSecrets([toml, json, join(dir, 'missing')]));
  expect(remove('login a "b" c/d failed; http://x/?q=p%40ss1 or p@ss1; xyz-0123')).toBe(
    'login removed failed; http://x/?q=removed or removed; removed',
  );
});

test.each([
  ['POST https://hooks.slack.com/services/T02/B02/xPnQJ4s9TzRkWc2LmV7bYh3D failed', /xPnQJ/],
  [`curl -d '{"options":{"token":"abc12345"}}' http://h/`, /abc12345/],
  ['curl.exe -d "{""token"":""abc12345""}" http://h/', /abc12345/],
  ['Authorization: Bearer abcdefgh12345', /abcdefgh/],
])('removes anything that looks like a secret, even an unknown one: %s', (text, secret) => {
  expect(secretRemover([])(text)).not.toMatch(secret);
});

test('leaves other text alone', () => {
  const text = 'lvl=error msg="listen tcp 127.0.0.1:19098: bind: address already in use" service=http';
  expect(secretRemover([])(text)).toBe(text);
});
