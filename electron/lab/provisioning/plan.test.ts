import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import toml from '@iarna/toml';
import { present } from '../../../member/base/errors/assert.ts';
import { memberConfig } from './member-config.ts';
import { parseMemberSetting } from './member-setting.ts';
import { addMember, makePlan, portsOf, storedPlan, storedPlanSchema, type Plan, type PlanOptions } from './plan.ts';

const options: PlanOptions = { name: 'triangle-mon', dir: '/labs/triangle-mon' };
const plan = (extra: Partial<PlanOptions> = {}, saved: Plan | null = null, taken: [number, string][] = []): Plan => {
  const made = makePlan({ ...options, ...extra }, saved, new Map(taken), 'secret');
  if (!made.ok) throw new Error(made.error);
  return made.value;
};

describe('plan', () => {
  test('by default: three members on 19090 to 19098, redundancy 2, 2 s, generator', () => {
    expect(plan()).toEqual({
      version: 1,
      name: 'triangle-mon',
      dir: '/labs/triangle-mon',
      members: [
        { name: 'kapacitor-1', gossip: 19_090, rpc: 19_091, api: 19_092 },
        { name: 'kapacitor-2', gossip: 19_093, rpc: 19_094, api: 19_095 },
        { name: 'kapacitor-3', gossip: 19_096, rpc: 19_097, api: 19_098 },
      ],
      inboxPort: 19_080,
      influx: null,
      redundancy: 2,
      delayPerMemberMs: 2_000,
      data: { kind: 'generator' },
      engine: { kind: 'bundled' },
      settings: [],
      isSandboxed: false,
      redirectsOutsideAlerts: true,
      secret: 'secret',
      portNotes: [],
    });
  });

  test('names a port in use, its holder, and the port used instead', () => {
    const made = plan({}, null, [[19_091, 'kafka (pid 2114)']]);
    expect([made.members[0], made.portNotes]).toEqual([
      { name: 'kapacitor-1', gossip: 19_090, rpc: 19_092, api: 19_093 },
      [{ port: 19_091, holder: 'kafka (pid 2114)', instead: 19_092 }],
    ]);
  });

  test('a saved plan keeps its ports, and replaces only those that are in use now', () => {
    const saved = plan();
    expect(plan({}, saved)).toEqual(saved);
    const again = plan({}, saved, [[19_094, 'unknown process']]);
    expect(again.members[1]).toEqual({ name: 'kapacitor-2', gossip: 19_093, rpc: 19_099, api: 19_095 });
    expect(again.portNotes).toEqual([{ port: 19_094, holder: 'unknown process', instead: 19_099 }]);
  });

  test('a plan can enlarge a lab but not shrink it', () => {
    const saved = plan();
    expect(plan({ members: 4 }, saved).members.slice(0, 3)).toEqual(saved.members);
    expect(makePlan({ ...options, members: 2 }, saved, new Map(), 'secret')).toMatchObject({
      ok: false,
      error: expect.stringContaining('has 3 members, not 2'),
    });
    expect(addMember(saved, new Map([[19_100, 'sshd (pid 1)']]))).toMatchObject({
      ok: true,
      value: { member: { name: 'kapacitor-4', gossip: 19_099, rpc: 19_101, api: 19_102 } },
    });
  });

  test('a lab with copied definitions keeps alerts inside the lab and refuses other engines', () => {
    const saved = plan({ isSandboxed: true });
    expect(plan({ isSandboxed: false }, saved).isSandboxed).toBe(true);
    const engine = { kind: 'path', path: '/usr/bin/kapacitord' } as const;
    expect(makePlan({ ...options, engine }, saved, new Map(), 'secret')).toMatchObject({
      ok: false,
      error: expect.stringContaining('cannot combine --engine with copied tasks'),
    });
  });

  test('the two safety switches are stored under their released names', () => {
    const made = plan({ isSandboxed: true, redirectsOutsideAlerts: false });
    expect(storedPlan(made)).toMatchObject({ keepsAlerts: true, catchesAlerts: false });
    expect(storedPlanSchema.parse(storedPlan(made))).toEqual(made);
  });

  test('a plan saved by an earlier version still opens', () => {
    const { keepsAlerts: _, catchesAlerts: __, secret: ___, ...earlier } = storedPlan(plan());
    const opened = storedPlanSchema.parse(earlier);
    // A lab created by an earlier version does not redirect alerts to the inbox, because its handlers may be sending to
    // real targets on purpose.
    expect(plan({}, opened)).toEqual({ ...plan(), redirectsOutsideAlerts: false });
  });

  test('whatever ports are in use, the planned ones are distinct, free and unchanged after saving', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 20 }),
        fc.array(fc.integer({ min: 19_050, max: 19_180 })),
        fc.constantFrom('generator', 'spawn'),
        (members, busy, kind) => {
          const taken = busy.map((number): [number, string] => [number, 'x']);
          const made = plan({ members, data: { kind: kind === 'spawn' ? 'spawn' : 'generator' } }, null, taken);
          const ports = portsOf(made).map(({ port }) => port);
          expect(new Set(ports).size).toBe(ports.length);
          expect(ports.filter((port) => busy.includes(port))).toEqual([]);
          expect(plan({}, storedPlanSchema.parse(JSON.parse(JSON.stringify(storedPlan(made)))), taken)).toMatchObject({
            members: made.members,
            inboxPort: made.inboxPort,
          });
        },
      ),
    );
  });
});

describe("a member's configuration", () => {
  const config = (made: Plan, member = 0) => memberConfig(made, present(made.members[member], 'member'));
  const parsed = (made: Plan, member = 0) => {
    const text = config(made, member);
    if (!text.ok) throw new Error(text.error);
    return toml.parse(text.value);
  };

  test('D2: binds everything to 127.0.0.1', () => {
    expect(parsed(plan(), 1)).toMatchObject({
      hostname: '127.0.0.1',
      data_dir: '/labs/triangle-mon/kapacitor-2/data',
      http: { 'bind-address': '127.0.0.1:19095', 'owner-secret': 'secret', 'page-url': 'http://127.0.0.1:19095' },
      cluster: { 'bind-address': '127.0.0.1:19093' },
      rpc: { 'bind-address': '127.0.0.1:19094' },
      alert: { redundancy: 2, 'delay-per-member': '2s' },
      stats: { enabled: false },
      influxdb: [{ enabled: false }],
    });
  });

  const set = (...texts: string[]) =>
    texts.map((text) => {
      const setting = parseMemberSetting(text);
      if (!setting.ok) throw new Error(setting.error);
      return setting.value;
    });

  test('the inbox switch decides what members send to the inbox, but a lab with copied definitions sends everything', () => {
    const inbox = 'http://127.0.0.1:19080';
    const alertOf = (part: Parameters<typeof plan>[0]): unknown => parsed(plan(part))['alert'];
    expect(alertOf({})).toMatchObject({ 'redirect-to': inbox, 'redirect-only-outside': true });
    expect(alertOf({ redirectsOutsideAlerts: false })).not.toHaveProperty('redirect-to');
    const settings = set('all.alert.redirect-to=""', 'all.alert.redirect-only-outside=true');
    const kept = { 'redirect-to': inbox, 'redirect-only-outside': false };
    expect(alertOf({ isSandboxed: true, settings })).toMatchObject(kept);
  });

  test("with the lab's own influxd, members subscribe in server mode", () => {
    expect(parsed(plan({ data: { kind: 'spawn' } }))['influxdb']).toEqual([
      expect.objectContaining({ enabled: true, urls: ['http://127.0.0.1:19060'], 'subscription-mode': 'server' }),
    ]);
  });

  test('--set changes one member, or all', () => {
    const made = plan({
      settings: set('kapacitor-2.alert.redundancy=3', 'all.logging.level=DEBUG', 'all.influxdb.0.timeout=5s'),
    });
    expect(parsed(made, 0)).toMatchObject({
      alert: { redundancy: 2 },
      logging: { level: 'DEBUG' },
      influxdb: [{ timeout: '5s' }],
    });
    expect(parsed(made, 1)).toMatchObject({ alert: { redundancy: 3 } });
  });

  test('--set without a member changes all members', () => {
    expect(set('alert.redundancy=3', 'influxdb.0.timeout=5s', 'hostname=here')).toEqual(
      set('all.alert.redundancy=3', 'all.influxdb.0.timeout=5s', 'all.hostname=here'),
    );
    expect(parseMemberSetting('redundancy=3')).toMatchObject({ ok: false });
  });

  test('a number adds a section to a list, if it is the next free one', () => {
    const settings = set('slack.0.workspace=a', 'slack.0.default=true', 'slack.1.workspace=b');
    expect(parsed(plan({ settings }), 0)).toMatchObject({
      slack: [{ workspace: 'a', default: true }, { workspace: 'b' }],
    });
    expect(config(plan({ settings: set('slack.1.workspace=b') }))).toMatchObject({
      ok: false,
      error: expect.stringContaining('slack.1 is not a section'),
    });
  });

  test("refuses a wrong value with the member's own message, before any file is written", () => {
    expect(config(plan({ settings: set('all.cluster.roles=["cook"]') }))).toMatchObject({
      ok: false,
      error: expect.stringContaining('roles'),
    });
    expect(config(plan({ settings: set('all.alert.redundancy.deep=1') }))).toMatchObject({
      ok: false,
      error: expect.stringContaining('is not a section'),
    });
    expect(parseMemberSetting('redundancy')).toMatchObject({ ok: false });
  });
});
