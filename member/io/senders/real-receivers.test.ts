/**
 * Tests the handlers' network clients against real servers. Debian has no Kafka broker, so the Kafka tests use
 * librdkafka's mock broker. Each test is skipped if its Debian package is not installed.
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { KafkaRequest, MailRequest, MqttRequest, TrapRequest } from '../../handlers/ports.ts';
import { freePorts } from '../testing/free-ports.ts';
import { selfSigned } from '../testing/self-signed.ts';
import { until } from '../testing/until.ts';
import { createHandlerPorts } from './handler-ports.ts';
import { createHttpSender } from './http-sender.ts';

const limitMs = 20_000;
const python = '/usr/bin/python3';
const hasSmtpServer = existsSync(python) && spawnSync(python, ['-c', 'import aiosmtpd']).status === 0;
/** Debian installs servers in this folder, which is not on every user's PATH. */
const [mosquitto, snmptrapd] = ['/usr/sbin/mosquitto', '/usr/sbin/snmptrapd'];
const kcat = '/usr/bin/kcat';

const sender = createHttpSender();
const ports = createHandlerPorts(sender);
afterEach(() => ports.close());

/** Runs a program until the test ends. Returns a function that returns its output so far. */
function running(program: string, args: readonly string[]): () => string {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (piece: Buffer) => (output += piece.toString()));
  const exited = new Promise((resolve) => child.once('exit', resolve));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  return () => output;
}

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'receiver-'));
  onTestFinished(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

function isOpen(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(true)).on('error', () => resolve(false));
    socket.on('connect', () => socket.destroy());
  });
}

describe.skipIf(!hasSmtpServer)('an SMTP server (needs python3-aiosmtpd)', () => {
  const mail = (port: number, password = 'right'): MailRequest => ({
    port: 'mail',
    server: { host: '127.0.0.1', port, username: 'me', password, isInsecure: false, idleMs: 10_000 },
    message: { from: 'kap@example.org', to: ['a@example.org', 'b@example.org'], subject: 'größe', html: '<b>x</b>' },
  });

  async function server(): Promise<{ port: number; mails: () => readonly Record<string, unknown>[] }> {
    const [port = 0] = await freePorts(1);
    const script = fileURLToPath(new URL('testing/smtp-server.py', import.meta.url));
    const output = running(python, [script, String(port), 'me', 'right']);
    const lines = (): readonly string[] => output().match(/^\{.*\}$/gm) ?? [];
    await until(() => lines().length === 1);
    const mails = () => lines().map((line) => JSON.parse(line) as Record<string, unknown>);
    return { port, mails: () => mails().slice(1) };
  }

  test('accepts several mails on one connection', async () => {
    const { port, mails } = await server();
    const recipients = { accepted: ['a@example.org', 'b@example.org'], refused: [] };
    const value = { refusal: null, isTemporary: false, recipients };
    for (let i = 0; i < 2; i++) expect(await ports.mail(mail(port), limitMs)).toEqual({ ok: true, value });
    const [first, second] = await until(mails, ({ length }) => length === 2);
    expect(first).toMatchObject({ from: 'kap@example.org', to: ['a@example.org', 'b@example.org'] });
    expect(first?.['content']).toContain('<b>x</b>');
    expect(second?.['peer']).toBe(first?.['peer']);
  });

  test('refuses a wrong password, which is not a connection failure', async () => {
    const { port } = await server();
    const refused = await ports.mail(mail(port, 'wrong'), limitMs);
    expect(refused).toMatchObject({ ok: true, value: { refusal: expect.stringContaining('535') } });
  });
});

describe.skipIf(!existsSync(mosquitto))('an MQTT broker (needs mosquitto)', () => {
  const message = (port: number, payload: string, password = 'right'): MqttRequest => ({
    port: 'mqtt',
    server: {
      url: `tcp://127.0.0.1:${port}`,
      clientId: 'kap',
      ownClientId: 'kap-1',
      username: 'me',
      password,
      tls: { ca: '', cert: '', key: '', isInsecure: false },
    },
    message: { topic: 'alerts/cpu', payload, qos: 1, isRetained: true },
  });

  async function broker(...more: readonly string[]): Promise<{ port: number; output: () => string }> {
    const [port = 0] = await freePorts(1);
    const dir = folder();
    const passwords = join(dir, 'passwords');
    writeFileSync(passwords, '', { mode: 0o644 });
    expect(spawnSync('mosquitto_passwd', ['-b', passwords, 'me', 'right']).status).toBe(0);
    const lines = [`listener ${port} 127.0.0.1`, `password_file ${passwords}`, 'user root', 'log_type all', ...more];
    writeFileSync(join(dir, 'conf'), `${lines.join('\n')}\n`);
    const output = running(mosquitto, ['-c', join(dir, 'conf')]);
    await until(() => isOpen(port));
    return { port, output };
  }

  test('accepts several messages on one connection, and more after the broker has closed it', async () => {
    const { port, output } = await broker();
    for (const payload of ['one', 'two'])
      expect(await ports.mqtt(message(port, payload), limitMs)).toEqual({ ok: true, value: { refusal: null } });
    const connects = (): number => output().split(' as kap ').length - 1;
    const received = (): number => output().match(/PUBLISH from kap \(d0, q1, r1, .*'alerts\/cpu'/g)?.length ?? 0;
    await until(() => received() === 2);
    expect(connects()).toBe(1);
    // Connect a second client with the same ID, which makes the broker close our first connection.
    const other = {
      ...message(port, 'three'),
      server: { ...message(port, '').server, url: `mqtt://127.0.0.1:${port}` },
    };
    await ports.mqtt(other, limitMs);
    await until(() => output().includes('already connected, closing old connection'));
    expect(await ports.mqtt(message(port, 'four'), limitMs)).toEqual({ ok: true, value: { refusal: null } });
    await until(() => received() === 4);
    expect(connects()).toBe(3);
  });

  test.each(['ssl', 'tls', 'tcps', 'mqtts'])('takes a client certificate over %s://', async (scheme) => {
    const { cert, key } = selfSigned(folder());
    const { port } = await broker(`cafile ${cert}`, `certfile ${cert}`, `keyfile ${key}`, 'require_certificate true');
    const plain = message(port, 'x');
    const tls = { ca: cert, cert, key, isInsecure: true };
    const request = { ...plain, server: { ...plain.server, url: `${scheme}://127.0.0.1:${port}`, tls } };
    expect(await ports.mqtt(request, limitMs)).toEqual({ ok: true, value: { refusal: null } });
  });

  test('refuses a wrong password, which is not a connection failure', async () => {
    const { port } = await broker();
    const refused = await ports.mqtt(message(port, 'x', 'wrong'), limitMs);
    expect(refused).toMatchObject({ ok: true, value: { refusal: expect.stringContaining('Not authorized') } });
  });
});

describe.skipIf(!existsSync(snmptrapd))('a receiver for SNMP traps (needs snmptrapd)', () => {
  test('receives a trap with values of every type', async () => {
    const [port = 0] = await freePorts(1);
    const dir = folder();
    writeFileSync(join(dir, 'conf'), 'authCommunity log public\n');
    const output = running(snmptrapd, ['-f', '-Lo', '-On', '-C', '-c', join(dir, 'conf'), `udp:127.0.0.1:${port}`]);
    await until(() => output().includes('NET-SNMP version'));
    const oid = '1.3.6.1.4.1.1';
    const request: TrapRequest = {
      port: 'snmp',
      server: { address: `127.0.0.1:${port}`, community: 'public' },
      message: {
        oid,
        variables: [
          { oid: `${oid}.1`, type: 'text', value: 'cpu is CRITICAL' },
          { oid: `${oid}.2`, type: 'integer', value: '-5' },
          { oid: `${oid}.3`, type: 'counter64', value: '18446744073709551615' },
          { oid: `${oid}.4`, type: 'timeticks', value: '4294967295' },
          { oid: `${oid}.5`, type: 'null', value: '' },
        ],
      },
    };
    expect(await ports.snmp(request, limitMs)).toEqual({ ok: true, value: { refusal: null } });
    const heard = await until(output, (text) => text.includes(`.${oid}.5`));
    for (const part of [
      `.1.3.6.1.6.3.1.1.4.1.0 = OID: .${oid}`,
      `.${oid}.1 = STRING: "cpu is CRITICAL"`,
      `.${oid}.2 = INTEGER: -5`,
      `.${oid}.3 = Counter64: 18446744073709551615`,
      `.${oid}.4 = Timeticks: (4294967295)`,
    ])
      expect(heard).toContain(part);
  });
});

describe.skipIf(!existsSync(kcat))("librdkafka's broker (needs kcat)", () => {
  test('accepts messages, which a consumer then reads', async () => {
    const consumer = ['-C', '-b', 'none', '-X', 'test.mock.num.brokers=1', '-t', 'alerts', '-u', '-f', '%k=%s\n'];
    const output = running(kcat, consumer);
    const found = await until(() => /replaced with (127\.0\.0\.1:\d+)/.exec(output()));
    const request = (value: string): KafkaRequest => ({
      port: 'kafka',
      server: { brokers: [found?.[1] ?? ''], timeoutMs: 10_000, tls: null, login: null, partitionHash: 'crc32' },
      message: { topic: 'alerts', key: 'cpu', value },
    });
    const timers = vi.spyOn(globalThis, 'setTimeout');
    onTestFinished(() => timers.mockRestore());
    for (const value of ['one', 'größe'])
      expect(await ports.kafka(request(value), limitMs)).toEqual({ ok: true, value: { refusal: null } });
    // A timer in the past would fire at once, and the library would set the next one.
    expect(timers.mock.calls.filter(([, delayMs]) => delayMs < 0)).toEqual([]);
    await until(output, (text) => text.includes('cpu=one\n') && text.includes('cpu=größe\n'));
  });
});
