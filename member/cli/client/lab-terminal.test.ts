import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { labAddress } from './lab-terminal.ts';
import { memberUrl } from './program.ts';

const dir = mkdtempSync(join(tmpdir(), 'kl-names-'));
const lab = { KAPACITOR_LAB_DIR: dir, KAPACITOR_URL: 'http://lab:secret@127.0.0.1:3' };
writeFileSync(
  join(dir, 'plan.json'),
  JSON.stringify({ members: [{ name: 'kapacitor-2', gossip: 1, rpc: 2, api: 3 }] }),
);
afterAll(() => rmSync(dir, { recursive: true }));

test("the guide's names mean the lab's members", () => {
  expect(labAddress('kapacitor-2:9091', lab, 'localhost:3')).toBe('127.0.0.1:2');
  expect(memberUrl('http://kapacitor-2:9092', lab)).toBe('http://lab:secret@127.0.0.1:3/');
});

test('they stay outside a lab, and on their way to another cluster', () => {
  expect(labAddress('kapacitor-2:9091', {})).toBe('kapacitor-2:9091');
  expect(labAddress('kapacitor-2:9091', lab, 'prod.example.com:9092')).toBe('kapacitor-2:9091');
});

test.for([
  ['kapacitor-3:9091', 'this lab has no kapacitor-3'],
  ['kapacitor-2', 'on port 9091'],
])('%s is refused, and not looked up', ([address, message]) => {
  expect(() => labAddress(address, lab)).toThrow(message);
});
