import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../io/testing/free-ports.ts';
import { labHints } from './lab-hint.ts';

test("names a running lab's first member that answers, and no lab that was killed", async () => {
  const home = mkdtempSync(join(tmpdir(), 'lab-hint-'));
  const server = createServer((_request, response) => response.writeHead(204).end()).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close();
    rmSync(home, { recursive: true });
  });
  await once(server, 'listening');
  const [up, down] = [server.address().port, ...(await freePorts(1))].map((port) => `http://127.0.0.1:${port}`);
  for (const [name, urls] of Object.entries({ demo: [down, up], killed: [down] })) {
    mkdirSync(join(home, name));
    writeFileSync(join(home, name, 'member-urls'), urls.join('\n'));
  }
  expect(await labHints('kapacitor', { KAPACITOR_LAB_HOME: home })).toEqual([
    `The lab demo is running. To reach it, use: kapacitor -url ${up}`,
  ]);
  expect(await labHints('kapacitor', { KAPACITOR_LAB_HOME: join(home, 'none') })).toEqual([]);
});
