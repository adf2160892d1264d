import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseConversation, printConversation, runConversation } from './scenario.ts';

const folder = join(import.meta.dirname, 'testdata');
/**
 * With SIM_REWRITE=1, the scenario files are overwritten with the current observations. Review the diff like any other
 * change.
 */
const isRewriting = process.env['SIM_REWRITE'] === '1';

describe('scripted scenarios in a simulated cluster', () => {
  test.each(readdirSync(folder).filter((name) => name.endsWith('.txt')))('%s', async (name) => {
    const path = join(folder, name);
    const text = readFileSync(path, 'utf8');
    const played = printConversation(await runConversation(parseConversation(text)));
    if (isRewriting) writeFileSync(path, played);
    expect(isRewriting ? played : text).toBe(played);
  });
});
