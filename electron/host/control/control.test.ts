import { mkdtempSync, readdirSync, rmSync, statSync, readFileSync, writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { err, ok } from '../../../member/base/errors/result.ts';
import { until } from '../../../member/io/testing/until.ts';
import { attach, connectControl } from './control-client.ts';
import { type ControlActions, ControlServer } from './control-server.ts';
import type { ControlFile } from './control-file.ts';
import type { Host } from '../host.ts';

const host: Host = {
  answer: async (name, input) => ({ ok: true, value: { name, input } }),
  follow: (_stream, _parameter, listener) => {
    listener({ kind: 'snapshot', seq: 1, state: 'x' });
    return () => undefined;
  },
  close: async () => undefined,
};
let dir = '';
let server: ControlServer;
let quits = 0;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'control-test-'));
  quits = 0;
  const opened = await ControlServer.open(dir, host, {
    quit: () => {
      quits++;
      void server.close();
    },
    link: () => 'http://link',
    scenario: async ({ name }) => (name === 'good' ? ok(undefined) : err('step 2 failed')),
  });
  if (!opened.ok) throw new Error(opened.error);
  server = opened.value;
});
afterEach(async () => {
  await server.close();
  rmSync(dir, { recursive: true, force: true });
});

const actions: ControlActions = { quit: () => undefined, link: () => null, scenario: async () => ok(undefined) };
const file = (): ControlFile => JSON.parse(readFileSync(join(dir, 'control.json'), 'utf8')) as ControlFile;

describe('control socket', () => {
  test('accepts only its own user, and only with the token', async () => {
    expect([statSync(join(dir, 'control.json')).mode & 0o777, statSync(file().address).mode & 0o777]).toEqual([
      0o600, 0o600,
    ]);
    const socket = createConnection(file().address);
    let heard = '';
    socket.on('data', (data) => (heard += data.toString()));
    socket.write(`guess\n{"kind":"request","id":1,"name":"lab.stop","input":null}\n`);
    await new Promise((resolve) => socket.on('close', resolve));
    expect(heard).toBe('');
  });

  test('carries both contract calls and command-line-only calls', async () => {
    const client = await connectControl(dir);
    expect(await client?.bridge.request('member.crash', { name: 'a' })).toEqual({
      ok: true,
      value: { name: 'member.crash', input: { name: 'a' } },
    });
    expect(await client?.control('link', null)).toEqual({ ok: true, value: 'http://link' });
    expect(await client?.control('scenario', { name: 'good' })).toEqual({ ok: true, value: null });
    expect(await client?.control('scenario', { name: 'bad' })).toMatchObject({
      ok: false,
      error: { message: 'step 2 failed' },
    });
    expect(await client?.control('quit', null)).toEqual({ ok: true, value: null });
    await client?.closed;
    expect(quits).toBe(1);
    expect(await connectControl(dir)).toBeNull();
  });

  test('lets another window follow the lab, and tells it when the lab ends', async () => {
    const heard: string[] = [];
    let isHungUp = false;
    const connection = await attach(
      dir,
      (text) => heard.push(text),
      () => (isHungUp = true),
    );
    expect(connection?.receive('{"kind":"subscribe","id":1,"stream":"state","parameter":null}')).toBe(true);
    await until(() => heard.length === 1);
    await server.close();
    await until(() => isHungUp);
  });

  test('does not blame a window for a message that crosses the end of the lab', async () => {
    const hangUp = vi.fn();
    const connection = await attach(dir, () => undefined, hangUp);
    await server.close();
    await until(() => hangUp.mock.calls.length > 0);

    expect(connection.receive('{"kind":"visible","visible":true}')).toBe(true);
    expect(connection.receive('two\nlines')).toBe(false);
  });

  test('a file left by a killed supervisor means that nobody supervises the lab', async () => {
    await server.close();
    writeFileSync(join(dir, 'control.json'), JSON.stringify({ pid: 1, address: join(dir, 'gone.sock'), token: 'x' }));
    expect(await connectControl(dir)).toBeNull();
    writeFileSync(join(dir, 'control.json'), '{');
    expect(await connectControl(dir)).toBeNull();
  });

  test('when several supervisors start at once, exactly one gets the folder, even after an earlier one was killed', async () => {
    await server.close();
    for (const left of [null, { pid: 1, address: join(dir, 'gone.sock'), token: 'x' }]) {
      if (left !== null) writeFileSync(join(dir, 'control.json'), JSON.stringify(left));
      const opened = await Promise.all(Array.from({ length: 8 }, () => ControlServer.open(dir, host, actions)));
      const [winner, ...more] = opened.flatMap((one) => (one.ok ? [one.value] : []));
      expect(more).toEqual([]);
      expect(opened.flatMap((one) => (one.ok ? [] : [one.error]))).toEqual(
        Array(7).fill(`the lab in ${dir} is already running, supervised by process ${process.pid}`),
      );
      const client = await connectControl(dir);
      expect(client?.pid).toBe(process.pid);
      client?.close();
      await winner?.close();
      expect(readdirSync(dir)).toEqual([]);
    }
  });
});
