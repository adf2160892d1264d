/** A real InfluxDB 1.x for tests, on loopback ports and in its own folder. */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePorts } from '../../io/testing/free-ports.ts';

export const hasInfluxd = spawnSync('influxd', ['version'], { encoding: 'utf8' }).status === 0;

export interface InfluxdProcess {
  readonly url: string;
  /**
   * Runs InfluxQL statements and returns the JSON response. InfluxDB sends its status before it runs them, so only the
   * end of the response shows that they are done.
   */
  query(statement: string): Promise<string>;
  write(db: string, lines: string): Promise<number>;
  /** Stops InfluxDB with SIGTERM or SIGKILL, then restarts it with the same ports and data. `meanwhile` runs in between. */
  restart(signal: NodeJS.Signals, meanwhile?: () => Promise<void>): Promise<void>;
  dispose(): Promise<void>;
}

/**
 * With an `admin`, InfluxDB requires a login, and `query` and `write` use that one. `subscriber` is that section of its
 * configuration. `host` is the address of its HTTP API.
 */
export async function startInfluxd(
  admin?: { readonly name: string; readonly password: string },
  subscriber = '[subscriber]\nenabled = true',
  host = '127.0.0.1',
): Promise<InfluxdProcess> {
  const dir = mkdtempSync(join(tmpdir(), 'influxd-'));
  const [http = 0, rpc = 0] = await freePorts(2);
  const config = join(dir, 'influxdb.conf');
  const lines = [
    'reporting-disabled = true',
    `bind-address = "127.0.0.1:${rpc}"`,
    `[meta]\ndir = "${dir}/meta"`,
    `[data]\ndir = "${dir}/data"\nwal-dir = "${dir}/wal"`,
    `[http]\nbind-address = "${host}:${http}"\nlog-enabled = false\nauth-enabled = ${admin !== undefined}`,
    '[monitor]\nstore-enabled = false',
    subscriber,
  ];
  writeFileSync(config, `${lines.join('\n')}\n`);
  const url = `http://${host}:${http}`;
  let child = await launch(config, url);

  const end = async (signal: NodeJS.Signals): Promise<void> => {
    const exited = new Promise((resolve) => child.once('exit', resolve));
    child.kill(signal);
    await exited;
  };
  const headers = admin === undefined ? {} : { Authorization: `Basic ${btoa(`${admin.name}:${admin.password}`)}` };
  const query = async (q: string): Promise<string> => {
    const response = await fetch(`${url}/query`, { method: 'POST', headers, body: new URLSearchParams({ q }) });
    return response.text();
  };
  if (admin !== undefined)
    await query(`CREATE USER ${admin.name} WITH PASSWORD '${admin.password}' WITH ALL PRIVILEGES`);
  return {
    url,
    query,
    async write(db, text) {
      const response = await fetch(`${url}/write?db=${db}`, { method: 'POST', headers, body: text });
      await response.arrayBuffer();
      return response.status;
    },
    async restart(signal, meanwhile) {
      await end(signal);
      try {
        await meanwhile?.();
      } finally {
        child = await launch(config, url);
      }
    },
    async dispose() {
      await end('SIGKILL');
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

async function launch(config: string, url: string): Promise<ReturnType<typeof spawn>> {
  const child = spawn('influxd', ['-config', config], { stdio: 'ignore' });
  for (let attempt = 0; attempt < 200; attempt++) {
    if (child.exitCode !== null) throw new Error(`influxd exited with code ${child.exitCode}`);
    const status = await fetch(`${url}/ping`).then(
      (response) => response.status,
      () => 0,
    );
    if (status === 204) return child;
    await delay(50);
  }
  child.kill('SIGKILL');
  throw new Error('influxd does not answer');
}
