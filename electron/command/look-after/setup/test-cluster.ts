/** `setup --test`: checks a running cluster, and pages through it as a real rule would. */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiClient } from '../../../../member/api/client.ts';
import { listHandlers } from '../../../../member/api/routes/topics.ts';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { onOneLine } from '../../../../member/base/commands/terminal-text.ts';
import type { ConnectionSettings } from '../../../contract/connections.ts';
import { rulesTopic } from '../../../contract/shipped-rules.ts';
import { withVerb } from '../../../contract/verdict/problem.ts';
import { failureCause } from '../../../deploy/server/read-failure.ts';
import { resolveTarget } from '../../targets/cluster-target.ts';
import { longWork, type Context } from '../../command.ts';
import { table } from '../../output/human.ts';
import { refuse, type Output } from '../../output/output.ts';
import { ask } from '../../output/questions.ts';
import { askToConfirm, openCluster, type OpenedCluster } from '../../targets/whole-cluster.ts';
import { checkHeartbeat, checkMembers } from './cluster-checks.ts';
import type { Deliveries } from './deliveries.ts';
import { noDataTopic } from './load-folder.ts';
import { belongsTo } from './own-connection.ts';
import type { Patience } from './patience.ts';
import { folderPaths, readFolder } from './setup-folder.ts';
import {
  awaitDeliveries,
  cleanUp,
  defineRule,
  endEarlierTests,
  writeLevel,
  type Members,
  type TestAlert,
} from './test-rule.ts';

interface TestOrder {
  readonly name: string;
  readonly topic: string | undefined;
  readonly waitMs: number;
  readonly isConfirmed: boolean;
}

/** One test of the members that answer. */
interface Test extends Pick<Context, 'output' | 'interrupted'> {
  readonly members: Members;
  readonly topic: string;
  readonly patience: Patience;
  readonly waitsForEnter: boolean;
}

const troubleshooting = 'guides/troubleshooting.md#a-cluster-doesnt-come-up in the manual says more';

/** Returns the exit code: 0 only if every member works, and every handler has delivered the alert and its OK. */
export async function testCluster(order: TestOrder, context: Context): Promise<number> {
  const { name, isConfirmed } = order;
  const { home, output, variables } = context;
  const target = await resolveTarget(
    { cluster: { connection: name }, skipVerify: false, isConfirmed },
    variables,
    home,
  );
  if (!target.ok) return refuse(target.error, output);

  const cluster = await openCluster(target.value, { changes: true, skipsUnreachable: true }, context);
  if (!cluster.ok) return refuse(cluster.error, output);

  try {
    const test = await confirmTest(order, cluster.value, context);
    const passed = test.ok ? await runTest(test.value, cluster.value.away) : test;
    if (!passed.ok) return refuse(passed.error, output);
  } finally {
    cluster.value.close();
  }

  const forgotten = await forgetAdminHash(target.value.settings, output);
  if (!forgotten.ok) return refuse(forgotten.error, output);

  output.event({ event: 'passed' });
  return 0;
}

async function confirmTest(
  order: TestOrder,
  { reached, productionName }: OpenedCluster,
  context: Context,
): Promise<Result<Test, string>> {
  const { output, interrupted } = context;
  const [first, ...others] = reached;
  if (first === undefined) return err('no member answers');

  const topic = order.topic === undefined ? await chooseTopic(first.api) : ok(order.topic);
  if (!topic.ok) return topic;

  output.text(`This test pages whoever is on call, with a critical alert in the topic ${topic.value}.`);
  if (!order.isConfirmed) {
    const hasAgreed = await Promise.race([interrupted, askToConfirm(productionName, 'send it')]);
    if (hasAgreed !== true) return err('nobody was paged. To go on without a question, add --yes');
  }

  const patience = { waitMs: order.waitMs, signal: longWork(context).signal };
  const waitsForEnter = !order.isConfirmed && process.stdin.isTTY;
  return ok({ members: [first, ...others], topic: topic.value, patience, waitsForEnter, output, interrupted });
}

/** Only a migrated cluster has handlers for `no-data`. */
async function chooseTopic(api: ApiClient): Promise<Result<string, string>> {
  const listed = await api.send(listHandlers(noDataTopic));
  if (!listed.ok && listed.error.code !== 'not-found')
    return err(`${api.shown} does not list its handlers: ${failureCause(listed.error)}`);

  return ok(listed.ok && listed.value.handlers.length > 0 ? noDataTopic : rulesTopic);
}

async function runTest(test: Test, away: OpenedCluster['away']): Promise<Result<void, string>> {
  const { members, patience, output } = test;
  const interruption = err('the test was interrupted');

  const hadLeftovers = await cleanUp(members);
  if (!hadLeftovers.ok) return hadLeftovers;
  if (hadLeftovers.value) output.text('Ended the alert of an interrupted test, and deleted its rule.');

  output.progress('Waiting for points');
  const findings = await checkMembers(members, patience);
  if (patience.signal?.aborted === true) return interruption;

  output.block(table(findings.map(({ name, text }) => [name, text])));
  for (const { name, isGood, text } of findings) output.event({ event: 'member-checked', member: name, isGood, text });
  for (const { url, problem } of away) {
    output.text(onOneLine(problem));
    output.event({ event: 'member-checked', member: url, isGood: false, text: problem });
  }

  const advice = new Set(findings.flatMap((finding) => finding.advice.map(onOneLine)));
  if (advice.size > 0)
    return err([`the test has failed, and nobody was paged; ${troubleshooting}`, ...advice].join('\n  '));

  output.progress('Waiting for a heartbeat');
  const heartbeat = await checkHeartbeat(members[0].api, patience);
  if (patience.signal?.aborted) return interruption;

  output.text(onOneLine(heartbeat.text));
  output.event({ event: 'heartbeat-checked', ...heartbeat });

  const places = findings.flatMap(({ fedPlaces }) => fedPlaces);
  const distinctPlaces = new Map(places.map((place) => [JSON.stringify(place), place]));
  const isDelivered = await pageAndCleanUp(test, [...distinctPlaces.values()]);
  if (!isDelivered.ok) return isDelivered;
  if (patience.signal?.aborted) return interruption;

  if (isDelivered.value) await supersedeEarlierTests(test);

  if (!isDelivered.value || !heartbeat.isGood) return err(`the test has failed; ${troubleshooting}`);
  return away.length === 0 ? ok(undefined) : err('the page was delivered, but not every member answers');
}

/** An earlier test may have had another topic, so its failure doesn't fail this one. */
async function supersedeEarlierTests({ members, output }: Test): Promise<void> {
  const ended = await endEarlierTests(members);
  if (!ended.ok) output.trouble(`warning: ${ended.error}. kapacitor-lab status names the handler`);
  else if (ended.value > 0) output.text('Sent the OKs that were refused in earlier tests.');
}

/** Returns whether the alert and its OK were delivered. Whatever happens, it tries to leave nothing behind. */
async function pageAndCleanUp(test: Test, fedPlaces: readonly Place[]): Promise<Result<boolean, string>> {
  const { members, topic } = test;
  const alert = await defineRule(members, { topic, fedPlaces });
  const isDelivered = alert.ok ? await page(alert.value, test) : alert;

  const cleaned = await cleanUp(members);
  if (cleaned.ok) return isDelivered;

  const leftOver = `${cleaned.error}. Repeat the test, which ends the alert and deletes the rule`;
  return err(isDelivered.ok ? leftOver : `${isDelivered.error}; ${leftOver}`);
}

async function page(alert: TestAlert, test: Test): Promise<Result<boolean, string>> {
  const { members, patience, output } = test;

  const raised = await send({ ...alert, level: 'CRITICAL' }, members, patience, output);
  const hasReached = raised.ok && raised.value.accepted.length > 0;
  if (raised.ok) reportAlert(raised.value, test);
  if (hasReached && test.waitsForEnter)
    await Promise.race([test.interrupted, ask('Press Enter when your phone has rung.')]);

  // The OK is sent even after Ctrl C. A handler that is stuck on the alert would only make the user wait again.
  const isStuck = !raised.ok || raised.value.isPending;
  const ended = await send({ ...alert, level: 'OK' }, members, { waitMs: isStuck ? 3_000 : patience.waitMs }, output);
  if (ended.ok) reportRecovery(ended.value, output);

  if (!raised.ok) return raised;
  return ended.ok ? ok(hasReached && isComplete(raised.value) && isComplete(ended.value)) : ended;
}

const isComplete = ({ isPending, failures }: Deliveries): boolean => !isPending && failures.length === 0;

async function send(
  alert: TestAlert & { readonly level: 'CRITICAL' | 'OK' },
  members: Members,
  patience: Patience,
  output: Output,
): Promise<Result<Deliveries, string>> {
  output.progress('Waiting for the handlers');
  const written = await writeLevel(members, alert, alert.level);
  const deliveries = written.ok ? await awaitDeliveries(members[0].api, alert, patience) : written;

  if (deliveries.ok) output.event({ event: 'test-alert', topic: alert.topic, level: alert.level, ...deliveries.value });
  return deliveries;
}

function reportAlert({ senders, accepted, failures, skipped, isPending }: Deliveries, { topic, output }: Test): void {
  if (accepted.length > 0)
    output.text(`${withVerb(senders, 'has', 'have')} sent a test alert. Accepted by: ${accepted.join(', ')}.`);
  else output.text('No receiver has accepted the test alert.');

  for (const failure of failures) output.text(onOneLine(failure));
  if (skipped.length > 0) output.text(`Not matched by: ${skipped.join(', ')}.`);
  if (failures.length > 0) return;

  if (isPending) output.text('The members have not finished sending it. See kapacitor history -task test_page.');
  else if (accepted.length === 0)
    output.text(`Add a handler for the topic ${topic}, or choose another topic with --topic.`);
}

function reportRecovery(deliveries: Deliveries, output: Output): void {
  if (isComplete(deliveries)) return output.text('Sent the OK.');

  output.text(
    deliveries.isPending
      ? 'The OK has not been delivered yet.'
      : 'Sent the OK, but not every receiver has accepted it.',
  );
}

/**
 * Deletes the folder's hash of the first password, now that all members have it. A new server then copies the
 * cluster's users, so a password that has been changed since can't return.
 */
async function forgetAdminHash(connection: ConnectionSettings, output: Output): Promise<Result<void, string>> {
  const { name } = connection;
  const file = join(name, folderPaths.users);
  const folder = readFolder(name);
  if (!folder.ok || folder.value === null || !belongsTo(connection, folder.value)) {
    output.trouble(
      `warning: the cluster's folder is not here. If it still has ${folderPaths.users}, delete that before you add a server`,
    );
    return ok(undefined);
  }

  try {
    if (existsSync(file)) await rm(file);
    return ok(undefined);
  } catch (error) {
    return err(`the test has passed, but ${file} can't be deleted, so delete it yourself: ${errorText(error)}`);
  }
}
