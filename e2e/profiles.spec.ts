import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { freshHome, removeHome } from './fixtures/app-host.ts';
import { kapacitor, run } from './fixtures/lab-process.ts';
import { membersOf } from './fixtures/running-lab.ts';

const profile = `
profile: 1
redundancy: 1
delayPerMemberMs: 2000
members: [{ name: kapacitor-1 }]
data: { source: none }
tasks:
  - { id: bad, script: stream|form(), type: stream, dbrps: [{ db: a, rp: b }], status: enabled, members: [kapacitor-1] }
  - { id: good, script: stream|from(), type: stream, dbrps: [{ db: a, rp: b }], status: enabled, members: [kapacitor-1] }
`;

test('a lab names the task in its profile that members refuse, and then starts with the rest', async () => {
  const home = freshHome();
  const lab = (...args: string[]) => run('lab/kapacitor-lab.js', args, { KAPACITOR_LAB_HOME: home });
  const up = () => lab('up', 'talk', '--detach', '--ui', 'none');
  try {
    writeFileSync(join(home, 'talk.kaplab'), profile);
    expect((await lab('open', join(home, 'talk.kaplab'))).stdout).toContain('kapacitor-lab up talk');
    expect(await up()).toMatchObject({ code: 1, stderr: expect.stringContaining('refused the task bad') });
    expect(await up()).toMatchObject({ code: 0 });
    const [member] = await membersOf(home, 'talk');
    expect((await kapacitor(member?.api ?? '', 'list', 'tasks')).stdout).toMatch(/^ID.*\ngood .* true .*\n$/);
  } finally {
    await lab('down', '--lab', 'talk');
    removeHome(home);
  }
});
