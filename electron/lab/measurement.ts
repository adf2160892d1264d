/**
 * Measures how a lab behaves with different settings: how much gossip traffic the idle cluster produces, and what
 * happens when a topic's first owner crashes just as an alert arrives. The old settings are restored afterwards, unless
 * the caller chooses to keep the new ones.
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { getTraffic } from '../../member/api/routes/cluster.ts';
import type { ResponseTo } from '../../member/api/routes/route.ts';
import { present } from '../../member/base/assert.ts';
import { formatVersions } from '../../member/base/format-version.ts';
import { ok, type Result } from '../../member/base/result.ts';
import { isObject } from '../../member/base/shape.ts';
import { withTomlChange, type TomlChange } from '../../member/base/toml-text.ts';
import { writeWhole } from '../system/write-whole.ts';
import { memberState } from '../watch/member-state.ts';
import { measurement, type Measurement } from '../contract/configuration.ts';
import { clearTestAlert, sendTestAlert } from './test-alert.ts';
import { applyConfig, readConfig } from './configuration.ts';
import { savedJson } from '../system/saved-file.ts';
import { clientOf, endpointOf, membersAgree, runningMembers, type LabContext } from './lab-context.ts';
import { failure, type LabError } from './lab-error.ts';
import type { Plan } from './provisioning/plan.ts';
import type { RunningLab } from './running-lab.ts';

/** The time to detect a crash varies randomly, so several crashes are measured and the median is used. */
const runs = 3;
const agreeLimitMs = 60_000;
const deadLimitMs = 60_000;
/** Members keep exchanging updates for a moment after a restart, so wait this long before measuring idle traffic. */
const calmMs = 3_000;
const restMs = 10_000;
const keptMeasurements = 50;

export const measuredPaths = [
  'alert.redundancy',
  'alert.delay-per-member',
  'cluster.gossip-interval',
  'cluster.gossip-members',
  'cluster.gossip-sync-interval',
] as const;

export interface MeasureOrder {
  readonly settings: readonly TomlChange[];
  /** Whether to keep the new settings after the measurement. */
  readonly keep: boolean;
}

export async function measure(running: RunningLab, order: MeasureOrder): Promise<Result<Measurement, LabError>> {
  const { plan } = running.context;
  const down = plan.members.find(({ name }) => memberState(running.context, name)?.process !== 'running');
  if (down !== undefined) return failure('wrong-state', `${down.name} is not running; start it, then measure`);
  if (plan.members.length < 2)
    return failure(
      'wrong-state',
      'a lab with one member cannot be measured, because no other member would notice the crash',
    );
  const old = new Map<string, string>();
  const applied = await applySettings(running, order.settings, old);
  const measured = applied.ok ? await measureNow(running) : applied;
  if (measured.ok) await keep(plan, measured.value);
  if (order.keep && measured.ok) return measured;
  const stuck: string[] = [];
  for (const [name, text] of old) {
    const restored = await applyConfig(running, name, text);
    if (!restored.ok) stuck.push(`${name} still has the new settings: ${restored.error.message}`);
  }
  if (stuck.length === 0) return measured;
  return failure('member-failed', [...(measured.ok ? [] : [measured.error.message]), ...stuck].join('; '));
}

/**
 * Applies the settings to each member, stopping at the first failure. For each member that is changed, the previous
 * text of its configuration file is saved in `old`.
 */
async function applySettings(
  running: RunningLab,
  settings: readonly TomlChange[],
  old: Map<string, string>,
): Promise<Result<void, LabError>> {
  const { plan } = running.context;
  for (const { name } of plan.members) {
    const config = await readConfig(plan, running, name);
    if (!config.ok) return config;
    const text = settings.reduce(withTomlChange, config.value.file);
    if (text === config.value.file) continue;
    const applied = await applyConfig(running, name, text);
    if (!applied.ok) return applied;
    old.set(name, config.value.file);
  }
  return ok(undefined);
}

async function measureNow(running: RunningLab): Promise<Result<Measurement, LabError>> {
  const { context } = running;
  const [first] = context.plan.members;
  const config = await readConfig(context.plan, running, present(first, 'a member').name);
  if (!config.ok) return config;
  const { values } = config.value;
  if (!(await context.store.until(() => membersAgree(context), agreeLimitMs)))
    return failure('timeout', 'the members do not agree on who is alive, so nothing was measured');
  const traffic = await restTraffic(context);
  if (!traffic.ok) return traffic;
  const topic = context.store.state.topics.find(({ handlers, owners }) => handlers > 0 && owners.length > 0)?.topic;
  const crashes = await crashRepeatedly(running, topic);
  const [asked] = runningMembers(context);
  const cleared =
    topic === undefined || asked === undefined ? null : await clearTestAlert(clientOf(context.plan, asked), topic);
  if (!crashes.ok) return crashes;
  if (cleared?.ok === false)
    context.journal.write({ kind: 'trouble', message: `The test alert is still open: ${cleared.error.message}` });
  return ok({
    at: Date.now(),
    members: context.plan.members.length,
    settings: Object.fromEntries(measuredPaths.map((path) => [path, values[path]?.text ?? ''])),
    traffic: traffic.value,
    crashes: crashes.value,
  });
}

async function crashRepeatedly(
  running: RunningLab,
  topic: string | undefined,
): Promise<Result<Measurement['crashes'], LabError>> {
  const crashes: Measurement['crashes'] = [];
  for (let run = 0; run < runs; run++) {
    const crash = await crashFirstOwner(running, topic);
    if (!crash.ok) return crash;
    crashes.push(crash.value);
  }
  return ok(crashes);
}

type TrafficCounter = keyof ResponseTo<typeof getTraffic>;

/** Measures the average traffic that a member sends while the cluster is idle. */
async function restTraffic(context: LabContext): Promise<Result<Measurement['traffic'], LabError>> {
  await delay(calmMs);
  const members = runningMembers(context);
  const from = performance.now();
  const before = await Promise.all(members.map((member) => clientOf(context.plan, member).send(getTraffic)));
  await delay(restMs);
  const after = await Promise.all(members.map((member) => clientOf(context.plan, member).send(getTraffic)));
  const seconds = (performance.now() - from) / 1_000;
  const sum = (counters: typeof after, key: TrafficCounter): number =>
    counters.reduce((total, counter) => total + (counter.ok ? counter.value[key] : 0), 0);
  const perSecond = (key: TrafficCounter): number => (sum(after, key) - sum(before, key)) / seconds / members.length;
  if ([...before, ...after].some((counter) => !counter.ok))
    return failure('unreachable', 'a member did not report how much it sends');
  return ok({
    packetsPerSecond: perSecond('packets'),
    packetBytesPerSecond: perSecond('packet-bytes'),
    // Syncs are too rare to count over such a short period, so use the average size of all syncs since the members
    // started.
    bytesPerSync: sum(after, 'syncs') === 0 ? 0 : sum(after, 'sync-bytes') / sum(after, 'syncs'),
  });
}

/**
 * Crashes the first owner of a topic, sends an alert to that topic, waits for all other members to detect the crash,
 * and restarts the owner.
 */
async function crashFirstOwner(
  running: RunningLab,
  topicName: string | undefined,
): Promise<Result<Measurement['crashes'][number], LabError>> {
  const { context } = running;
  const { store } = context;
  const topic = store.state.topics.find((one) => one.topic === topicName);
  const ownerNames = topic?.owners.map((id) => store.state.members.find((member) => member.id === id)?.name);
  const [owner, second] = ownerNames ?? [];
  // Send the test alert from the second owner, to get realistic timing. With a real alert, the second owner generates
  // the event too and sends it to the first owner, so it notices the crash right away. If another member sent the test
  // alert, the second owner would notice later, and the takeover would take an extra quarter of `delay-per-member`.
  const others = runningMembers(context).filter(({ name }) => name !== owner);
  const sender = others.find(({ name }) => name === second) ?? others[0];
  if (topic === undefined || owner === undefined || sender === undefined)
    return failure('wrong-state', 'no topic with a handler has an owner; define a handler, then measure');
  const suspectedAt = new Map<string, number>();
  const undo = store.watch(({ members }) => {
    for (const { name, views } of members) {
      const view = views.find(({ member }) => member === owner);
      if (view?.status === 'suspect' && !suspectedAt.has(name)) suspectedAt.set(name, view.since);
    }
  });
  const crashedAt = Date.now();
  const crashed = await context.supervisor.crash(owner);
  if (!crashed.ok) return failure('wrong-state', crashed.error);
  const eventAt = Date.now();
  const sent = await sendTestAlert(endpointOf(context.plan, sender), topic.topic, BigInt(eventAt) * 1_000_000n);
  const deathsOf = (): readonly (number | null)[] =>
    runningMembers(context).map(({ name }) => {
      const view = memberState(context, name)?.views.find(({ member }) => member === owner);
      return view?.status === 'dead' ? view.since : null;
    });
  const isKnown = await store.until(() => !deathsOf().includes(null), deadLimitMs);
  undo();
  const deaths = deathsOf().flatMap((at) => at ?? []);
  const delivery = (): number | undefined =>
    store.state.alerts.find((alert) => alert.topic === topic.topic && alert.event === 'test' && alert.at === eventAt)
      ?.deliveries[0]?.at;
  // Without a second owner, the alert waits until the first one is back.
  const hasSecond = topic.owners.length > 1;
  const limitMs = topic.owners.length * context.plan.delayPerMemberMs + 10_000;
  if (hasSecond) await store.until(() => delivery() !== undefined, limitMs);
  const deliveredAt = hasSecond ? delivery() : undefined;
  const started = await running.startMember(owner);
  if (!started.ok) return started;
  if (!sent.ok) return failure('refused', `the test alert was not sent: ${sent.error}`);
  if (!isKnown) return failure('timeout', `${owner} was not declared dead within ${deadLimitMs / 1_000} s`);
  await store.until(() => membersAgree(context), agreeLimitMs);
  const suspicions = [...suspectedAt.values()];
  return ok({
    deadAfterMs: Math.max(...deaths) - crashedAt,
    deliveredAfterMs: deliveredAt === undefined ? null : deliveredAt - eventAt,
    newsAfterMs: suspicions.length < 2 ? null : Math.max(...suspicions) - Math.min(...suspicions),
  });
}

const measurementsFile = (plan: Plan): string => join(plan.dir, 'measurements.json');

/** Earlier measurements of this lab, oldest first. */
export async function pastMeasurements(plan: Plan): Promise<Measurement[]> {
  const json = savedJson(measurementsFile(plan), 'measurements');
  if (!json.ok) throw new Error(json.error.message);
  // Release 0.1.0 saved the bare list.
  return z.array(measurement).parse(isObject(json.value) ? json.value['measurements'] : (json.value ?? []));
}

async function keep(plan: Plan, measured: Measurement): Promise<void> {
  const all = [...(await pastMeasurements(plan)), measured].slice(-keptMeasurements);
  await writeWhole(
    measurementsFile(plan),
    `${JSON.stringify({ version: formatVersions.measurements, measurements: all })}\n`,
  );
}
