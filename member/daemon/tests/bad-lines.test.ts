import { createSocket } from 'node:dgram';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../io/testing/free-ports.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

test('every way of writing keeps the valid lines, unless the request forbids it, and counts the others', async () => {
  const [udpPort] = await freePorts(1);
  const { folder } = await members.startNew(
    `[[udp]]\nenabled = true\nbind-address = "127.0.0.1:${udpPort}"\ndatabase = "d"\nretention-policy = "r"`,
  );
  const url = `http://127.0.0.1:${folder.ports.api}`;
  const write = async (path: string, body: string) => (await fetch(url + path, { method: 'POST', body })).status;
  const counts = async () => {
    const text = await (await fetch(`${url}/metrics`)).text();
    return ['points_received', 'lines_invalid'].map((name) =>
      Number(new RegExp(`^kapacitor_${name}_total.* (\\d+)$`, 'm').exec(text)?.[1] ?? 0),
    );
  };
  const mixed = 'm v=1 1\nm v=2,w= 2\nm v=3 3\n';
  for (const path of ['/write?db=d&rp=r', '/api/v2/write?bucket=d/r', '/api/v3/write_lp?db=d/r']) {
    expect(await write(path, mixed)).toBe(400);
    expect(await write(`${path}&accept_partial=false`, mixed)).toBe(400);
  }
  expect(await counts()).toEqual([6, 6]);

  expect(await write('/write?db=d&rp=r', `${'bad\n'.repeat(5_000)}m v=1 4`)).toBe(400);
  for (const unit of ['n', 'u']) expect(await write(`/api/v3/write_lp?db=d/r&precision=${unit}`, 'm v=1 5')).toBe(204);
  expect(await counts()).toEqual([9, 5_006]);

  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  socket.send(mixed, udpPort, '127.0.0.1');
  await expect.poll(counts, { timeout: 20_000 }).toEqual([11, 5_007]);
});
