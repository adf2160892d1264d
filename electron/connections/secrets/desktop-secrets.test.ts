/** Tests against a real secret service (Debian: libsecret-tools, gnome-keyring, dbus-x11). Skipped if there is none. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { aConnection } from '../../contract/testing/states.ts';

const has = (program: string): boolean => spawnSync('which', [program]).status === 0;
const hasService = ['secret-tool', 'gnome-keyring-daemon', 'dbus-run-session'].every(has);

describe.skipIf(!hasService)('the secret service of a desktop', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kl-secrets-'));
  const file = join(folder, 'try.mjs');

  beforeAll(async () => {
    const source = `
      import { desktopSecrets } from ${JSON.stringify(join(import.meta.dirname, 'desktop-secrets.ts'))};
      import { ConnectionRegistry } from ${JSON.stringify(join(import.meta.dirname, '../connection-registry.ts'))};
      const store = await desktopSecrets();
      const stored = await store?.set('prod-eu', 'hunter 22 äöü');
      const read = await store?.get('prod-eu');
      await store?.set('prod-eu', null);
      const deleted = await store?.get('prod-eu');

      const book = await ConnectionRegistry.open(${JSON.stringify(join(folder, 'connections.json'))}, store);
      const settings = ${JSON.stringify(aConnection({ name: 'old', login: 'token' }))};
      const kept = () => Promise.all(['old', 'old/influxdb', 'new', 'new/influxdb'].map(async (key) => (await store.get(key)) !== null));
      await book.save(settings, { token: 'hunter22' });
      await book.keepInfluxLogin('old', { address: 'http://localhost', user: 'a', password: 'b', skipVerify: false });
      await book.save({ ...settings, name: 'new' }, {}, 'old');
      const renamed = await kept();
      const removed = await book.remove('new');
      console.log(JSON.stringify([store?.kind, stored?.ok, read, deleted, renamed, removed.ok, await kept()]));`;
    writeFileSync(join(folder, 'try.ts'), source);
    await build({
      entryPoints: [join(folder, 'try.ts')],
      outfile: file,
      bundle: true,
      platform: 'node',
      format: 'esm',
    });
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it('stores, returns and deletes a secret, and has none left of a renamed or forgotten connection', () => {
    // This runs in a separate D-Bus session with its own keyring, so the user's keyring is never touched.
    const unlocked = `printf test | gnome-keyring-daemon --unlock --components=secrets >/dev/null && exec node ${file}`;
    const env = { ...process.env, HOME: folder, XDG_DATA_HOME: folder, XDG_RUNTIME_DIR: folder };
    const printed = execFileSync('dbus-run-session', ['--', 'sh', '-c', unlocked], { env, encoding: 'utf8' });
    expect(JSON.parse(printed)).toEqual([
      'system',
      true,
      'hunter 22 äöü',
      null,
      [false, false, true, true],
      true,
      [false, false, false, false],
    ]);
  });
});
