import { expect, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import type { InfluxPort, InfluxWrite } from '../../pipeline/environment.ts';
import { createLog } from '../log/log.ts';
import { sandboxedInflux, sandboxedScaling, sandboxedSideload } from './sandboxed-ports.ts';

const write: InfluxWrite = {
  cluster: 'prod',
  database: 'billing',
  retentionPolicy: '',
  consistency: '',
  precision: 'n',
  lines: 'a b=1\n',
  points: 1,
};

function setting(isSandboxed: boolean) {
  const reached: string[] = [];
  const port: InfluxPort = {
    check: () => err('unknown InfluxDB cluster'),
    select: () => () => undefined,
    write(request, done) {
      reached.push(request.database);
      done(null);
    },
    execute(_cluster, statement, done) {
      reached.push(statement);
      done(null);
    },
  };
  return {
    reached,
    port,
    sandbox: {
      isSandboxed: () => isSandboxed,
      logger: createLog({
        sink: { write: () => undefined, close: () => Promise.resolve() },
        level: 'info',
        now: () => 0,
      }),
    },
  };
}

test('copied tasks start without their InfluxDB, and what they write stays in the lab', async () => {
  const { reached, port, sandbox } = setting(true);
  const sandboxed = sandboxedInflux(port, sandbox);
  expect(sandboxed.check('prod').ok).toBe(true);
  expect(await new Promise((resolve) => sandboxed.write(write, resolve))).toBeNull();
  expect(await new Promise((resolve) => sandboxed.execute('prod', 'CREATE DATABASE billing', resolve))).toBeNull();
  expect(reached).toEqual([]);
});

test('other members write as before', async () => {
  const { reached, port, sandbox } = setting(false);
  const sandboxed = sandboxedInflux(port, sandbox);
  expect(sandboxed.check('prod').ok).toBe(false);
  await new Promise((resolve) => sandboxed.write(write, resolve));
  expect(reached).toEqual(['billing']);
});

test('a copied task scales nothing, but reads back the replica counts it has set', async () => {
  const { sandbox } = setting(true);
  const found = sandboxedScaling({ cluster: () => err('no client') }, sandbox).cluster('kubernetes', '');
  if (!found.ok) throw new Error(found.error);
  const web = { namespace: 'shop', kind: 'deployments', name: 'web' };
  await new Promise((resolve) => found.value.setReplicas(web, 7, resolve));
  expect(await new Promise((resolve) => found.value.replicas(web, resolve))).toEqual(ok(7));
});

test('a copied task reads local folders, but no network shares or web addresses', () => {
  const port = sandboxedSideload({ open: () => err('opened') }, setting(true).sandbox);
  expect(port.open('file:///etc/kapacitor')).toEqual(err('opened'));
  for (const url of ['file:////host/share', 'file:///%5Chost/share'])
    expect(port.open(url)).toEqual(err(expect.stringContaining('network share')));
  expect(port.open('https://host/limits')).toEqual(err(expect.stringContaining('may not fetch')));
});
