/** A real member with `https-enabled`. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { selfSigned } from '../../io/testing/self-signed.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

async function secure(variables: Record<string, string> = {}) {
  const folder = await members.folder();
  const { cert, key } = selfSigned(folder.dir);
  const environment = {
    KAPACITOR_HTTP_HTTPS_ENABLED: 'true',
    KAPACITOR_HTTP_HTTPS_CERTIFICATE: cert,
    KAPACITOR_HTTP_HTTPS_PRIVATE_KEY: key,
    ...variables,
  };
  const plain = new URL('/health', folder.api.url).href;
  const health = async () => {
    const request = get(plain.replace('http', 'https'), { rejectUnauthorized: false, maxVersion: 'TLSv1.2' });
    const [answer] = await once(request, 'response');
    return { cipher: answer.socket.getCipher().name, ...JSON.parse(await text(answer)) };
  };
  return { dir: folder.dir, key, plain, health, start: () => members.start(folder, [], environment) };
}

async function withInflux(variables: Record<string, string> = {}) {
  const statements: string[] = [];
  const influx = await standIn(({ path }) => {
    const statement = new URL(path, 'http://influx').searchParams.get('q') ?? '';
    statements.push(statement);
    const series = /DATABASES|POLICIES/.test(statement) ? [{ columns: ['name'], values: [['d']] }] : [];
    return { body: JSON.stringify({ results: [{ series }] }) };
  });
  onTestFinished(() => influx.close());
  const member = await secure({
    KAPACITOR_INFLUXDB_0_ENABLED: 'true',
    KAPACITOR_INFLUXDB_0_URLS: influx.url,
    ...variables,
  });
  await member.start();
  return { ...member, subscription: () => statements.find((one) => one.startsWith('CREATE SUBSCRIPTION')) };
}

test('subscribes with HTTPS, and warns when plain HTTP keeps arriving', async () => {
  const { subscription, plain, health } = await withInflux();
  await expect.poll(subscription).toContain("'https://");
  expect((await health()).warnings).toBeUndefined();
  for (let count = 0; count < 3; count++) await expect(fetch(plain)).rejects.toThrow('fetch failed');
  await expect.poll(health).toMatchObject({ warnings: [expect.stringContaining('plain HTTP keeps arriving')] });
});

test('keeps an explicit http, and warns about it', async () => {
  const { subscription, health } = await withInflux({ KAPACITOR_INFLUXDB_0_SUBSCRIPTION_PROTOCOL: 'http' });
  await expect.poll(subscription).toContain("'http://");
  expect((await health()).warnings).toEqual([expect.stringContaining('set it to "https"')]);
});

test("uses a cipher that has the original's name", async () => {
  const { start, health } = await secure({
    KAPACITOR_TLS_CIPHERS: 'TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305',
  });
  await start();
  expect((await health()).cipher).toMatch(/-CHACHA20-POLY1305$/);
});

test('names the option when no cipher or no key is usable', async () => {
  const weak = await secure({ KAPACITOR_TLS_CIPHERS: 'TLS_RSA_WITH_RC4_128_SHA' });
  await expect(weak.start()).rejects.toThrow('[tls] ciphers: all of them are unknown or too weak');
  const damaged = await secure();
  writeFileSync(damaged.key, 'no key');
  await expect(damaged.start()).rejects.toThrow('[http] https-certificate: ');
});

test('replaces an expired certificate without a restart, and keeps the new one when its key is damaged', async () => {
  const { dir, key, plain, health, start } = await secure();
  const served = async () => {
    const url = plain.replace('http', 'https').replace('health', 'metrics');
    const [answer] = await once(get(url, { rejectUnauthorized: false, agent: false }), 'response');
    const untilMs = Date.parse(answer.socket.getPeerCertificate().valid_to);
    const [, metric] = /^kapacitor_https_certificate_expiry_timestamp_seconds (.*)/m.exec(await text(answer)) ?? [];
    return [untilMs / 1000, Number(metric)];
  };
  const endOf = (year: number) => Array(2).fill(Date.parse(`${year}-12-31T23:59:59Z`) / 1000);
  selfSigned(dir, 2020);
  await start();
  expect(await served()).toEqual(endOf(2020));
  expect((await health()).warnings).toEqual([expect.stringContaining('the HTTPS certificate has expired')]);
  selfSigned(dir, 2100);
  await expect.poll(served, { timeout: 60_000 }).toEqual(endOf(2100));
  expect((await health()).warnings).toBeUndefined();
  writeFileSync(key, 'no key');
  await expect
    .poll(health, { timeout: 60_000 })
    .toMatchObject({ warnings: [expect.stringContaining('keeps the old one')] });
  expect(await served()).toEqual(endOf(2100));
});
