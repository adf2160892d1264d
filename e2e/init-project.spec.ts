/** What the project that `init` writes tells people, once it has grown. */
import fs from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from './fixtures/deployment.ts';

const pager = { ALERT_URL: 'http://127.0.0.1:9/hook' };

test('the page for silent hosts without a rack says that they have none', async ({ deployment }) => {
  await deployment.run(['init', deployment.project]);
  const noRack = `queries: run
series: |
  every 1m
  system,host=web-01 load1: 1 for 5m, gap for 20m
  system,host=web-02,rack=r1 load1: 1 for 10m, gap for 15m
  system,host=db-01,rack=r2 load1: 1
handlers:
  infra/on_call:
    - { time: 2026-01-01T00:12:00Z, level: CRITICAL, request: 'The group of hosts without a rack is CRITICAL: 1 alert' }
    - { time: 2026-01-01T00:17:00Z, level: CRITICAL, request: 'rack=r1 is CRITICAL: 1 alert' }
`;
  fs.writeFileSync(join(deployment.project, 'tests/no_rack.test.yml'), noRack);

  const { code, text } = await deployment.run(['test', deployment.project]);
  expect(text).toContain('passed  tests/no_rack, 2 messages');
  expect(code).toBe(0);
});

test('status names the rules that only warn, and does not call their topic dead', async ({ deployment }) => {
  const { project, run } = deployment;
  const [{ api }] = await deployment.members(1, false);
  const url = new URL(api).origin;
  await run(['init', project]);
  expect(await run(['rules', 'add', 'cpu_busy', 'swap_full', '--project', project])).toMatchObject({ code: 0 });
  expect(await run(['apply', project, '--env', 'staging', '--to', url, '--yes', '--pause', '0s'], pager)).toMatchObject(
    { code: 0 },
  );

  const { text } = await run(['status', url]);
  expect(text).toMatch(/no handler of the topic infra matches the levels of cpu_busy, swap_full/i);
  expect(text).not.toContain('to no receiver');
});
