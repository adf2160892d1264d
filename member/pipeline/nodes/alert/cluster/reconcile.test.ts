import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { replay } from './testing/conversation.ts';

const folder = fileURLToPath(new URL('testdata', import.meta.url));
const names = readdirSync(folder).filter((name) => name !== 'README.txt');

test.for(names)('the node says what it says in %s', async (name) => {
  const file = join(folder, name);
  await expect(replay(readFileSync(file, 'utf8'))).toMatchFileSnapshot(file);
});
