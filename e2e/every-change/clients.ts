/** The programs that change a rule. Each runs its real code, apart from the checks that need another process. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Change } from '../../electron/deploy/change.ts';
import { OpenAlerts } from '../../electron/deploy/checks/open-alerts.ts';
import { probeReplacements, readMembers, type FetchedMember } from '../../electron/deploy/checks/run-checks.ts';
import { flattenDefinitions } from '../../electron/deploy/definition.ts';
import { findExtras } from '../../electron/deploy/folder/extras.ts';
import { projectChanges } from '../../electron/deploy/folder/project-changes.ts';
import { mergeLabChanges } from '../../electron/deploy/lab/merge.ts';
import { Outlines } from '../../electron/deploy/routes/outlines.ts';
import type { ReachedMember } from '../../electron/deploy/server/reached-member.ts';
import { withSharedWrites } from '../../electron/deploy/shared-writes.ts';
import { createHealthProbe } from '../../electron/deploy/write/health.ts';
import { Rollout, type RolloutOptions } from '../../electron/deploy/write/rollout.ts';
import type { Transport } from '../../member/api/client.ts';
import { basePath } from '../../member/api/paths.ts';
import { updateTask } from '../../member/api/routes/tasks.ts';
import { ok } from '../../member/base/errors/result.ts';
import { Connection, type Call } from '../../member/cli/client/connection.ts';
import { failed, Failure } from '../../member/cli/client/failure.ts';
import { define } from '../../member/cli/kapacitor-commands/define.ts';
import { app } from './app-client.ts';
import type { Draws } from './draws.ts';
import { definitionsOf, taskOf, type ChangeName, type Version, type Wiring } from './rules.ts';
import type { Site } from './site.ts';

/** What the user has chosen so far. */
export interface User {
  /** The open alerts for which the user was promised that a later *Clear* sends the OK. */
  readonly kept: { readonly topic: string; readonly id: string }[];
  /** The user has cancelled, or has left an unfinished change as it is. */
  hasStopped: boolean;
  /** The user has gone on, although told that a receiver may show an alert as open for good. */
  hasGoneOn: boolean;
  /** The user has pressed a button that says that waiting alerts are lost. */
  hasGivenUp: boolean;
  /** Somebody else has defined another rule under the first name. */
  isOvertaken: boolean;
}

export interface Order extends Pick<Draws, 'answers' | 'isDiskFull'> {
  readonly user: User;
  /** What happens between a plan and its confirmation. */
  readonly whileAsked: () => Promise<void>;
  readonly site: Site;
  readonly wiring: Wiring;
  readonly from: Version;
  readonly to: Version;
  /** Whether the user cancels once a member has the change. */
  readonly rollsBack: boolean;
  /** How long a rollout watches each member. */
  readonly watchMs?: number;
  readonly members: readonly (ReachedMember & { readonly transport: Transport })[];
  /** What the user has been told so far. A client that is killed later has still said it. */
  readonly said: string[];
}

export interface Client {
  readonly can: (change: ChangeName, wiring: Wiring) => boolean;
  /** Whether it sends OK for the alerts that a change leaves behind. */
  readonly clears: boolean;
  /** What tells it which alerts those are. */
  readonly knows: 'nothing' | 'filters';
  /** Whether it switches the rule off for a moment, which members can't hide. */
  readonly hasGap?: true;
  readonly run: (order: Order) => Promise<void>;
}

/** `kapacitor-lab apply --prune`, with `--clear-alerts` if that is the answer. */
const apply: Client = {
  can: () => true,
  clears: true,
  knows: 'filters',
  run: (order) =>
    rollOut(order, { clearsAlerts: order.answers.alerts === 'end' }, (members) => {
      const wanted = flattenDefinitions(definitionsOf(order.to, order.wiring));
      const entries = wanted.map((authored) => ({ authored, paths: [] }));
      const extras = findExtras(entries, { ignored: [], prune: ['*'] }, members, []);
      const removals = extras.filter(({ spared }) => spared === null);
      return projectChanges(entries, members, { isVersion1: false, removals });
    }),
};

/** A rollout from a copied lab. */
const rollout: Client = {
  can: () => true,
  clears: false,
  knows: 'filters',
  run: (order) =>
    rollOut(order, { awaitsDelivery: true }, (members) => {
      const copied = definitionsOf(order.from, order.wiring);
      const lab = definitionsOf(order.to, order.wiring);
      return mergeLabChanges({ copied, lab, members, logins: [] });
    }),
};

async function rollOut(
  { site, members: reached, rollsBack, said, watchMs = 1_000 }: Order,
  settling: Pick<RolloutOptions, 'clearsAlerts' | 'awaitsDelivery'>,
  compare: (members: readonly FetchedMember[]) => readonly Change[],
): Promise<void> {
  const read = await readMembers(reached, undefined);
  if (!read.ok) return void said.push(read.error);

  const probed = await probeReplacements(compare(read.value), read.value);
  if (!probed.ok) return void said.push(probed.error);

  const alerts = new OpenAlerts(read.value, new Outlines());
  const changes = await alerts.addWarnings(withSharedWrites(probed.value, read.value));
  if (!changes.ok) return void said.push(changes.error);

  const checks = changes.value.flatMap((change) => change.checks);
  said.push(...checks.map(({ text }) => text));
  if (checks.some(({ result }) => result === 'error')) return;

  const members = read.value.map((member) => {
    const health = { ...createHealthProbe(member.name, member.api, site.now), counts: async () => null };
    return { ...member, health, earlier: null, earlierTasks: new Map() };
  });
  const running: Rollout = new Rollout({
    lab: 'rules',
    members,
    changes: changes.value,
    sharesHandlers: members.length > 1,
    alerts,
    ...settling,
    watchMs,
    now: site.now,
    wait: site.wait,
    record: async () => ok(undefined),
    onState({ log, members: states }) {
      said.push(...log.map(({ text }) => text).filter((text) => !said.includes(text)));
      if (rollsBack && states.some(({ state }) => state === 'watched')) running.rollBack();
    },
  });
  await running.run();
}

const isOfScript = (change: ChangeName, { route }: Wiring): boolean =>
  ['limit', 'filter', 'alert ID'].includes(change) || (change === 'destination' && route === 'script');

/** A shared task needs only one request. */
const writersOf = ({ members, wiring }: Order) => (wiring.isShared ? members.slice(0, 1) : members);

/** Sends the requests of the `kapacitor` command through a transport. */
class SimulatedConnection extends Connection {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    super({ url: 'http://member:9092', skipVerify: false, userAgent: 'test' });
    this.#transport = transport;
  }

  override async call({ method, path, json }: Call) {
    const response = await this.#transport({ method, path: path.slice(basePath.length), json }, {});
    if (!response.ok) throw failed(response.error);

    return { status: response.value.status, headers: {}, body: Buffer.from(response.value.body) };
  }
}

/** `kapacitor define ID -file FILE` */
const defineCommand: Client = {
  can: (change, wiring) => change === 'vars' || isOfScript(change, wiring),
  clears: false,
  knows: 'nothing',
  async run(order) {
    const { id, script, vars } = taskOf(order.to, order.wiring);

    for (const { transport } of writersOf(order)) {
      const dir = mkdtempSync(join(tmpdir(), 'every-change-'));
      const file = join(dir, 'task.json');
      writeFileSync(file, JSON.stringify(order.to.limitVar === null ? { script } : { vars }));

      // The command reads its file before its first request, from which a killed client never returns.
      const running = define.run({ connection: new SimulatedConnection(transport) }, [id, '-file', file]);
      rmSync(dir, { recursive: true });

      await running.catch((error: unknown) => {
        if (!(error instanceof Failure)) throw error;
        order.said.push(error.message);
      });
    }
  },
};

/** Chronograf saves a rule as disabled, and then enables it. */
const chronograf: Client = {
  can: isOfScript,
  clears: false,
  knows: 'nothing',
  hasGap: true,
  async run(order) {
    const { id, script, dbrps } = taskOf(order.to, order.wiring);

    for (const { api } of writersOf(order)) {
      const saved = await api.send(updateTask(id, { script, dbrps, type: 'stream', status: 'disabled' }));
      if (saved.ok) await api.send(updateTask(id, { status: 'enabled' }));
    }
  },
};

export const clients = { intent: app, apply, rollout, define: defineCommand, Chronograf: chronograf };

export type ClientName = keyof typeof clients;
