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
import { present } from '../../member/base/errors/assert.ts';
import { formatVersions } from '../../member/base/files/format-version.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import { isObject } from '../../member/base/values/shape.ts';
import { withTomlChange, type TomlChange } from '../../member/base/config/toml-text.ts';
import { writeWhole } from '../system/write-whole.ts';
import { memberState } from '../watch/member-state.ts';
import { measurement, type Measurement } from '../contract/configuration.ts';
import { agreeLimitMs, measureCrashes } from './crash-measurement.ts';
import { clearTestAlert } from './test-alert.ts';
import { applyConfig, readConfig } from './configuration.ts';
import { savedJson } from '../system/saved-file.ts';
import { clientOf, membersAgree, runningMembers, type LabContext } from './lab-context.ts';
import { failure, type LabError } from './lab-error.ts';
import type { Plan } from './provisioning/plan.ts';
import type { RunningLab } from './running-lab.ts';

/** Members keep exchanging updates for a moment after a restart, so wait this long before measuring idle traffic. */
const settleMs = 3_000;
const idleMs = 10_000;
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

  const oldFiles = new Map<string, string>();
  const applied = await applySettings(running, order.settings, oldFiles);
  const measured = applied.ok ? await measureNow(running) : applied;
  if (measured.ok) await saveMeasurement(plan, measured.value);
  if (order.keep && measured.ok) return measured;

  const problems: string[] = [];
  for (const [name, text] of oldFiles) {
    const restored = await applyConfig(running, name, text);
    if (!restored.ok) problems.push(`${name} still has the new settings: ${restored.error.message}`);
  }
  if (problems.length === 0) return measured;

  if (!measured.ok) problems.unshift(measured.error.message);
  return failure('member-failed', problems.join('; '));
}

/**
 * Applies the settings to each member, stopping at the first failure. For each member that is changed, the previous
 * text of its configuration file is saved in `oldFiles`.
 */
async function applySettings(
  running: RunningLab,
  settings: readonly TomlChange[],
  oldFiles: Map<string, string>,
): Promise<Result<void, LabError>> {
  const { plan } = running.context;
  for (const { name } of plan.members) {
    const config = await readConfig(plan, running, name);
    if (!config.ok) return config;

    const text = settings.reduce(withTomlChange, config.value.file);
    if (text === config.value.file) continue;

    const applied = await applyConfig(running, name, text);
    if (!applied.ok) return applied;
    oldFiles.set(name, config.value.file);
  }
  return ok(undefined);
}

async function measureNow(running: RunningLab): Promise<Result<Measurement, LabError>> {
  const { context } = running;
  const [first] = context.plan.members;
  const config = await readConfig(context.plan, running, present(first, 'a member').name);
  if (!config.ok) return config;
  const { values } = config.value;

  const haveAgreed = await context.store.until(() => membersAgree(context), agreeLimitMs);
  if (!haveAgreed) return failure('timeout', 'the members do not agree on who is alive, so nothing was measured');

  const traffic = await measureIdleTraffic(context);
  if (!traffic.ok) return traffic;

  const topic = context.store.state.topics.find(({ handlers, owners }) => handlers > 0 && owners.length > 0)?.topic;
  const crashes = await measureCrashes(running, topic);

  if (topic !== undefined) await endTestAlert(context, topic);
  if (!crashes.ok) return crashes;

  return ok({
    at: Date.now(),
    members: context.plan.members.length,
    settings: Object.fromEntries(measuredPaths.map((path) => [path, values[path]?.text ?? ''])),
    traffic: traffic.value,
    crashes: crashes.value,
  });
}

/** A failure is only noted, because the measurement is complete. */
async function endTestAlert(context: LabContext, topic: string): Promise<void> {
  const [member] = runningMembers(context);
  if (member === undefined) return;

  const cleared = await clearTestAlert(clientOf(context.plan, member), topic);
  if (!cleared.ok)
    context.journal.write({ kind: 'trouble', message: `The test alert is still open: ${cleared.error.message}` });
}

type TrafficCounter = keyof ResponseTo<typeof getTraffic>;

/** Measures the average traffic that a member sends while the cluster is idle. */
async function measureIdleTraffic(context: LabContext): Promise<Result<Measurement['traffic'], LabError>> {
  await delay(settleMs);
  const members = runningMembers(context);
  const from = performance.now();
  const before = await Promise.all(members.map((member) => clientOf(context.plan, member).send(getTraffic)));
  await delay(idleMs);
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

const measurementsFile = (plan: Plan): string => join(plan.dir, 'measurements.json');

/** Earlier measurements of this lab, oldest first. */
export async function pastMeasurements(plan: Plan): Promise<Measurement[]> {
  const json = savedJson(measurementsFile(plan), 'measurements');
  if (!json.ok) throw new Error(json.error.message);
  // Release 0.1.0 saved the bare list.
  return z.array(measurement).parse(isObject(json.value) ? json.value['measurements'] : (json.value ?? []));
}

async function saveMeasurement(plan: Plan, measured: Measurement): Promise<void> {
  const measurements = [...(await pastMeasurements(plan)), measured].slice(-keptMeasurements);
  await writeWhole(
    measurementsFile(plan),
    `${JSON.stringify({ version: formatVersions.measurements, measurements })}\n`,
  );
}
