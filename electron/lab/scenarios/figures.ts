/** Measures what a lesson claims: how late and how often a page came, and what gossip costs and gains. */
import { setTimeout as pause } from 'node:timers/promises';
import { getTraffic } from '../../../member/api/routes/cluster.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { Figure } from '../../contract/state.ts';
import { clientOf, membersAgree, runningMembers } from '../lab-context.ts';
import { failure } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { inOrder, type Done } from './in-order.ts';
import type { MemberActions } from './member-actions.ts';
import { newestAccount } from './scenario-condition.ts';
import type { Measure } from './scenario-file.ts';

type Values = Figure['values'];

const idleMs = 6_000;
/** The time that news takes is random, so this many are averaged. */
const newsRounds = 6;
/** The packets are counted for this long after each piece of news. */
const burstMs = 500;
const agreeLimitMs = 60_000;

export function measureFigure(lab: Lab, members: MemberActions, measure: Measure): Done<Values> {
  if (measure.of === 'page') return Promise.resolve(measurePage(lab, measure));
  return measure.of === 'news' ? measureNews(lab, members) : measureSyncs(lab);
}

function measurePage({ store: { state } }: Lab, alert: Extract<Measure, { of: 'page' }>): Awaited<Done<Values>> {
  const twins = newestAccount(alert, { state, alertsSince: 0 })?.twins ?? [];
  const latencies = twins.flatMap(({ latencyMs }) => latencyMs ?? []);
  if (latencies.length === 0) return failure('not-found', `no ${alert.level} of ${alert.event} has been delivered`);

  return ok({ time: Math.min(...latencies), cost: twins.flatMap(({ deliveries }) => deliveries).length });
}

/** The sums of all running members' counters. */
async function readTraffic(lab: Lab): Done<{ at: number; packets: number; syncs: number; syncBytes: number }> {
  const counters = await Promise.all(runningMembers(lab).map((one) => clientOf(lab.plan, one).send(getTraffic)));
  const sums = { at: performance.now(), packets: 0, syncs: 0, syncBytes: 0 };

  for (const counter of counters) {
    if (!counter.ok) return failure('unreachable', `a member did not report its traffic: ${counter.error.message}`);
    sums.packets += counter.value.packets;
    sums.syncs += counter.value.syncs;
    sums.syncBytes += counter.value['sync-bytes'];
  }
  return ok(sums);
}

/** The time between two full syncs of a member, and the bytes that they cost it in each second. */
async function measureSyncs(lab: Lab): Done<Values> {
  const before = await readTraffic(lab);
  if (!before.ok) return before;

  await pause(idleMs);
  const after = await readTraffic(lab);
  if (!after.ok) return after;

  const syncs = after.value.syncs - before.value.syncs;
  if (syncs === 0) return failure('timeout', `no full sync took place in ${idleMs / 1_000} s; shorten its interval`);

  const memberMs = (after.value.at - before.value.at) * runningMembers(lab).length;
  return ok({ time: memberMs / syncs, cost: ((after.value.syncBytes - before.value.syncBytes) * 1_000) / memberMs });
}

/** The news is that the newest member has left and joined again. It is told to the oldest member only. */
async function measureNews(lab: Lab, members: MemberActions): Done<Values> {
  const names = lab.store.state.members.map(({ name }) => name);
  const through = names[0] ?? '';
  const newcomer = names.at(-1) ?? '';
  const context = lab.running?.context;
  if (context === undefined || names.length < 3) return failure('wrong-state', 'measuring news needs three members');

  const agree = async (): Done =>
    (await lab.store.until(() => membersAgree(context, 'own'), agreeLimitMs))
      ? ok(undefined)
      : failure('timeout', 'the members do not agree on who is alive, so nothing was measured');

  const sums = { time: 0, cost: 0 };
  for (let round = 0; round < newsRounds; round++) {
    const left = await inOrder([
      async () => members.prepareChange(newcomer),
      () => members.leave(newcomer),
      () => members.readClusters(),
      agree,
    ]);
    if (!left.ok) return left;

    const rate = await packetRateAfter(lab, () => members.join(newcomer, through));
    if (!rate.ok) return rate;

    const spread = await inOrder([() => members.readClusters(), agree]);
    if (!spread.ok) return spread;

    const others = lab.store.state.members.filter(({ name }) => name !== newcomer);
    const heardAt = others.flatMap(({ views }) => views.find(({ member }) => member === newcomer)?.since ?? []);
    sums.time += Math.max(...heardAt) - Math.min(...heardAt);
    sums.cost += rate.value / names.length;
  }
  return ok({ time: sums.time / newsRounds, cost: sums.cost / newsRounds });
}

/** The packets that all members together send in a second, right after `cause`. */
async function packetRateAfter(lab: Lab, cause: () => Done): Done<number> {
  const before = await readTraffic(lab);
  if (!before.ok) return before;

  const caused = await cause();
  if (!caused.ok) return caused;

  await pause(burstMs);
  const after = await readTraffic(lab);
  if (!after.ok) return after;
  return ok(((after.value.packets - before.value.packets) * 1_000) / (after.value.at - before.value.at));
}
