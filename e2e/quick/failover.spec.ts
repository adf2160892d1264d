/** The one real lab of `npm test`. Tests in this folder need only Node, and must work on Windows and macOS too. */
import { expect, test } from '@playwright/test';
import { run, startLab } from '../fixtures/lab-process.ts';
import { clusterView, deliveries } from '../fixtures/member-api.ts';

test('a lab of three members starts, and delivers an alert once although its first owner has crashed', async () => {
  const lab = await startLab(['--data', 'generator']);
  const command = (...words: string[]) => run('lab/kapacitor-lab.js', [...words, '--dir', lab.dir]);
  try {
    const played = await command('scenario', 'failover');
    expect(played.code, played.stdout + played.stderr).toBe(0);
    const counts = (await deliveries(lab, 'cpu-alerts')).map(({ count }) => count);
    expect(new Set(counts)).toEqual(new Set([1]));
    const { members } = await clusterView(lab.ready.members[0]?.api ?? '');
    expect(members.map(({ status }) => status)).toEqual(['alive', 'alive', 'alive']);
    // On Windows, a signal would end the lab without letting it stop its members.
    expect(await command('down')).toMatchObject({ code: 0, stderr: '' });
  } finally {
    await lab.stop();
  }
});
