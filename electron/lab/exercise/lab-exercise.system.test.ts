/** The shipped exercises with real members. `e2e/window/guide.spec.ts` has the first one. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeMember } from '../../../member/api/routes/cluster.ts';
import { updateTask } from '../../../member/api/routes/tasks.ts';
import { createHandler } from '../../../member/api/routes/topics.ts';
import { clientOf } from '../lab-context.ts';
import { Lab } from '../lab.ts';
import { findPrograms } from '../../system/programs.ts';
import { openProfile } from '../profile/open-profile.ts';
import { profileText, readProfile, withCause } from '../profile/profile-file.ts';

const programs = findPrograms(import.meta.filename);
const profileOf = (name) =>
  readProfile(readFileSync(join(programs.resources, `exercises/${name}.kaplab`), 'utf8')).value;
const clients = ({ plan }) => plan.members.map((member) => clientOf(plan, member));

/** The checks mostly wait, so they run side by side. The labs start in turn, so that none takes another's ports. */
let turn = Promise.resolve();
function started(profile, onTestFinished) {
  turn = Promise.allSettled([turn]).then(() => start(profile, onTestFinished));
  return turn;
}

async function start(profile, onTestFinished) {
  const home = mkdtempSync(join(tmpdir(), 'kl-exercise-'));
  const { value: options } = await openProfile({ name: 'class', text: profileText(profile) }, home, []);
  const { value: lab } = await Lab.open({
    options,
    programs,
    host: 'browser',
    scenarios: [],
    home: null,
    lockFolder: null,
  });
  onTestFinished(() => lab.stop().then(() => rmSync(home, { recursive: true })));
  expect(await lab.start()).toEqual({ ok: true });
  return lab;
}

function addHandler(lab) {
  return clients(lab)[0].send(
    createHandler('cpu-alerts', { id: 'again', kind: 'post', options: { url: `${lab.store.state.lab.inbox}/pager` } }),
  );
}

const redefine = (change) => async (lab) => {
  for (const client of clients(lab))
    for (const json of [{ ...change, status: 'disabled' }, { status: 'enabled' }])
      await client.send(updateTask('cpu', json));
};

const throughTopic = (lab) =>
  redefine({ script: profileOf('2-nobody-paged').tasks[0].script })(lab).then(() => addHandler(lab));

const inSeconds = profileOf('4-late-page').tasks[0].script.replace('10s', '1s');

test.concurrent.for([
  ['2-nobody-paged', 0, 'running, no page', addHandler],
  ['2-nobody-paged', 1, 'running, no page', addHandler],
  ['2-nobody-paged', 2, 'running, no page', redefine({})],
  ['2-nobody-paged', 3, 'running, no page', redefine({ dbrps: [{ db: 'telegraf', rp: 'autogen' }] })],
  ['3-three-pages', 0, '3 pages arrived', throughTopic],
  ['4-late-page', 0, 'running, no page', redefine({ script: inSeconds })],
])(
  '%s with cause %i fails until it is repaired',
  { timeout: 300_000 },
  async ([name, cause, complaint, repair], context) => {
    const lab = await started(
      withCause(profileOf(name), () => cause),
      context.onTestFinished,
    );
    const check = () => lab.exercise.check().then(() => lab.store.state.exercise.check);
    expect(await check()).toMatchObject({ state: 'failed', text: expect.stringMatching(complaint) });
    await repair(lab);
    expect(await check()).toMatchObject({ state: 'passed', text: expect.stringContaining('also after a crash') });
  },
);

test.concurrent('a task on one member only does not survive the crash', { timeout: 300_000 }, async (context) => {
  const {
    exercise,
    tasks: [task],
    ...profile
  } = profileOf('2-nobody-paged');
  const fragile = { ...profile, tasks: [{ ...task, members: ['kapacitor-2'] }], exercise: { ...exercise, causes: [] } };
  const lab = await started(fragile, context.onTestFinished);
  await lab.exercise.check();
  expect(lab.store.state.exercise.check.text).toMatch(/^After a crash of kapacitor-2, no page/);
});

test.concurrent(
  'a lab that has joined its members leaves a removed one out at its next start',
  { timeout: 300_000 },
  async (context) => {
    const lab = await started(profileOf('3-three-pages'), context.onTestFinished);
    await clients(lab)[1].send(removeMember(lab.store.state.members[0].id));
    await lab.stop();
    expect(await lab.start()).toEqual({ ok: true });
    expect(lab.store.state.members.map(({ views }) => views.length)).toEqual([1, 2, 2]);
  },
);
