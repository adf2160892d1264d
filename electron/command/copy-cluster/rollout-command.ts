/** Implements `kapacitor-lab rollout`. It makes the same calls as the UI does for a saved connection. */
import { join } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { checkTerminalRules } from '../../connections/terminal-rules.ts';
import type { LabBridge } from '../../contract/bridge.ts';
import {
  canRollOut,
  keptHandlersText,
  changeName,
  type ConnectionSettings,
  type RolloutChange,
  type RolloutState,
} from '../../contract/connections.ts';
import type { RequestInput } from '../../contract/requests.ts';
import { wireBridge } from '../../contract/client/wire-bridge.ts';
import { ConnectionGateway } from '../../host/gateways/connection-gateway.ts';
import { isLabName } from '../../lab/storage/lab-folder.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { openConnection } from '../targets/cluster-target.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { envOption, jsonFlag, pauseOption, savedClusterHelp } from '../arguments/common-options.ts';
import { flag, oneOf, repeated, valued } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';
import { ask } from '../output/questions.ts';
import { chooseChanges, printChange } from './rollout-review.ts';
import { printRolloutEnd, reportUnfinished, rolloutLogPrinter } from '../targets/whole-cluster.ts';

const syntax = defineSyntax({
  name: 'rollout',
  words: '--lab NAME --to CLUSTER',
  text: 'Roll out your changes from a copied lab to its cluster, one member at a time.',
  more: [
    savedClusterHelp,
    'A shared task changes everywhere at once, and all members are watched together.',
    'If a member does not stay healthy, or if you press Ctrl C, all members get their old definitions back.',
    'Without --risky, it asks before it deletes, disables or recreates something. With --json or in a pipe, it changes nothing, and exits with 1.',
    'A handler that still has alerts to deliver is not deleted, and the exit status is then 3.',
    'A read-only connection refuses the changes. For a production cluster, you type its name first.',
  ],
  options: {
    lab: repeated('lab', 'NAME', 'the lab with your changes', ok),
    cluster: repeated('to', 'CLUSTER', 'the cluster that gets them', ok),
    watchMs: pauseOption,
    risky: valued(
      'risky',
      'apply|skip',
      'what to do with changes that delete, disable or recreate something',
      oneOf('apply', 'skip'),
      null,
    ),
    environment: envOption,
    isUndo: flag('undo', 'take back the last rollout, which came from this lab'),
    isDryRun: flag('dry-run', 'only show what would happen'),
    isJson: jsonFlag,
  },
  /** Release 0.3.0 took the lab and the connection as words, as in `rollout eu-copy prod-eu`. */
  read(words, options) {
    const [lab, otherLab] = [...options.lab, ...words.slice(0, 1)];
    const clusters = [...options.cluster, ...words.slice(1)];
    if (lab === undefined || otherLab !== undefined || clusters.length !== 1 || !isLabName(lab))
      return err('rollout needs one lab and one cluster, as in kapacitor-lab rollout --lab eu-copy --to prod-eu');

    const cluster = namedCluster('--to', clusters);
    return cluster.ok ? ok({ lab, cluster: cluster.value }) : cluster;
  },
});

type RolloutOrder = OrderOf<typeof syntax>;
export const rolloutCommand = command({ ...syntax, run: runRollout });

/** Returns the exit code: 0 if the cluster now has every change, apart from those that the user has left out. */
async function runRollout(order: RolloutOrder, context: Context): Promise<number> {
  const { home, output, programs, variables, interrupted } = context;
  const opened = await openConnection(order.cluster, home);
  if (!opened.ok) return refuse(opened.error, output);

  const { book, settings: saved } = opened.value;
  let { isProduction } = saved;
  if (!order.isDryRun) {
    // Another saved connection may lead to this terminal's cluster.
    const secrets = await book.loadSecrets(saved.name);
    const productionName = await checkTerminalRules({ settings: saved, secrets }, variables);
    if (!productionName.ok) return refuse(productionName.error, output);
    isProduction ||= productionName.value !== null;
  }

  const settings = { ...saved, isProduction };
  const gateway = new ConnectionGateway({
    settings,
    secrets: () => book.loadSecrets(settings.name),
    host: 'browser',
    version: programs.version,
    changesFile: join(home, 'changes.jsonl'),
    labOf: (name) => ({ name, dir: join(home, name) }),
    programs,
    checksOutputs: false,
    onTrouble: (message) => output.trouble(message),
  });

  const wire = wireBridge((text) => connection.receive(text));
  const connection = gateway.connect(
    (text) => wire.receive(text),
    () => wire.closed(),
  );
  wire.opened();

  try {
    await gateway.store.until(() => gateway.isKnown, reachLimitMs);
    return await rollOut(order, { settings, gateway, bridge: wire.bridge, output, interrupted });
  } finally {
    connection.close();
  }
}

const reachLimitMs = 15_000;

interface RolloutParts {
  readonly settings: ConnectionSettings;
  readonly gateway: ConnectionGateway;
  readonly bridge: LabBridge;
  readonly output: Output;
  readonly interrupted: Promise<void>;
}

/** Compares the lab with the cluster, lets the user review the changes, and rolls out the chosen ones. */
async function rollOut(order: RolloutOrder, parts: RolloutParts): Promise<number> {
  const { lab, environment, watchMs, isUndo, isDryRun } = order;
  const source = { lab, isUndo, isCommand: true, ...(environment === undefined ? {} : { environment }) };
  const { output } = parts;
  const { name } = parts.settings;

  const compared = await compare(source, parts);
  if (!compared.ok) return refuse(compared.error.message, output);

  const { changes, ignored = [], project } = compared.value;
  output.event({ event: 'changes', lab, connection: name, changes, ignored, ...project });
  for (const line of [...(project?.remarks ?? []), ...(project?.left ?? [])]) output.text(line);
  for (const change of changes) printChange(change, isDryRun, output);

  const possible = changes.filter(canRollOut);
  const isNothingBlocked = possible.length === changes.length;
  const chosen = await chooseChanges(possible, order);
  if (!chosen.ok) return refuse(chosen.error, output);

  const items = chosen.value.map(({ kind, id, topic, fingerprint }) => ({ kind, id, topic, fingerprint }));
  const skipped = possible.filter((change) => !chosen.value.includes(change));
  if (skipped.length > 0) printSkipped(skipped, output);
  if (items.length === 0) output.text(`Nothing to roll out to ${name}.`);
  if (items.length === 0 || isDryRun) return isNothingBlocked ? 0 : 1;

  const finished = await startAndFollow({ ...source, items, watchMs }, parts);
  if (!finished.ok) return refuse(finished.error, output);

  printRolloutEnd(finished.value, output);
  if (finished.value.status !== 'done') {
    output.text(finished.value.reason ?? '');
    return 1;
  }

  const kept = keptHandlersText(finished.value);
  if (kept !== null) return reportUnfinished([`${kept} Roll out again later.`], output);

  const othersAre = isNothingBlocked ? 'left out' : 'blocked';
  if (items.length === changes.length) output.text(`${name} has the changes.`);
  else output.text(`${name} has ${items.length} of ${changes.length} changes. The others are ${othersAre}.`);
  return isNothingBlocked ? 0 : 1;
}

function printSkipped(skipped: readonly RolloutChange[], output: Output): void {
  const changes = skipped.map(({ kind, id, topic }) => ({ kind, id, topic }));
  output.event({ event: 'skipped', changes });
  output.text(`Left out: ${changes.map(changeName).join(', ')}.`);
}

/** Starts the rollout, and prints its log until it ends. For production, it asks first. Ctrl C rolls it back. */
async function startAndFollow(
  input: RequestInput<'rollout.start'>,
  { settings, gateway, bridge, output, interrupted }: RolloutParts,
): Promise<Result<RolloutState, string>> {
  const request = { ...input };
  if (settings.isProduction) {
    const members = gateway.store.state.members.map(({ name }) => name).join(', ');
    const question = `${settings.name} is a production cluster. This changes ${members}. Type its name to confirm: `;
    request.confirmed = await ask(question);
  }

  const printLog = rolloutLogPrinter(output);
  const finished = new Promise<RolloutState>((resolve) => {
    gateway.store.watch(({ connection }) => {
      const rollout = connection?.rollout ?? null;
      if (rollout === null) return;

      printLog(rollout);
      if (['done', 'rolled-back', 'stuck'].includes(rollout.status)) resolve(rollout);
    });
  });

  const started = await bridge.request('rollout.start', request);
  if (!started.ok) return err(started.error.message);

  void interrupted.then(() => bridge.request('rollout.control', { order: 'roll-back' }));
  return ok(await finished);
}

/** Asks the gateway for the changes, and shows its progress meanwhile. Ctrl C cancels it. */
async function compare(source: RequestInput<'rollout.compare'>, { bridge, interrupted, output }: RolloutParts) {
  const of = 'rollout.compare';
  void interrupted.then(() => bridge.request('work.cancel', { of }));

  let isOver = false;
  const timer = setInterval(() => {
    void bridge.request('work.progress', { of }).then((answer) => {
      if (!isOver && answer.ok && answer.value !== null) output.progress(`${answer.value}. Ctrl C cancels.`);
    });
  }, 500);

  const compared = await bridge.request(of, source);
  clearInterval(timer);
  isOver = true;
  output.progress('');
  return compared;
}
