/**
 * Runs a real influxd 1.x as an additional lab process. This module generates its configuration and creates the
 * database, which must exist before members start.
 */
import { delimiter, join, resolve } from 'node:path';
import { accessSync, constants } from 'node:fs';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import { httpCall } from '../../watch/http-call.ts';
import { askInflux } from '../../watch/subscriptions.ts';
import type { ProcessSpec } from '../processes/supervisor.ts';

export interface InfluxPorts {
  readonly http: number;
  readonly rpc: number;
}

export function influxConfigText(dir: string, ports: InfluxPorts): string {
  const path = (name: string): string => JSON.stringify(join(dir, 'influxd', name));
  return [
    '# influxd of this lab. This file is rewritten whenever the lab starts.',
    'reporting-disabled = true',
    `bind-address = "127.0.0.1:${ports.rpc}"`,
    '[meta]',
    `  dir = ${path('meta')}`,
    '[data]',
    `  dir = ${path('data')}`,
    `  wal-dir = ${path('wal')}`,
    '  index-version = "inmem"',
    '  query-log-enabled = false',
    '[http]',
    `  bind-address = "127.0.0.1:${ports.http}"`,
    '  log-enabled = false',
    '[monitor]',
    '  store-enabled = false',
    '[subscriber]',
    '  enabled = true',
    '  http-timeout = "30s"',
    '',
  ].join('\n');
}

export function influxSpec(dir: string, ports: InfluxPorts, program: string): ProcessSpec {
  return {
    name: 'influxd',
    file: program,
    words: ['-config', join(dir, 'influxd', 'influxdb.conf')],
    cwd: join(dir, 'influxd'),
    environment: childEnvironment(),
    hasChannel: false,
    isServing: async () => {
      const answer = await httpCall(`http://127.0.0.1:${ports.http}/ping`, { timeoutMs: 1_000 });
      return answer.ok && answer.value.status === 204;
    },
    logFile: join(dir, 'influxd', 'influxd.log'),
  };
}

/** Creates the database for the sample data. Members subscribe only to databases that already exist. */
export async function createDatabase(ports: InfluxPorts): Promise<Result<void, string>> {
  const answer = await askInflux(`http://127.0.0.1:${ports.http}`, 'CREATE DATABASE telegraf');
  return answer.ok ? ok(undefined) : answer;
}

/** Homebrew keeps InfluxDB 1.x off the PATH. The `influxd` that it puts there is a later version. */
const homebrewFolders = ['/opt/homebrew/opt/influxdb@1/bin', '/usr/local/opt/influxdb@1/bin'];

const installHints: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'brew install influxdb@1',
  win32: 'download InfluxDB 1.x from influxdata.com, and add its folder to the PATH',
};

/** Returns the full path of `influxd`. The error says how to install it on this system. */
export function findInfluxd(platform = process.platform, path = process.env['PATH'] ?? ''): Result<string, string> {
  const name = platform === 'win32' ? 'influxd.exe' : 'influxd';
  const folders = [...(platform === 'darwin' ? homebrewFolders : []), ...path.split(delimiter).filter(Boolean)];
  const program = folders.map((folder) => resolve(folder, name)).find(isExecutable);
  if (program !== undefined) return ok(program);
  return err(`there is no influxd on the PATH (${installHints[platform] ?? 'Debian: apt install influxdb'})`);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
