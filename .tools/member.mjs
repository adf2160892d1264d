// Starts a built member for other tools to use. The member listens on free loopback ports. The caller must delete its
// folder afterwards.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const logLimit = 100_000;

/**
 * Runs `node ...args -config …` and resolves once the member is listening. In the result, `ask` sends a request with a
 * text or JSON body to the member's API, and returns the parsed response (null if it is empty). `ended` resolves with
 * the exit code. `log` returns the member's output, truncated if it is very long.
 */
export async function startMember(folder, args, environment = {}) {
  const config = join(folder, 'kapacitor.conf');
  writeFileSync(config, configIn(folder));
  const child = spawn(process.execPath, [...args, '-config', config], {
    env: { ...process.env, ...environment },
    stdio: ['pipe', 'ignore', 'pipe'],
  });
  let log = '';
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const url = await new Promise((ready, failed) => {
    void ended.then((code) => failed(new Error(`the member ended with ${code}:\n${log}`)));
    child.stderr.setEncoding('utf8').on('data', (text) => {
      if (log.length < logLimit) log += text;
      const [, address] = /msg="listening on" service=http addr=(\S+)/.exec(log) ?? [];
      if (address !== undefined) ready(`http://${address}/kapacitor/v1/`);
    });
  });
  return { url, process: child, ended, log: () => log, ask: (method, path, body) => ask(method, url + path, body) };
}

async function ask(method, url, body) {
  const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
  const answer = await fetch(url, { method, body: text });
  const answered = await answer.text();
  if (!answer.ok) throw new Error(`${method} ${url} answered ${answer.status}: ${answered}`);
  return answered === '' ? null : JSON.parse(answered);
}

function configIn(folder) {
  const at = (name) => JSON.stringify(join(folder, name));
  return [
    'hostname = "localhost"',
    `data_dir = ${JSON.stringify(folder)}`,
    '[http]\nbind-address = "127.0.0.1:0"\nlog-enabled = false',
    `[replay]\ndir = ${at('replay')}`,
    `[storage]\nboltdb = ${at('kapacitor.db')}`,
    `[load]\ndir = ${at('load')}`,
    '[logging]\nlevel = "INFO"',
    '[[influxdb]]\nname = "default"\nenabled = false',
    '[cluster]\nbind-address = "127.0.0.1:0"',
    '[rpc]\nbind-address = "127.0.0.1:0"',
  ].join('\n');
}
