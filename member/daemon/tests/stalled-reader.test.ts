import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

test('a member pages while nobody reads its streams, and disconnects a reader that is far behind', async () => {
  const { api, member } = await members.startNew();
  const pager = createServer((_request, response) => response.end());
  await once(pager.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => pager.close().closeAllConnections());
  await api.define({ id: 'noise', script: "stream|from().measurement('noise')|log().level('DEBUG')" });
  await api.define({
    id: 'disk',
    script: `stream|from().measurement('disk')|alert().crit(lambda: TRUE).post('http://127.0.0.1:${pager.address().port}')`,
  });
  for (const path of ['preview/logs', '/cluster/observations', '/storage/backup']) {
    const [response] = await once(get(api.url + path), 'response');
    expect(response.statusCode).toBe(200);
    onTestFinished(() => void response.destroy());
  }
  for (let megabyte = 0; megabyte < 30; megabyte++) await api.write(`noise text="${'x'.repeat(50_000)}"\n`.repeat(20));
  await Promise.all([once(pager, 'request'), api.write('disk used=99')]);
  await expect.poll(() => member.log().includes('deleted log session')).toBe(true);
});
