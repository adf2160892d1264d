import { once } from 'node:events';
import { connect } from 'node:net';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const reading = (name: string) => ({ id: name, script: `stream|from().measurement('${name}')|httpOut('o')` });

test("every route drops Telegraf's resent lines, zipped or not", async () => {
  const { api } = await members.startNew();
  await api.define(reading('m'));
  let lines = '';
  for (const isZipped of [false, true])
    for (const path of ['/write?db=d&rp=r', '/api/v2/write?bucket=d/r', '/api/v3/write_lp?db=d/r']) {
      lines += `m,host=a v=1 ${lines.length}\n`;
      const headers = {
        'user-agent': 'telegraf',
        connection: 'close',
        ...(isZipped && { 'content-encoding': 'gzip' }),
      };
      const body = isZipped ? gzipSync(lines) : lines;
      expect((await fetch(new URL(path, api.url), { method: 'POST', headers, body })).status).toBe(204);
    }
  // Each write was answered, so its newest line counts again.
  expect((await api.get('/tasks/m')).stats['node-stats'].stream0.collected).toBe(11);
  expect(await (await fetch(new URL('/metrics', api.url))).text()).toMatch(/^kapacitor_lines_resent_total 10$/m);
});

/** Sends a whole write on a new connection, and hangs up without waiting for the answer. */
async function abandon(port, lines, isZipped) {
  const body = isZipped ? gzipSync(lines) : Buffer.from(lines);
  const head = ['POST /write?db=d&rp=r HTTP/1.1', 'Host: localhost', 'User-Agent: Telegraf/1.39.3'];
  head.push(`Content-Length: ${body.length}`, ...(isZipped ? ['Content-Encoding: gzip'] : []));

  const socket = connect(port, '127.0.0.1');
  socket.end(Buffer.concat([Buffer.from(`${head.join('\r\n')}\r\n\r\n`), body]));
  await once(socket, 'finish');
  socket.destroy();
}

test.for([false, true])('a member that has stalled counts each line once, zipped: %s', async (isZipped) => {
  const { api, member, folder } = await members.startNew();
  await api.define(reading('m'));
  const countOf = async (name) => {
    const metrics = await (await fetch(new URL('/metrics', api.url))).text();
    return Number(new RegExp(`^kapacitor_${name}_total (\\d+)$`, 'm').exec(metrics)[1]);
  };

  // Each line is the newest of its series, so only the hang-up shows that it is resent.
  let lines = '';
  member.process.kill('SIGSTOP');
  for (let flush = 1; flush <= 5; flush++) {
    lines += `m,host=a,flush=${flush} v=1 ${flush}\n`;
    await abandon(folder.ports.api, lines, isZipped);
  }
  member.process.kill('SIGCONT');
  await until(async () => (await countOf('writes')) === 5);

  const resend = { method: 'POST', headers: { 'user-agent': 'Telegraf/1.39.3' }, body: `${lines}m,host=a v=1 6\n` };
  expect((await fetch(new URL('/write?db=d&rp=r', api.url), resend)).status).toBe(204);
  expect((await api.get('/tasks/m')).stats['node-stats'].stream0.collected).toBe(6);
});

test('a measurement that no task reads is still counted and recorded, and a new task gets it', async () => {
  const { api } = await members.startNew();
  await api.define(reading('m'));
  await api.define({ ...reading('n'), status: 'disabled' });
  await api.write('m v=1 1\nn v=1 1');
  await api.post('/recordings/stream', { id: 'r', task: 'n', stop: '2100-01-01T00:00:00Z' });
  await api.write('n v=2.5,w="x" 2\nn v=3 5000000000000000000');
  await api.ended('/recordings/r');
  expect(await api.text('/recordings/r/data')).toContain('n v=2.5,w=');
  await api.patch('/tasks/n', { status: 'enabled' });
  await api.write('n v=4.5 4');
  expect(await api.text('/tasks/n/o')).toContain('4.5');
  const metrics = await (await fetch(new URL('/metrics', api.url))).text();
  expect(metrics).toMatch(/^kapacitor_points_received_total.*"n".* 4$/m);
});

test('a zipped body is read whole, even if its trailer understates the size', async () => {
  const { api } = await members.startNew();
  await api.define(reading('m'));
  const send = (body: Buffer) =>
    fetch(`${api.url}/write?db=d&rp=r`, { method: 'POST', headers: { 'content-encoding': 'gzip' }, body });
  const joined = (first: string | Uint8Array) => Buffer.concat([gzipSync(first), gzipSync('m v=1 1\n')]);
  for (const count of [100, 200_000]) expect((await send(joined('m v=1 1\n'.repeat(count)))).status).toBe(204);
  expect(await (await send(joined('m v=1 1\n').subarray(0, -9))).text()).toBe('gzip: unexpected end of file\n');
  expect((await send(joined(Buffer.alloc(70e6, '\n')))).status).toBe(413);
  expect((await api.get('/tasks/m')).stats['node-stats'].stream0.collected).toBe(200_102);
});
