import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { present } from '../../member/base/errors/assert.ts';
import { httpCall } from '../watch/http-call.ts';
import { memberState } from '../watch/member-state.ts';
import { hasInfluxd, startInfluxd } from '../../member/daemon/testing/influxd-process.ts';
import { dropSubscriptions, readSubscriptions } from './data/influx-subscriptions.ts';
import { savePlan } from './storage/lab-files.ts';
import { apiOf } from './lab-context.ts';
import { Lab } from './lab.ts';
import type { PlanOptions } from './provisioning/plan.ts';
import { processLetter } from './processes/process-start.ts';
import type { Programs } from '../system/programs.ts';
import { bundled } from './testing/bundle.ts';
import { bundledScenarios } from './scenarios/bundled-scenarios.ts';
import { ScenarioPlayer } from './scenarios/scenario-player.ts';
import { until } from '../../member/io/testing/until.ts';
import type { HostState } from '../contract/state.ts';
import { healthyLink } from '../../member/api/link-settings.ts';

let programs: Programs;
beforeAll(async () => {
  const [kapacitord, watchdog, labStore] = await Promise.all(
    ['electron/lab/testing/fake-member.ts', 'electron/watchdog.ts', 'electron/authoring/programs/lab-store.ts'].map(
      bundled,
    ),
  );
  const resources = fileURLToPath(new URL('../../resources', import.meta.url));
  programs = {
    kapacitord: kapacitord ?? '',
    kapacitor: '',
    kapacitorctl: '',
    jobs: '',
    labStore: labStore ?? '',
    lab: '',
    watchdog: watchdog ?? '',
    renderer: '',
    resources,
    version: '0',
  };
});

let dir = '';
let lab: Lab;
async function openLab(extra: Partial<PlanOptions> = {}): Promise<Lab> {
  const options = { name: 'test', dir, delayPerMemberMs: 2_000, ...extra };
  const opened = await Lab.open({ options, programs, host: 'browser', scenarios: [], home: null, lockFolder: null });
  if (!opened.ok) throw new Error(opened.error);
  return opened.value;
}
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'lab-test-'));
  lab = await openLab();
});
afterEach(async () => {
  await lab.stop();
  rmSync(dir, { recursive: true, force: true });
});

const views = () =>
  lab.store.state.members.map(
    ({ name, views }) => [name, views.map(({ member, status }) => `${member} ${status}`).sort()] as const,
  );
const alertWith = (condition: (alert: Lab['store']['state']['alerts'][number]) => boolean, limitMs = 20_000) =>
  lab.store.until(({ alerts }) => alerts.some(condition), limitMs);

describe('a lab with fake members', () => {
  test('starts, agrees, loses and regains a member, grows and shrinks, and stops without leaving anything behind', async () => {
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    const all = ['kapacitor-1 alive', 'kapacitor-2 alive', 'kapacitor-3 alive'];
    expect(views()).toEqual([
      ['kapacitor-1', all],
      ['kapacitor-2', all],
      ['kapacitor-3', all],
    ]);
    expect(lab.store.state.lab.steps.map(({ id, state }) => `${id} ${state}`)).toEqual([
      'ports done',
      'inbox done',
      'member:kapacitor-1 done',
      'member:kapacitor-2 done',
      'member:kapacitor-3 done',
      'join done',
      'samples done',
      'data done',
    ]);
    const id = memberState(lab, 'kapacitor-2')?.id;
    // Start watching for both statuses before the crash, because the member may already have gone from suspect to dead
    // by the time `lab.crash` returns.
    const suspect = lab.store.until(
      ({ members }) =>
        members[0]?.views.some(
          (view) => view.member === 'kapacitor-2' && view.status === 'suspect' && view.deadAt !== null,
        ) ?? false,
      15_000,
    );
    const dead = lab.store.until(
      ({ members }) =>
        members[2]?.views.some((view) => view.member === 'kapacitor-2' && view.status === 'dead') ?? false,
      15_000,
    );
    await lab.faults.crash('kapacitor-2');
    expect(lab.store.state.faults).toMatchObject([{ kind: 'crash', members: ['kapacitor-2'] }]);
    expect(await Promise.all([suspect, dead])).toEqual([true, true]);
    expect(await lab.faults.undo()).toEqual({ ok: true, value: 'kapacitor-2 has been restarted.' });
    expect(memberState(lab, 'kapacitor-2')).toMatchObject({ id, process: 'running' });
    expect(lab.store.state.faults).toEqual([]);

    expect(await lab.members.add()).toEqual({ ok: true, value: 'kapacitor-4' });
    expect(await lab.store.until(({ members }) => members.every((member) => member.views.length === 4), 20_000)).toBe(
      true,
    );
    expect(await lab.members.remove('kapacitor-4')).toEqual({ ok: true, value: { left: null } });
    expect(
      await lab.store.until(
        ({ members }) => members.length === 3 && members.every((member) => member.views.length === 3),
        20_000,
      ),
    ).toBe(true);

    const pids = lab.store.state.members.map(({ pid }) => present(pid, 'pid'));
    await lab.faults.freeze('kapacitor-3');
    await lab.stop();
    expect(lab.store.state.lab.status).toBe('stopped');
    expect(pids.map(processLetter).filter((letter) => letter !== '' && letter !== 'Z')).toEqual([]);
    const journal = readFileSync(join(dir, 'journal.jsonl'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { kind: string });
    expect(journal.filter(({ kind }) => kind === 'trouble')).toEqual([]);
    expect(new Set(journal.map(({ kind }) => kind))).toEqual(
      new Set(['format', 'lab', 'process', 'observation', 'command', 'state', 'change']),
    );
  });

  test('starts again as it was stopped, whatever options it was first planned with', async () => {
    const names = (): string[] => lab.store.state.members.map(({ name }) => name);
    await lab.replan({ members: 3, data: { kind: 'none' }, delayPerMemberMs: 700 });
    await lab.start();
    await lab.members.remove('kapacitor-2');
    await lab.running?.data.setPaused({ isPaused: false });
    await lab.stop();
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    expect(names()).toEqual(['kapacitor-1', 'kapacitor-3']);
    expect(lab.plan).toMatchObject({ data: { kind: 'generator' }, delayPerMemberMs: 700 });
    await lab.members.add();
    await lab.stop();
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    expect(names()).toEqual(['kapacitor-1', 'kapacitor-3', 'kapacitor-4']);
  });

  test('notices a deleted folder; a member then says why it cannot start, and the lab can be started again', async () => {
    await lab.start();
    await lab.faults.crash('kapacitor-2');
    rmSync(dir, { recursive: true });
    expect(await lab.store.until((state) => state.lab.error !== null, 20_000)).toBe(true);
    expect(lab.store.state.lab).toMatchObject({
      status: 'running',
      error: {
        message: `The folder of this lab, ${dir}, was deleted. Stop the lab and start it again to get a new one.`,
      },
    });
    expect(await lab.faults.startMember('kapacitor-2')).toMatchObject({
      ok: false,
      error: {
        message: `kapacitor-2 did not start: its folder ${join(dir, 'kapacitor-2')} was deleted. Stop the lab and start it again.`,
      },
    });
    await lab.stop();
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    expect(lab.store.state.lab).toMatchObject({ status: 'running', error: null });
  });

  test('a hot host causes one alert that is delivered once, by the second owner if the first is gone', async () => {
    await lab.start();
    await lab.store.until(({ topics }) => topics.length > 0, 10_000);
    const owners = present(lab.store.state.topics[0], 'topic').owners.map(
      (id) => lab.store.state.members.find((one) => one.id === id)?.name,
    );
    await lab.faults.incident('web-03', 'hot');
    expect(
      await alertWith(
        ({ outcome, level, deliveries }) => outcome === 'once' && level === 'CRITICAL' && deliveries.length === 1,
      ),
    ).toBe(true);
    expect(lab.store.state.alerts[0]).toMatchObject({
      event: 'cpu_high:web-03',
      deliveries: [{ member: owners[0] }],
      latencyMs: expect.any(Number),
    });
    await lab.faults.incident('web-03', null);
    await alertWith(({ level, deliveries }) => level === 'OK' && deliveries.length === 1);

    await lab.faults.crash(present(owners[0], 'first owner'));
    await lab.faults.incident('web-05', 'hot');
    expect(await alertWith(({ event, deliveries }) => event === 'cpu_high:web-05' && deliveries.length === 1)).toBe(
      true,
    );
    const alert = present(
      lab.store.state.alerts.find(({ event }) => event === 'cpu_high:web-05'),
      'alert',
    );
    expect(alert).toMatchObject({ outcome: 'once', deliveries: [{ member: owners[1] }] });
    expect(alert.latencyMs).toBeGreaterThanOrEqual(1_980);
    expect(alert.steps.map(({ did }) => did)).toEqual(
      expect.arrayContaining(['published', 'received', 'waiting', 'took-over', 'handled']),
    );
    const deliveries = await httpCall(`${lab.store.state.lab.inbox ?? ''}/deliveries`);
    expect(deliveries.ok && JSON.parse(deliveries.value.body)).toMatchObject({
      deliveries: [{ topic: 'cpu-alerts', id: 'cpu_high:web-03', count: 1 }, {}, {}],
    });

    const outcomes = () =>
      lab.store.state.alerts.map(({ key, outcome, deliveries }) => [key, outcome, deliveries] as const);
    const before = outcomes();
    await lab.stop();
    // Another host process opens the lab.
    lab = await openLab();
    await lab.start();
    expect(outcomes()).toEqual(before);
    expect(lab.store.state.lab.deliveries).toBe(before.reduce((sum, [, , sent]) => sum + sent.length, 0));
    const faults = (await lab.activity.past()).changes.flatMap(({ change }) =>
      change.part === 'faults' ? change.value : [],
    );
    expect(faults).toMatchObject([{ kind: 'crash', members: [owners[0]] }]);
  });

  test('link faults reach the member that sends, survive its restart, and are healed together', async () => {
    await lab.start();
    const lines: string[] = [];
    lab.activity.followLog('kapacitor-1', ({ text }) => lines.push(text));
    const cut = { ...healthyLink, cut: true };
    const both = [
      { from: 'kapacitor-1', to: 'kapacitor-2' },
      { from: 'kapacitor-2', to: 'kapacitor-1' },
    ];
    await lab.faults.linkFault(both, cut);
    expect(lab.store.state.faults).toMatchObject([{ kind: 'cut', members: ['kapacitor-1', 'kapacitor-2'] }]);
    await lab.faults.stopMember('kapacitor-1');
    await lab.faults.startMember('kapacitor-1');
    const told = () => lines.filter((line) => line.includes('kind=link-faults') && line.includes('"cut":true')).length;
    await until(() => told() >= 2);
    expect(await lab.faults.heal()).toEqual({ ok: true, value: 1 });
    expect([lab.store.state.faults, lab.store.state.links]).toEqual([[], []]);
    expect(lab.store.state.commands.map(({ line, outcome }) => `${line}: ${outcome}`)).toEqual([
      'kapacitor-lab fault cut kapacitor-1 kapacitor-2: done',
      'kapacitor-lab fault stop kapacitor-1: done',
      'kapacitor-lab fault start kapacitor-1: done',
      'kapacitor-lab fault heal: done',
    ]);
  });

  test('once prepared for an import, a lab keeps alerts inside the lab, even after a restart or a change of ports', async () => {
    await lab.start();
    const lines: string[] = [];
    lab.activity.followLog('kapacitor-2', ({ text }) => lines.push(text));
    await lab.faults.stopMember('kapacitor-1');
    expect(await lab.inbox.prepareImport('http://h:9092')).toMatchObject({
      ok: false,
      error: { message: 'kapacitor-1 is stopped; kapacitor-lab fault heal brings it back' },
    });
    expect(lab.plan.isSandboxed).toBe(false);
    await lab.faults.startMember('kapacitor-1');
    // The addresses contain the lab's secret as a password. The importing process may run in a container, where the
    // operating system can't tell the member which user is calling.
    const members = lab.store.state.members.map(({ name, api }) => ({
      name,
      api: expect.stringMatching(new RegExp(`^${api.replace('http://', 'http://lab:[\\w-]{43}@')}$`)),
    }));
    expect(await lab.inbox.prepareImport('http://h:9092')).toEqual({ ok: true, value: { members } });
    const inbox = lab.store.state.lab.inbox ?? '';
    await until(() =>
      lines.some((line) => line.includes('kind=redirect-alerts') && line.includes('"onlyOutside":false')),
    );
    const config = () => readFileSync(join(dir, 'kapacitor-2', 'kapacitor.conf'), 'utf8');
    expect(config()).toContain(`redirect-to = "${inbox}"`);
    await lab.stop();
    expect(await lab.replan({}, true)).toEqual({ ok: true, value: undefined });
    await lab.start();
    expect([lab.store.state.lab.plan.keepsAlerts, config().includes('redirect-to')]).toEqual([true, true]);
    await lab.stop();
    lab = await openLab();
    expect(lab.plan.isSandboxed).toBe(true);
  });

  test('a lab without data starts sample data on request and remembers that setting; its processes are measured', async () => {
    lab = await openLab({ members: 1, data: { kind: 'none' } });
    await lab.start();
    expect(lab.store.state.data.hosts).toEqual([]);
    const data = lab.running?.data;
    expect(await data?.setPaused({ isPaused: false })).toEqual({ ok: true, value: undefined });
    expect(await lab.store.until((state) => state.data.pointsPerSecond === 42, 10_000)).toBe(true);
    await lab.store.until(() => data?.taken.some(({ taken }) => taken.length > 0) === true, 10_000);
    expect(data?.taken).toMatchObject([{ name: 'kapacitor-1' }]);
    expect(data?.taken[0]?.taken[0]).toEqual({ second: expect.any(Number), points: 42 });
    const isMeasured = (name: string) => (state: HostState) =>
      state.processes.some((one) => one.name === name && one.cpu !== null && one.memoryBytes !== null);
    expect(await lab.store.until(isMeasured('kapacitor-1'), 10_000)).toBe(true);
    expect(isMeasured('host')(lab.store.state)).toBe(true);
    await lab.stop();
    lab = await openLab();
    expect(lab.plan.data.kind).toBe('generator');
  });

  test.skipIf(!hasInfluxd)(
    'marks the subscriptions of a real InfluxDB, and drops only those that are named',
    async () => {
      lab = await openLab({ members: 2 });
      await lab.start();
      expect(await lab.members.add()).toEqual({ ok: true, value: 'kapacitor-3' });
      const [first, , removed] = lab.plan.members.map(apiOf);
      expect((await lab.members.remove('kapacitor-3')).ok).toBe(true);
      const influx = await startInfluxd();
      onTestFinished(() => influx.dispose());
      await influx.query('CREATE DATABASE telegraf');
      const own = `kapacitor-${memberState(lab, 'kapacitor-1')?.id ?? ''}`;
      const leadsTo = { [own]: first, twice: first, left: removed, stranger: 'http://127.0.0.1:1' };
      for (const [name, address] of Object.entries(leadsTo))
        await influx.query(`CREATE SUBSCRIPTION "${name}" ON "telegraf"."autogen" DESTINATIONS ANY '${address ?? ''}'`);
      const states = async (): Promise<unknown> => {
        const read = await readSubscriptions(lab, influx.url);
        if (!read.ok) throw new Error(read.error.message);
        return Object.fromEntries(
          read.value.subscriptions.map(({ name, state, isSafeToDrop }) => [name, [state, isSafeToDrop]]),
        );
      };
      expect(await states()).toEqual({
        [own]: ['receives', false],
        twice: ['duplicate', true],
        left: ['stale', true],
        stranger: ['unreachable', false],
      });
      const place = { database: 'telegraf', retentionPolicy: 'autogen' };
      const dropped = ['twice', 'left'].map((name) => ({ ...place, name }));
      expect(await dropSubscriptions(lab, { url: influx.url, subscriptions: dropped })).toEqual({ ok: true, value: 2 });
      expect(await states()).toEqual({ [own]: ['receives', false], stranger: ['unreachable', false] });
      expect(lab.store.state.commands.at(-1)?.line).toMatch(
        /^influx -host 127\.0\.0\.1 -port \d+ -execute 'DROP SUBSCRIPTION "left"/,
      );
    },
    40_000,
  );

  test('edits to kapacitor.conf survive member and lab restarts; the lab resets only the settings it manages', async () => {
    await lab.start();
    const file = () => readFileSync(join(dir, 'kapacitor-2', 'kapacitor.conf'), 'utf8');
    const pid = memberState(lab, 'kapacitor-2')?.pid;
    const changed = `${file().replace('level = "INFO"', 'level = "DEBUG"')}# mine\n`;
    expect(await lab.config.apply('kapacitor-2', changed)).toEqual({ ok: true, value: { isRunning: true } });
    expect([file(), memberState(lab, 'kapacitor-2')?.process]).toEqual([changed, 'running']);
    expect(memberState(lab, 'kapacitor-2')?.pid).not.toBe(pid);
    expect(lab.store.state.commands.at(-1)).toMatchObject({
      line: 'kapacitor-lab config kapacitor-2 logging.level=DEBUG',
      outcome: 'done',
    });
    await lab.faults.stopMember('kapacitor-3');
    const third = `${readFileSync(join(dir, 'kapacitor-3', 'kapacitor.conf'), 'utf8')}# mine\n`;
    expect(await lab.config.apply('kapacitor-3', third)).toEqual({ ok: true, value: { isRunning: false } });
    const { api } = present(lab.plan.members[1], 'member');
    await lab.stop();
    const squatter = createServer().listen(api, '127.0.0.1');
    lab = await openLab({ redundancy: 1 });
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    const moved = present(lab.plan.members[1], 'member').api;
    expect(moved).not.toBe(api);
    expect(file()).toBe(changed.replaceAll(`:${api}"`, `:${moved}"`).replace('redundancy = 2', 'redundancy = 1'));
    await new Promise((resolve) => squatter.close(resolve));
  });

  test('a new redundancy also reaches a kapacitor.conf that the user has edited', async () => {
    await lab.start();
    const file = () => readFileSync(join(dir, 'kapacitor-2', 'kapacitor.conf'), 'utf8');
    const edited = `${file()}# mine\n`;
    await lab.config.apply('kapacitor-2', edited);
    expect(await lab.config.setOwners({ redundancy: 3 })).toEqual({ ok: true, value: undefined });
    expect(file()).toBe(edited.replace('redundancy = 2', 'redundancy = 3'));
  });

  test('shows the redundancy that is in force, which is the largest of the members', async () => {
    await lab.start();
    const file = readFileSync(join(dir, 'kapacitor-2', 'kapacitor.conf'), 'utf8');
    await lab.config.apply('kapacitor-2', file.replace('redundancy = 2', 'redundancy = 3'));
    expect([lab.plan.redundancy, lab.store.state.lab.plan.redundancy]).toEqual([2, 3]);
  });

  test('names the crashed member whose redundancy stays in force, until it runs again', async () => {
    await lab.start();
    const shown = () => [lab.store.state.lab.plan.redundancy, lab.store.state.lab.plan.overruled];
    await lab.faults.crash('kapacitor-2');
    await lab.config.setOwners({ redundancy: 1 });
    expect(shown()).toEqual([2, [{ setting: 'redundancy', chosen: 1, by: ['kapacitor-2'] }]]);
    await lab.faults.startMember('kapacitor-2');
    expect(shown()).toEqual([1, undefined]);
  });

  test('refuses an invalid value, or a change to a setting the lab manages, before writing any file', async () => {
    await lab.start();
    const file = readFileSync(join(dir, 'kapacitor-1', 'kapacitor.conf'), 'utf8');
    const refusal = async (text: string) => {
      const applied = await lab.config.apply('kapacitor-1', text);
      return applied.ok ? null : applied.error.message;
    };
    const { api } = present(lab.plan.members[0], 'member');
    expect(await refusal(file.replace('"2s"', '"2"'))).toBe(
      '[alert] delay-per-member = "2": must be a duration such as "10s" or "1m30s"',
    );
    expect(await refusal(file.replace(`:${api}"`, ':1"'))).toBe(
      `[http] bind-address = "127.0.0.1:1": must be "127.0.0.1:${api}", because the lab sets it`,
    );
    expect(readFileSync(join(dir, 'kapacitor-1', 'kapacitor.conf'), 'utf8')).toBe(file);
  });

  test('the inbox switch applies to running members and survives a restart', async () => {
    await lab.start();
    const lines: string[] = [];
    lab.activity.followLog('kapacitor-2', ({ text }) => lines.push(text));
    const config = () => readFileSync(join(dir, 'kapacitor-2', 'kapacitor.conf'), 'utf8');
    expect([lab.plan.redirectsOutsideAlerts, config().includes('redirect-only-outside = true')]).toEqual([true, true]);
    expect(await lab.inbox.redirectOutsideAlerts(false)).toEqual({ ok: true, value: undefined });
    await until(() => lines.some((line) => line.includes('kind=redirect-alerts')));
    expect(config()).not.toContain('redirect-to');
    await lab.stop();
    lab = await openLab();
    expect(lab.plan.redirectsOutsideAlerts).toBe(false);
    await lab.start();
    expect(config()).not.toContain('redirect-to');
    expect(await lab.inbox.prepareImport('http://h:9092')).toMatchObject({ ok: true });
    expect(await lab.inbox.redirectOutsideAlerts(false)).toMatchObject({ ok: false, error: { code: 'refused' } });
  });

  test('actions on missing members are refused with a code and change nothing', async () => {
    expect(await lab.faults.crash('kapacitor-1')).toMatchObject({ ok: false, error: { code: 'wrong-state' } });
    await lab.start();
    expect(await lab.faults.crash('kapacitor-9')).toMatchObject({ ok: false, error: { code: 'not-found' } });
    expect(await lab.faults.incident('web-99', 'hot')).toMatchObject({ ok: false, error: { code: 'not-found' } });
    expect(await lab.faults.linkFault([{ from: 'kapacitor-1', to: 'kapacitor-1' }], null)).toMatchObject({
      ok: false,
      error: { code: 'invalid-input' },
    });
    expect(await lab.start()).toMatchObject({ ok: false, error: { code: 'wrong-state' } });
    expect(lab.store.state.faults).toEqual([]);
  });

  test('requesting the same thing twice, as with a double click, does it once and succeeds', async () => {
    await lab.start();
    const twice = async (act: () => Promise<{ ok: boolean }>) =>
      (await Promise.all([act(), act()])).map(({ ok }) => ok);
    expect(await twice(() => lab.faults.crash('kapacitor-2'))).toEqual([true, true]);
    expect(await lab.faults.crash('kapacitor-2')).toMatchObject({ ok: true });
    expect(await twice(() => lab.faults.startMember('kapacitor-2'))).toEqual([true, true]);
    expect(await lab.faults.thaw('kapacitor-2')).toMatchObject({ ok: true });
    expect([lab.store.state.faults, await lab.faults.undo()]).toEqual([[], { ok: true, value: null }]);
    const added = await Promise.all([lab.members.add(), lab.members.add()]);
    expect(added.map((result) => result.ok && result.value)).toEqual(['kapacitor-4', 'kapacitor-5']);
    const player = new ScenarioPlayer(lab, await bundledScenarios(programs.resources));
    const failover = present(player.library.find('failover').value, 'the failover scenario');
    expect([player.start(failover), player.start(failover)]).toMatchObject([{ ok: true }, { ok: true }]);
    expect(lab.store.state.scenario).toMatchObject({ name: 'failover', current: 0 });
    await player.leave({ heal: true });
  });

  test('a port that is taken between plan and start is named, and the lab uses another one', async () => {
    const port = present(lab.plan.members[1], 'member').api;
    const thieves: Server[] = [];
    const undo = lab.store.watch(({ lab: { status } }) => {
      if (status === 'starting' && thieves.length === 0) thieves.push(createServer().listen(port, '127.0.0.1'));
    });
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    undo();
    const noted = lab.store.state.lab.plan.portNotes.find((note) => note.port === port);
    expect(noted?.holder).toMatch(new RegExp(`\\(pid ${process.pid}\\)$`));
    expect(lab.plan.members[1]?.api).toBe(noted?.instead);
    await new Promise((resolve) => thieves[0]?.close(resolve));
  });

  test('a cancelled start leaves nothing behind and can be repeated with the same ports', async () => {
    const ports = lab.plan.members;
    const starting = lab.start();
    await lab.store.until(({ lab: { status }, members }) => status === 'starting' && members[0]?.pid !== null, 20_000);
    lab.cancel();
    expect(await starting).toMatchObject({ ok: false });
    expect(lab.store.state.lab.status).toBe('planned');
    expect(lab.store.state.members).toEqual([]);
    expect(await lab.start()).toEqual({ ok: true, value: undefined });
    expect(lab.plan.members).toMatchObject(ports);
  });
});

test('choosing other ports keeps the names and settings of a saved lab', async () => {
  const members = [{ name: 'kapacitor-4', gossip: 1, rpc: 2, api: 3 }];
  await savePlan({ ...lab.plan, members, redundancy: 5, data: { kind: 'none' } });
  await lab.replan({}, true);
  expect(lab.plan).toMatchObject({ members: [{ name: 'kapacitor-4' }], redundancy: 5, data: { kind: 'none' } });
  expect(lab.plan.members[0]?.api).toBeGreaterThan(19_000);
});
