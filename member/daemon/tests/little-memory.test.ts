/** Tests a member with a 64 MB heap, and a task whose memory use keeps growing. */
import { expect, test } from 'vitest';
import type { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const littleMemory = { NODE_OPTIONS: '--max-old-space-size=64' };
const script = `stream
    |from()
        .groupBy('request')
    |alert()
        .id('{{ index .Tags "request" }}')
        .crit(lambda: "v" > 0)
        .topic('requests')
`;

/** Writes points until the task is stopped. Without memory protection, 50,000 groups would crash the member. */
async function writeUntilStopped(api: MemberApi): Promise<string> {
  for (let next = 0; next < 200_000; next += 2_000) {
    await api.write(Array.from({ length: 2_000 }, (_, i) => `m,request=r${next + i} v=1`).join('\n'));
    const { executing, error } = await api.get<{ executing: boolean; error: string }>('/tasks/greedy');
    if (!executing && error !== '') return error;
  }
  throw new Error('the task still runs');
}

test(
  'a task that exhausts memory is stopped, even after a restart, and everything else keeps running',
  { timeout: 180_000 },
  async () => {
    const folder = await members.folder();
    const { api } = folder;
    const first = await members.start(folder, [], littleMemory);
    await api.define({ id: 'greedy', script });
    await api.define({ id: 'modest', script: "stream\n    |from()\n    |httpOut('out')\n" });
    const full = /stopped, because the memory of this member is nearly full/;
    const health = async (): Promise<unknown> => {
      const response = await fetch(api.url.replace('/kapacitor/v1', '/health'));
      return [response.status, full.test(await response.text())];
    };
    expect(await writeUntilStopped(api)).toMatch(full);
    await expect
      .poll(() => first.log())
      .toMatch(/msg="task failed" .*task=greedy .*memory of this member is nearly full/);
    await api.shows('/cluster', /the task greedy was stopped, because the memory of this member is nearly full/);
    expect(await health()).toEqual([503, true]);

    await first.end('SIGKILL');
    await members.start(folder, [], littleMemory);
    expect(await health()).toEqual([200, false]);
    expect(await writeUntilStopped(api)).toMatch(full);
    expect(await api.get('/tasks/modest')).toMatchObject({ executing: true, error: '' });
  },
);

test('a window of numbers is stopped too, although they lie outside the heap', { timeout: 180_000 }, async () => {
  const folder = await members.folder();
  const { api } = folder;
  await members.start(folder, [], littleMemory);
  await api.define({ id: 'greedy', script: "stream|from()|window().period(7d).every(1d)|mean('f0')|httpOut('out')" });

  // Each write adds 1.6 MB to the window.
  const numbers = Array.from({ length: 100 }, (_, field) => `f${field}=1`).join();
  const lines = Array.from({ length: 2_000 }, (_, host) => `m,host=h${host} ${numbers}`).join('\n');
  let error = '';
  for (let count = 0; count < 200 && error === ''; count++) {
    await api.write(lines);
    ({ error } = await api.get('/tasks/greedy'));
  }

  expect(error).toMatch(/stopped, because the memory of this member is nearly full/);
});
