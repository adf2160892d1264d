/** The rule through which `setup --test` pages. It exists only during a test, and each test has an alert of its own. */
import { randomBytes } from 'node:crypto';
import type { ApiClient } from '../../../../member/api/client.ts';
import type { FiringAlert } from '../../../../member/api/firing.ts';
import { getHistory, listFiring, sendAgain } from '../../../../member/api/routes/alerts.ts';
import { getSharedTasks } from '../../../../member/api/routes/cluster.ts';
import type { ApiRequest } from '../../../../member/api/routes/route.ts';
import { writePoints } from '../../../../member/api/routes/server.ts';
import { createTask, deleteTask, getTask, scriptFields } from '../../../../member/api/routes/tasks.ts';
import { clearEvent } from '../../../../member/api/routes/topics.ts';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { ReachedMember } from '../../../deploy/server/reached-member.ts';
import { failureCause } from '../../../deploy/server/read-failure.ts';
import { deliveriesOf, type Deliveries } from './deliveries.ts';
import { readUntil, type Patience } from './patience.ts';

export type Members = readonly [ReachedMember, ...ReachedMember[]];

export interface TestAlert {
  /** Tells this test's alert from those of earlier tests. */
  readonly run: string;
  readonly topic: string;
  /** The present time by the cluster's clock. Every member must get a point with the same time. */
  readonly nowMs: () => number;
}

const ruleId = 'test_page';
/** The points have a database of their own, so that they reach none of the user's tasks. */
const testPlace = { db: '_test_page', rp: 'autogen' };
/** Tells the rule from a user's task with the same ID. */
const firstLine = '// kapacitor-lab setup --test defines this rule, and deletes it again.';

const scriptFor = (topic: string): string => `${firstLine}
stream
    |from()
        .database('${testPlace.db}')
        .groupBy('run')
    |alert()
        .id('${ruleId} {{ index .Tags "run" }}')
        .message('{{ .Level }}: {{ if eq .Level "OK" }}the test is over{{ else }}this is only a test{{ end }}')
        .details('Somebody has run kapacitor-lab setup --test.')
        .crit(lambda: "on")
        .stateChangesOnly()
        .topic('${topic}')
`;

/** Undefined if the alert is not from a test. */
const runOf = (alertId: string): string | undefined => new RegExp(`^${ruleId} ([\\da-f]{8})$`).exec(alertId)?.[1];

/** Members take a task, and a point, within moments. */
const promptly = { waitMs: 20_000 };

/**
 * Defines the rule, and waits until every member runs it. The rule also reads `fedPlaces`, and ignores their points. A
 * global `[deadman]` would otherwise report it as dead while the user waits for the phone, or after an interruption.
 */
export async function defineRule(
  members: Members,
  { topic, fedPlaces }: { readonly topic: string; readonly fedPlaces: readonly Place[] },
): Promise<Result<TestAlert, string>> {
  const targets = await oneForEachCopy(members);
  if (!targets.ok) return targets;

  const fields = { ...scriptFields(scriptFor(topic)), type: 'stream', dbrps: [testPlace, ...fedPlaces] };
  const task = { ...fields, id: ruleId, status: 'enabled' } as const;
  const created = await sendToEach(targets.value, createTask(task), `define the rule ${ruleId}`);
  if (!created.ok) return created;
  const createdAtMs = performance.now();

  const read = () => Promise.all(members.map(({ api }) => api.send(getTask(ruleId, ['executing', 'modified']))));
  const tasks = await readUntil(
    read,
    (answers) => answers.every((answer) => answer.ok && answer.value.executing),
    promptly,
  );
  const idle = members.filter((_, index) => tasks[index]?.ok !== true || !tasks[index].value.executing);
  if (idle.length > 0 || !tasks[0]?.ok)
    return err(`the rule ${ruleId} does not run on ${idle.map(({ name }) => name).join(', ')}`);

  // This computer's clock may be wrong, and members warn of points from the future.
  const clusterTimeMs = Date.parse(tasks[0].value.modified);
  const nowMs = (): number => clusterTimeMs + Math.ceil(performance.now() - createdAtMs);
  return ok({ run: randomBytes(4).toString('hex'), topic, nowMs });
}

/** One of the members that share their tasks, and all that don't. */
async function oneForEachCopy(members: Members): Promise<Result<readonly ReachedMember[], string>> {
  const sharing: ReachedMember[] = [];
  const separate: ReachedMember[] = [];

  for (const member of members) {
    const view = await member.api.send(getSharedTasks);
    if (!view.ok && view.error.code !== 'not-found')
      return err(`${member.name} does not say whether it shares tasks: ${failureCause(view.error)}`);
    (view.ok && view.value.active ? sharing : separate).push(member);
  }
  return ok([...sharing.slice(0, 1), ...separate]);
}

async function sendToEach(
  members: readonly ReachedMember[],
  request: ApiRequest,
  action: string,
): Promise<Result<void, string>> {
  const failures = await Promise.all(
    members.map(async ({ name, api }) => {
      const answer = await api.send(request);
      return answer.ok ? [] : [`${name} did not ${action}: ${failureCause(answer.error)}`];
    }),
  );
  return failures.flat().length === 0 ? ok(undefined) : err(failures.flat().join('; '));
}

/** Writes the point that raises the alert, or the one that ends it, to every member, as InfluxDB would. */
export function writeLevel(
  members: Members,
  { run, nowMs }: TestAlert,
  level: 'CRITICAL' | 'OK',
): Promise<Result<void, string>> {
  const line = `${ruleId},run=${run} on=${level === 'CRITICAL'} ${nowMs()}`;
  return sendToEach(members, writePoints(testPlace, line), 'take the test point');
}

/** Waits until every handler has dealt with this level. */
export function awaitDeliveries(
  api: ApiClient,
  { run, topic, level }: TestAlert & { readonly level: 'CRITICAL' | 'OK' },
  patience: Patience,
): Promise<Result<Deliveries, string>> {
  const read = async (): Promise<Result<Deliveries, string>> => {
    const page = await api.send(getHistory({ id: `${ruleId} ${run}` }));
    return page.ok
      ? ok(deliveriesOf(page.value, { level, topic }))
      : err(`the history can't be read: ${failureCause(page.error)}`);
  };

  // A global service, or a topic that is fed by the rule's, has an entry of its own, which may come a moment later.
  let settledReads = 0;
  const isFinal = (found: Result<Deliveries, string>): boolean => {
    settledReads = found.ok && !found.value.isPending ? settledReads + 1 : 0;
    return settledReads > 1;
  };
  return readUntil(read, isFinal, patience);
}

/** Ends every test alert that is still open, and deletes the rule. Returns whether there was any of that. */
export async function cleanUp(members: Members): Promise<Result<boolean, string>> {
  const holders = await findHolders(members);
  if (!holders.ok) return holders;

  const open = await readOpenAlerts(members);
  if (!open.ok) return open;

  if (holders.value.length > 0 && open.value.length > 0) {
    const ended = await endThroughRule(members, open.value);
    if (!ended.ok) return ended;
  }

  const cleared = await clearOpenAlerts(members);
  if (!cleared.ok) return cleared;

  for (const holder of holders.value) {
    // With `share-tasks`, the first deletion has reached the others, and these change nothing.
    const deleted = await sendToEach([holder], deleteTask(ruleId), `delete the rule ${ruleId}`);
    if (!deleted.ok) return deleted;
  }
  return ok(holders.value.length > 0 || open.value.length > 0);
}

/** The members that have the rule. Fails if its ID belongs to a task of the user's. */
async function findHolders(members: Members): Promise<Result<readonly ReachedMember[], string>> {
  const holders: ReachedMember[] = [];

  for (const member of members) {
    const task = await member.api.send(getTask(ruleId, ['script']));
    if (!task.ok && task.error.code === 'not-found') continue;
    if (!task.ok) return err(`${member.name} does not show the task ${ruleId}: ${failureCause(task.error)}`);
    if (!task.value.script.startsWith(firstLine))
      return err(`${member.name} has a task ${ruleId} of your own; rename it, because the test needs that ID`);
    holders.push(member);
  }
  return ok(holders);
}

type OpenAlert = FiringAlert & { readonly run: string; readonly member: ReachedMember };

/** Asks every member, because one that is no owner of a topic, or that shares no script handlers, knows other alerts. */
async function readOpenAlerts(members: Members): Promise<Result<readonly OpenAlert[], string>> {
  const open: OpenAlert[] = [];

  for (const member of members) {
    const firing = await member.api.send(listFiring);
    if (!firing.ok) return err(`${member.name} does not list its open alerts: ${failureCause(firing.error)}`);

    for (const alert of firing.value.alerts) {
      const run = runOf(alert.id);
      if (run !== undefined) open.push({ ...alert, run, member });
    }
  }
  return ok(open);
}

async function endThroughRule(members: Members, open: readonly OpenAlert[]): Promise<Result<void, string>> {
  for (const { run, topic, since } of new Map(open.map((alert) => [alert.run, alert])).values()) {
    const alert = { run, topic, nowMs: () => Date.parse(since) + 1 };
    const written = await writeLevel(members, alert, 'OK');
    if (!written.ok) return written;

    const delivered = await awaitDeliveries(members[0].api, { ...alert, level: 'OK' }, promptly);
    if (!delivered.ok) return delivered;
  }
  return ok(undefined);
}

/** For an alert that the rule could not end, for example because somebody has disabled or deleted the rule. */
async function clearOpenAlerts(members: Members): Promise<Result<void, string>> {
  const open = await readOpenAlerts(members);
  if (!open.ok) return open;

  for (const { topic, id, member } of open.value) {
    const cleared = await member.api.send(clearEvent(topic, id, { reason: 'the test is over' }));
    if (!cleared.ok && cleared.error.code !== 'not-found')
      return err(`${member.name} did not clear the alert ${id}: ${failureCause(cleared.error)}`);
  }
  return ok(undefined);
}

/**
 * Sends again the OKs of earlier tests that a receiver has refused. Until it accepts them, the members report that
 * alerts don't get through, and its incident may still be open. Returns how many it has sent.
 */
export async function endEarlierTests(members: Members): Promise<Result<number, string>> {
  const sent = new Set<string>();

  // A member lists only a few IDs for each handler, so more may appear.
  const sendNew = async (): Promise<Result<number, string>> => {
    const refused = await readRefusedOks(members);
    if (!refused.ok) return refused;

    for (const { member, ...resend } of refused.value) {
      const key = JSON.stringify(resend);
      if (sent.has(key)) continue;

      // With 409, the members have just begun to send it by themselves.
      const queued = await member.api.send(sendAgain(resend));
      if (queued.ok) sent.add(key);
      else if (queued.error.status !== 409)
        return err(`${member.name} did not send the OK of ${resend.id} again: ${failureCause(queued.error)}`);
    }
    return ok(refused.value.length);
  };

  const left = await readUntil(sendNew, (count) => !count.ok || count.value === 0, promptly);
  if (!left.ok) return left;
  return left.value === 0 ? ok(sent.size) : err('a receiver still refuses the OK of an earlier test');
}

interface RefusedOk extends Readonly<Record<'topic' | 'handler' | 'id', string>> {
  readonly member: ReachedMember;
}

async function readRefusedOks(members: Members): Promise<Result<readonly RefusedOk[], string>> {
  const refused: RefusedOk[] = [];

  for (const member of members) {
    const firing = await member.api.send(listFiring);
    if (!firing.ok) return err(`${member.name} does not list its refused alerts: ${failureCause(firing.error)}`);

    for (const { topic, handler, ids } of firing.value['refused-recoveries'] ?? []) {
      const ofTests = ids.filter((id) => runOf(id) !== undefined);
      refused.push(...ofTests.map((id) => ({ topic, handler, id, member })));
    }
  }
  return ok(refused);
}
