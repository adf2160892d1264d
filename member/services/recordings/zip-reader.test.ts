import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { readZip } from './zip-reader.ts';

const folder = mkdtempSync(join(tmpdir(), 'zip-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** An archive whose entries are stored without compression, as some tools write them. */
function storedZip(contents: readonly string[]): Buffer {
  const entries: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const text of contents) {
    const header = Buffer.alloc(30);
    header.writeUInt32LE(0x0403_4b50, 0);
    const listed = Buffer.alloc(46);
    listed.writeUInt32LE(0x0201_4b50, 0);
    listed.writeUInt32LE(text.length, 20);
    listed.writeUInt32LE(offset, 42);
    entries.push(header, Buffer.from(text));
    directory.push(listed);
    offset += header.length + text.length;
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x0605_4b50, 0);
  end.writeUInt16LE(contents.length, 10);
  end.writeUInt32LE(46 * contents.length, 12);
  end.writeUInt32LE(offset, 16);
  return Buffer.concat([...entries, ...directory, end]);
}

test('reads entries without compression, also empty ones', async () => {
  const path = join(folder, 'stored.zip');
  writeFileSync(path, storedZip(['first', '', 'last']));
  const read = await Promise.all((await readZip(path)).map((entry) => buffer(entry)));
  expect(read.map(String)).toEqual(['first', '', 'last']);
});
