import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { ok } from '../../member/base/errors/result.ts';
import { up } from '../command/run-lab/up-command.ts';
import { ConnectionRegistry } from '../connections/connection-registry.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import { recordedOriginals } from '../connections/testing/recorded-originals.ts';
import { wireBridge } from '../contract/client/wire-bridge.ts';
import { windowLink } from '../contract/bridge.ts';
import { channelText } from '../contract/channels.ts';
import { encode } from '../contract/codec.ts';
import { aConnection } from '../contract/testing/states.ts';
import { shellWord } from '../contract/shell-word.ts';
import { rememberLab } from '../lab/storage/lab-files.ts';
import type { Programs } from '../system/programs.ts';
import { parseCommand } from '../testing/parse-command.ts';
import { ControlServer } from './control/control-server.ts';
import { PageHost } from './page-host.ts';

// The paths can be empty, because the lab is already running and these tests start no programs.
const programs: Programs = {
  kapacitord: '',
  kapacitor: '',
  kapacitorctl: '',
  jobs: '',
  lab: '',
  watchdog: '',
  renderer: '',
  resources: '',
  version: '0',
};
let home = '';
let dir = '';
let running: ControlServer;
beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'page-host-'));
  dir = join(home, 'triangle-mon');
  vi.stubEnv('KAPACITOR_LAB_HOME', home);
  const opened = await ControlServer.open(
    dir,
    { answer: async () => ({ ok: true, value: null }), follow: () => () => undefined, close: async () => undefined },
    { quit: () => undefined, link: () => null, scenario: async () => ok(undefined) },
  );
  if (!opened.ok) throw new Error(opened.error);
  running = opened.value;
  await rememberLab(home, dir);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await running.close();
  rmSync(home, { recursive: true, force: true });
});

test("a window opened on a running lab shows the lab's name and folder", async () => {
  const host = await PageHost.open({ kind: 'browser', programs, newLink: () => null, onTrouble: () => undefined });
  if (!host.ok) throw new Error(host.error);
  expect(host.value.following).toBe(
    `Following the lab triangle-mon in ${dir}, which process ${process.pid} is running.`,
  );
  await host.value.close();
});

test('up says what to do about a lab that is already running', async () => {
  const command = parseCommand(['up']);
  if (!command.ok || command.value.kind !== 'up') throw new Error('up was not understood');
  const said: string[] = [];
  const output = { event: () => undefined, text: () => undefined, trouble: (text: string) => said.push(text) };
  expect(await up(command.value, { programs, home, output, interrupted: new Promise(() => undefined) })).toBe(1);
  expect(said).toEqual([
    expect.stringMatching(
      /already running, .* You can use the other commands with it, .* stop it first: kapacitor-lab down --dir /,
    ),
  ]);
  expect(said[0]).toContain(`down --dir ${shellWord(dir)}`);
});

test('an open connection that reaches no member takes the settings that a command has saved since', async () => {
  const secrets = memorySecrets();
  const book = await ConnectionRegistry.open(join(home, 'connections.json'), secrets);
  const settings = aConnection({ name: 'prod', urls: ['http://127.0.0.1:1'] });
  await book.save(settings, {});
  const host = await PageHost.open({ kind: 'browser', programs, secrets, newLink: () => null, onTrouble: vi.fn() });

  const sent = [];
  const page = host.value.connect((text) => sent.push(text), vi.fn());
  const follow = (cluster, stream) =>
    page.receive(channelText(cluster, encode({ kind: 'subscribe', id: 1, stream, parameter: null })));
  follow('prod', 'state');
  follow(windowLink, 'clusters');
  await expect.poll(() => sent.some((text) => text.includes('"clusters"'))).toBe(true);
  expect(sent).not.toContain(channelText('prod', null));

  await book.save({ ...settings, skipVerify: true }, {}, 'prod');
  await expect.poll(() => sent, { timeout: 5_000 }).toContain(channelText('prod', null));

  page.close();
  await host.value.close();
});

test("an original's load outlasts a switch of Read-only and a rename, but not Forget", async () => {
  const recorded = await recordedOriginals();
  const secrets = memorySecrets();
  const host = await PageHost.open({ kind: 'browser', programs, secrets, newLink: () => null, onTrouble: vi.fn() });
  onTestFinished(async () => {
    await host.value.close();
    recorded.stop();
  });

  const bridgeTo = (cluster) => {
    const prefix = channelText(cluster, '');
    const wire = wireBridge((text) => page.receive(channelText(cluster, text)));
    const page = host.value.connect(
      (text) => text.length > prefix.length && wire.receive(text.slice(prefix.length)),
      vi.fn(),
    );
    wire.opened();
    return wire.bridge;
  };
  const window = bridgeTo(windowLink);
  const save = (part, before) => {
    const settings = aConnection({ urls: [recorded.servers[0].url], login: 'none', ...part });
    return window.request('connections.save', { settings, secrets: {}, before });
  };
  const firstSampleIn = async (name) => {
    const bridge = bridgeTo(name);
    const read = async () => (await bridge.request('connection.load', { member: '127.0.0.1' })).value?.samples[0];
    return vi.waitUntil(read, { timeout: 20_000 });
  };

  await save({ name: 'prod', isReadOnly: true }, null);
  const first = await firstSampleIn('prod');
  await save({ name: 'prod', isReadOnly: false }, 'prod');
  expect(await firstSampleIn('prod')).toEqual(first);
  await save({ name: 'eu' }, 'prod');
  expect(await firstSampleIn('eu')).toEqual(first);

  await window.request('connections.remove', { name: 'eu' });
  await save({ name: 'eu' }, null);
  expect((await firstSampleIn('eu')).time).not.toBe(first.time);
});
