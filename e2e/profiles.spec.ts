import { readFileSync, writeFileSync } from 'node:fs';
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

const withSeries = `
profile: 3
redundancy: 1
delayPerMemberMs: 2000
members: [{ name: kapacitor-1 }]
data:
  source: none
  series: [{ name: queue, db: app, text: "every 1s\\nqueue length: 0 to 500 over 2s" }]
tasks:
  - id: long
    script: "stream|from()|alert().id('queue').crit(lambda: \\"length\\" > 400.0).stateChangesOnly().topic('mail')"
    type: stream
    dbrps: [{ db: app, rp: autogen }]
    status: enabled
    members: [kapacitor-1]
handlers: [{ topic: mail, id: inbox, kind: post, match: '', options: { url: '{inbox}/t/mail' } }]
`;

test('a lab writes the series of its profile and of a file, and saves them again', async () => {
  const home = freshHome();
  const lab = (...args: string[]) => run('lab/kapacitor-lab.js', args, { KAPACITOR_LAB_HOME: home });
  const saved = async (name: string): Promise<string> => {
    await lab('save', join(home, name));
    return readFileSync(join(home, name), 'utf8');
  };
  try {
    writeFileSync(join(home, 'talk.kaplab'), withSeries);
    writeFileSync(join(home, 'queue.series'), 'every 1s\nqueue length: 3');
    expect(await lab('open', join(home, 'talk.kaplab'))).toMatchObject({ code: 0, stderr: '' });
    expect(await lab('up', 'talk', '--detach', '--ui', 'none')).toMatchObject({ code: 0 });
    expect(await lab('inbox', 'wait', 'id=queue', 'level=CRITICAL')).toMatchObject({ code: 0 });
    expect(await lab('data', 'write', join(home, 'queue.series'), '--dbrp', 'app.autogen')).toMatchObject({ code: 0 });
    expect(await lab('inbox', 'wait', 'id=queue', 'level=OK')).toMatchObject({ code: 0 });
    expect(await saved('with.kaplab')).toMatch(/^profile: 3$[^]*queue length: 3/m);
    expect((await lab('data', 'stop', 'queue')).stdout).toBe('The lab has stopped writing queue.\n');
    expect(await saved('without.kaplab')).toMatch(/^profile: 1$/m);
  } finally {
    await lab('down', '--lab', 'talk');
    removeHome(home);
  }
});
