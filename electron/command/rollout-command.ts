/** Implements `kapacitor-lab rollout`. It makes the same calls as the UI does for a saved connection. */
import { join } from 'node:path';
import { err, ok } from '../../member/base/result.ts';
import { checkTerminalRules } from '../connections/terminal-rules.ts';
import type { LabBridge } from '../contract/bridge.ts';
import {
  canRollOut,
  changeName,
  oldFileName,
  type ConnectionSettings,
  type RolloutState,
} from '../contract/connections.ts';
import type { RequestInput } from '../contract/requests.ts';
import { wireBridge } from '../contract/client/wire-bridge.ts';
import { ConnectionGateway } from '../host/gateways/connection-gateway.ts';
import { isLabName } from '../lab/storage/lab-folder.ts';
import { namedCluster } from './cluster-argument.ts';
import { openConnection } from './cluster-target.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import { envOption, jsonFlag, pauseOption, savedClusterHelp } from './common-options.ts';
import { flag, oneOf, repeated, valued } from './options.ts';
import { refuse, type Output } from './output.ts';
import { ask } from './questions.ts';
import { chosenChanges, tellChange } from './rollout-review.ts';

const syntax = syntaxOf({
  name: 'rollout',
  words: '--lab NAME --to CLUSTER',
  text: 'Roll out your changes from a copied lab to its cluster, one member at a time.',
  more: [
    savedClusterHelp,
    'A shared task changes everywhere at once, and all members are watched together.',
    'If a member does not stay healthy, or if you press Ctrl C, all members get their old definitions back.',
    'Without --risky, it asks about such changes in a terminal. With --json or in a pipe, it applies them.',
    'A project of version 2 is deployed as by apply. For an older one, --json or a pipe skips subfolders, and names them.',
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
  read(words, given) {
    const [lab, otherLab] = [...given.lab, ...words.slice(0, 1)];
    const clusters = [...given.cluster, ...words.slice(1)];
    if (lab === undefined || otherLab !== undefined || clusters.length !== 1 || !isLabName(lab))
      return err('rollout needs one lab and one cluster, as in kapacitor-lab rollout --lab eu-copy --to prod-eu');
    const cluster = namedCluster('--to', clusters);
    return cluster.ok ? ok({ lab, cluster: cluster.value }) : cluster;
  },
});

type RolloutCommand = OrderOf<typeof syntax>;
export const rolloutCommand = command({ ...syntax, run: runRollout });

/** Returns the exit code: 0 if the cluster now has every change, apart from those that the user has left out. */
async function runRollout(command: RolloutCommand, surroundings: Context): Promise<number> {
  const { home, output, programs, variables, interrupted } = surroundings;
  const opened = await openConnection(command.cluster, home);
  if (!opened.ok) return refuse(opened.error, output);
  const { book, settings: saved } = opened.value;
  // Another saved connection may lead to this terminal's cluster.
  const ruled = command.isDryRun
    ? ok(null)
    : await checkTerminalRules({ settings: saved, secrets: await book.secretsOf(saved.name) }, variables);
  if (!ruled.ok) return refuse(ruled.error, output);
  const settings = { ...saved, isProduction: saved.isProduction || ruled.value !== null };
  const gateway = new ConnectionGateway({
    settings,
    secrets: () => book.secretsOf(settings.name),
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
    return await rollOut(command, { settings, gateway, bridge: wire.bridge, output, interrupted });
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

async function rollOut(command: RolloutCommand, parts: RolloutParts): Promise<number> {
  const { lab, environment, watchMs, isUndo, isDryRun, isJson } = command;
  // A pipeline that was written when subfolders were not loaded must not begin to deploy an archive.
  const isFlat = isJson || !process.stdin.isTTY || !process.stdout.isTTY;
  const source = { lab, isUndo, isFlat, isCommand: true, ...(environment === undefined ? {} : { environment }) };
  const { settings, gateway, bridge, output, interrupted } = parts;
  const { name, isProduction } = settings;
  const compared = await compare(source, parts);
  if (!compared.ok) return refuse(compared.error.message, output);
  const { changes, ignored = [], project } = compared.value;
  output.event({ event: 'changes', lab, connection: name, changes, ignored, ...project });
  for (const line of [...(project?.remarks ?? []), ...(project?.left ?? [])]) output.text(line);
  for (const change of changes) tellChange(change, isDryRun, output);
  const possible = changes.filter(canRollOut);
  const isWhole = possible.length === changes.length;
  const chosen = await chosenChanges(possible, command);
  if (!chosen.ok) return refuse(chosen.error, output);
  const items = chosen.value.map(({ kind, id, topic, fingerprint }) => ({ kind, id, topic, fingerprint }));
  const skipped = possible
    .filter((one) => !chosen.value.includes(one))
    .map(({ kind, id, topic }) => ({ kind, id, topic }));
  if (skipped.length > 0) {
    output.event({ event: 'skipped', changes: skipped });
    output.text(`Left out: ${skipped.map(changeName).join(', ')}.`);
  }
  if (items.length === 0) output.text(`Nothing to roll out to ${name}.`);
  if (items.length === 0 || isDryRun) return isWhole ? 0 : 1;

  const members = gateway.store.state.members.map((member) => member.name).join(', ');
  const confirmed = isProduction
    ? { confirmed: await ask(`${name} is a production cluster. This changes ${members}. Type its name to confirm: `) }
    : {};
  let told = 0;
  const finished = new Promise<RolloutState>((resolve) => {
    gateway.store.watch(({ connection }) => {
      const rollout = connection?.rollout ?? null;
      if (rollout === null) return;
      for (const { at, text } of rollout.log.slice(told)) {
        output.event({ event: 'rollout', at, text });
        output.text(text);
      }
      told = rollout.log.length;
      if (/^(done|rolled-back|stuck)$/.test(rollout.status)) resolve(rollout);
    });
  });
  const started = await bridge.request('rollout.start', { ...source, items, watchMs, ...confirmed });
  if (!started.ok) return refuse(started.error.message, output);
  void interrupted.then(() => bridge.request('rollout.control', { order: 'roll-back' }));
  const { status, reason, oldFiles } = await finished;
  output.event({ event: 'rolled-out', status, reason, oldFiles });
  for (const file of oldFiles)
    if (file.text !== null) output.text(`The old version, without secrets (${oldFileName(file)}):\n${file.text}`);
  const done =
    items.length === changes.length
      ? `${name} has the changes.`
      : `${name} has ${items.length} of ${changes.length} changes. The others are ${isWhole ? 'left out' : 'blocked'}.`;
  output.text(status === 'done' ? done : (reason ?? ''));
  return status === 'done' && isWhole ? 0 : 1;
}

async function compare(source: RequestInput<'rollout.compare'>, { bridge, interrupted, output }: RolloutParts) {
  const of = 'rollout.compare';
  void interrupted.then(() => bridge.request('connection.cancel', { of }));
  let isOver = false;
  const timer = setInterval(() => {
    void bridge.request('connection.progress', { of }).then((answer) => {
      if (!isOver && answer.ok && answer.value !== null) output.progress(`${answer.value}. Ctrl C cancels.`);
    });
  }, 500);
  const compared = await bridge.request(of, source);
  clearInterval(timer);
  isOver = true;
  output.progress('');
  return compared;
}
