import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { verdictOf } from '../../contract/verdict/verdict.ts';
import { findPrograms } from '../../system/programs.ts';
import { Lab } from '../lab.ts';
import { followFilm } from '../storage/film.ts';
import { bundledScenarios } from './bundled-scenarios.ts';
import { readScenario } from './scenario-file.ts';
import { ScenarioPlayer } from './scenario-player.ts';

const programs = findPrograms(import.meta.filename);
const slow = { timeout: 400_000 };

async function startLab(members: number) {
  const dir = mkdtempSync(join(tmpdir(), 'kl-commands-'));
  const setup = { programs, host: 'browser', scenarios: [], home: null, lockFolder: null };
  const { value: lab } = await Lab.open({ ...setup, options: { name: 'class', dir, members } });
  onTestFinished(() => lab.stop().then(() => rmSync(dir, { recursive: true })));
  expect(await lab.start()).toEqual({ ok: true });

  const player = new ScenarioPlayer(lab, []);
  const isOver = ({ scenario }) => /fulfilled|failed/.test(scenario.steps[scenario.current].state);
  const play = async (kind?: string) => {
    if (kind !== undefined) player.give({ kind });
    expect(await lab.store.until(isOver, 120_000)).toBe(true);
    return lab.store.state.scenario;
  };
  return { lab, player, play };
}

const lessonWith = (actions: string) =>
  readScenario(
    'mine',
    `{ title: T, description: D, about: 1s, topic: cpu-alerts, needs: { members: 1 }, files: { a.tick: 'stream|from()' },
       steps: [{ title: T, text: x, do: [${actions}] }] }`,
  ).value;

test('going back takes back joins and definitions, and a film has removed members but no notes', slow, async () => {
  const { lab, player, play } = await startLab(1);
  player.start((await bundledScenarios(programs.resources)).find(({ name }) => name === 'build'));
  expect((await play()).error).toBeNull();

  for (const kind of ['repeat', 'next', 'repeat', 'next', 'next', 'next', 'back', 'back', 'back']) {
    const { error, isDisturbed, terminal } = await play(kind);
    expect({ kind, error, isDisturbed }).toEqual({ kind, error: null, isDisturbed: false });
    expect(terminal.map(({ output }) => output).join()).not.toContain('already a member');
  }
  expect(lab.store.state.members).toHaveLength(3);
  expect(await player.leave({ heal: true })).toEqual({ ok: true });
  expect(lab.store.state.members.map(({ name }) => name)).toEqual(['kapacitor-1']);

  let film = '';
  onTestFinished(followFilm({ plan: lab.plan, listeners: lab.activity.listeners }, null, (text) => (film += text)));
  await expect.poll(() => film, { timeout: 60_000 }).toContain('"kind":"now"');
  expect(film).toContain('"kind":"log","line":{"member":"kapacitor-3"');
  expect(film).not.toContain('Each member has three ports');
});

test("a lesson replaces none of the user's tasks, and can't dissolve the cluster", slow, async () => {
  const { player, play } = await startLab(2);
  for (const [commands, error] of [
    [['kapacitor define cpu_high -tick a.tick'], 'a lesson may not replace it'],
    [['kapacitorctl member remove kapacitor-2', 'kapacitorctl member remove kapacitor-1'], 'so it must stay'],
    [['kapacitorctl member add kapacitor-9:9091'], 'kapacitor-9'],
  ]) {
    player.start(lessonWith(commands.map((run) => `{ run: '${run}', on: kapacitor-1 }`).join()));
    expect((await play()).error).toContain(error);
    await player.leave({ heal: true });
  }
});

test("a stop keeps the redundancy that the user has saved, and ends a lesson's options", slow, async () => {
  const { lab, player, play } = await startLab(2);
  const fileOf = (name: string) => readFileSync(join(lab.plan.dir, name, 'kapacitor.conf'), 'utf8');
  const before = fileOf('kapacitor-1');
  const configs = lab.plan.members.map(({ name }) => ({ name, text: fileOf(name).replace('ancy = 2', 'ancy = 1') }));
  expect((await lab.config.applyInTurn(configs)).value.done).toHaveLength(2);
  expect((await lab.config.read('kapacitor-1')).value.previous).toBe(before);

  const loss = '{ loss: { between: [kapacitor-1, kapacitor-2], percent: 5 } }';
  player.start(lessonWith(`{ redundancy: 2 }, { set: { cluster.gossip-members: 7 } }, ${loss}`));
  expect((await play()).error).toBeNull();
  expect(fileOf('kapacitor-2')).toContain('gossip-members = 7');
  expect(lab.store.state.links.map((link) => link.loss)).toEqual([0.05, 0.05]);

  await lab.stop();
  await lab.start();
  expect(lab.store.state.lab.plan.redundancy).toBe(1);
  expect(fileOf('kapacitor-2')).not.toContain('gossip-members');
});

const pagingLesson = (path: string, condition: string) =>
  readScenario(
    'mine',
    `title: T
description: D
about: 1s
topic: mine
needs: { members: 1 }
files:
  pager.yaml: "{ topic: mine, id: pager, kind: post, options: { url: '{inbox}${path}' } }"
  own.tick: |
    stream|from().measurement('cpu').where(lambda: "cpu" == 'cpu-total' AND "host" == 'web-03')
      |alert().id('own').crit(lambda: ${condition}).stateChangesOnly().topic('mine')
steps:
  - { title: T, text: x, do: [{ heal: all }] }
  - title: T
    text: x
    do:
      - { run: kapacitor define-topic-handler pager.yaml, on: '{first}' }
      - { run: kapacitor define own -tick own.tick -dbrp telegraf.autogen, on: '{first}' }
      - incident: { host: web-03, kind: hot }
      - { run: kapacitor enable own, on: '{first}' }
      - { wait: { is: delivered, event: own, level: CRITICAL, by: ['{first}'] }, limit: 30s, says: the page }`,
  ).value;

test('the inbox gets the OK of an open alert before its task and handler are taken back', slow, async () => {
  const { lab, player, play } = await startLab(3);
  const told = () => lab.inbox.after(0).deliveries.flatMap(({ event, level }) => (event === 'own' ? level : []));
  const page = async (path: string, condition: string) => {
    player.start(pagingLesson(path, condition), { hasAudience: false });
    await play();
    expect((await play('next')).error).toBeNull();
  };

  // This alert never recovers by itself.
  await page('/write', 'TRUE');
  expect((await play('back')).error).toBeNull();
  expect(told()).toEqual(['CRITICAL', 'OK']);
  await player.leave({ heal: true });

  await page('/pager', '"usage_idle" < 10.0');
  expect(await player.leave({ heal: true })).toEqual({ ok: true });
  expect(told()).toEqual(['CRITICAL', 'OK', 'CRITICAL', 'OK']);

  await page('', '"usage_idle" < 10.0');
  await lab.stop();
  await lab.start();
  expect(told()).toEqual(['CRITICAL', 'OK', 'CRITICAL', 'OK', 'CRITICAL', 'OK']);
});

test("Next restores the lesson's options, and the user's choice comes back afterwards", slow, async () => {
  const { lab, player, play } = await startLab(2);
  const file = () => readFileSync(join(lab.plan.dir, 'kapacitor-1', 'kapacitor.conf'), 'utf8');
  const lesson = lessonWith('{ set: { alert.delay-per-member: 8s, cluster.gossip-members: 7 } }');
  const idle = lessonWith('{ heal: links }').steps;
  player.start({ ...lesson, steps: [...lesson.steps, ...idle, ...idle] });
  await play();

  await lab.config.setOwners({ delayPerMemberMs: 1_000 });
  expect(await play('next')).toMatchObject({ error: null, isDisturbed: false });
  expect(lab.store.state.lab.plan.delayPerMemberMs).toBe(8_000);

  await lab.config.apply('kapacitor-1', file().replace('gossip-members = 7', 'gossip-members = 2'));
  expect((await play('next')).error).toBeNull();
  expect(file()).toContain('gossip-members = 7');

  await player.leave({ heal: true });
  expect(lab.store.state.lab.plan.delayPerMemberMs).toBe(1_000);
  expect(file()).toContain('gossip-members = 2');
});

test('the verdict stops blaming a clock as soon as the lab has set it right', slow, async () => {
  const { lab } = await startLab(2);
  const isBlamed = (state) => verdictOf(state).problems.some(({ code }) => code === 'clocks-differ');

  await lab.faults.memberFault('kapacitor-2', { clockAheadMs: 300_000 });
  expect(await lab.store.until(isBlamed, 120_000)).toBe(true);
  await lab.faults.memberFault('kapacitor-2', { clockAheadMs: 0 });
  expect(isBlamed(lab.store.state)).toBe(false);
});
