import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ConnectionRegistry, readConnections } from './connection-registry.ts';
import { encryptedSecrets, type Cipher } from './secrets/encrypted-secrets.ts';
import { memorySecrets } from './secrets/memory-secrets.ts';
import type { SecretStore } from './secrets/secret-store.ts';
import { aConnection } from '../contract/testing/states.ts';

let folder = '';
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'kl-book-'))));
afterEach(() => rm(folder, { recursive: true }));

/** A fake cipher that flips every bit. It makes secrets unreadable without needing the system's key store. */
const cipher: Cipher = {
  encrypt: (text) => Buffer.from(Buffer.from(text).map((byte) => 255 - byte)),
  decrypt: (bytes) => Buffer.from(bytes.map((byte) => 255 - byte)).toString(),
};

async function openBook(secrets: SecretStore = encryptedSecrets(join(folder, 'secrets.json'), cipher)) {
  return ConnectionRegistry.open(join(folder, 'connections.json'), secrets);
}

async function allText(): Promise<string> {
  const names = await readdir(folder);
  return (await Promise.all(names.map((name) => readFile(join(folder, name), 'utf8')))).join('\n');
}

describe('saved connections', () => {
  it.each([
    [{}, 1],
    [{ isReplayOff: false }, 1],
    [{ loginUrls: ['https://b:9092'] }, 2],
    [{ isReplayOff: true }, 3],
  ])('with %j have version %i, and open again', async (settings, version) => {
    await (await openBook()).save(aConnection(settings), {});
    const text = await readFile(join(folder, 'connections.json'), 'utf8');

    expect(JSON.parse(text).version).toBe(version);
    expect(text.includes('isReplayOff')).toBe(version === 3);
    expect((await openBook()).all).toHaveLength(1);
  });

  it('survive a restart with their secrets, which no file shows', async () => {
    const settings = aConnection({ login: 'password', user: 'viewer' });
    await (await openBook()).save(settings, { password: 'hunter22', tunnelPassword: 'jump-22' });
    const book = await openBook();
    expect(book.all).toEqual([settings]);
    expect(await book.loadSecrets('prod-eu')).toEqual({ password: 'hunter22', tunnelPassword: 'jump-22' });
    expect(await allText()).not.toMatch(/hunter22|jump-22/);
    expect(book.export(['prod-eu'])).not.toMatch(/hunter22|jump-22/);
  });

  it('include one that another program has saved meanwhile, and keep it at the next save', async () => {
    const app = await openBook();
    await app.save(aConnection({ name: 'first' }), {});
    await (await openBook()).save(aConnection({ name: 'from-setup' }), {});
    expect(app.find('from-setup')).toBeDefined();

    await app.save(aConnection({ name: 'third' }), {});
    expect((await openBook()).all.map(({ name }) => name)).toEqual(['first', 'from-setup', 'third']);
  });

  it('keep secrets that an edit does not mention, even after a rename', async () => {
    const book = await openBook();
    await book.save(aConnection(), { password: 'one', token: 'two' });
    await book.save(aConnection({ name: 'prod-us' }), { token: null }, 'prod-eu');
    expect(book.all.map(({ name }) => name)).toEqual(['prod-us']);
    expect(await book.loadSecrets('prod-us')).toEqual({ password: 'one' });
    expect(await book.loadSecrets('prod-eu')).toEqual({});
    await book.remove('prod-us');
    expect(await book.loadSecrets('prod-us')).toEqual({});
  });

  it('keep the login of InfluxDB with its address through a restart and a rename, until they are removed', async () => {
    const login = { address: 'https://influx.example.com', user: 'reader', password: 'hunter22', skipVerify: false };
    const first = await openBook();
    await first.save(aConnection(), {});
    await first.keepInfluxLogin('prod-eu', login);
    expect(await allText()).not.toMatch(/hunter22|influx\.example/);
    const book = await openBook();
    await book.save(aConnection({ name: 'prod-us' }), {}, 'prod-eu');
    expect([await book.loadInfluxLogin('prod-us'), await book.loadInfluxLogin('prod-eu')]).toEqual([login, null]);
    await book.remove('prod-us');
    expect(await book.loadInfluxLogin('prod-us')).toBeNull();
  });

  it('cannot be renamed to a name that is already taken', async () => {
    const book = await openBook(memorySecrets());
    await book.save(aConnection(), {});
    await book.save(aConnection({ name: 'staging' }), {});
    expect(await book.save(aConnection(), {}, 'staging')).toMatchObject({ ok: false });
    expect(book.all).toHaveLength(2);
  });

  it('are left alone if the file is broken', async () => {
    const broken = '{"version":1,"connections":[{"name":"x"}]}';
    await writeFile(join(folder, 'connections.json'), broken);
    const book = await openBook(memorySecrets());
    expect(book.trouble).toContain('connections.0');
    expect(await book.save(aConnection(), {})).toMatchObject({ ok: false });
    expect(await allText()).toBe(broken);
  });

  it('can be exported and read elsewhere, where notifications are off', async () => {
    const book = await openBook(memorySecrets());
    await book.save(aConnection({ notifies: true }), { password: 'hunter22' });
    expect(readConnections(book.export(['prod-eu']))).toEqual({ ok: true, value: [aConnection()] });
    expect(readConnections('hello')).toMatchObject({ ok: false });
  });
});
