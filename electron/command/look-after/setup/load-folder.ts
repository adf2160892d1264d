/** The rules and handlers that a new cluster begins with, as the files of its `[load]` folder. */
import fs from 'node:fs';
import { join } from 'node:path';
import { withPlace, type Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { readTextFile } from '../../../../member/base/files/text-file.ts';
import { elementsOf, isAlertService, sections, type MemberConfig } from '../../../../member/config/config.ts';
import type { Role } from '../../../../member/health/routes/route.ts';
import { ruleId, rulesTopic } from '../../../contract/shipped-rules.ts';
import { shippedScript } from '../../../lab/data/rule-files.ts';
import { loadRouting } from '../../../watch/outlines.ts';

/** A migrated cluster's one ready-made rule publishes here, because the user's own tasks may feed `infra`. */
export const noDataTopic = 'no-data';
export const heartbeatTopic = 'heartbeat';

/** A service that a handler can send to without any options of its own. */
export interface Receiver {
  /** The kind of handler, which is also the name of the section. */
  readonly kind: string;
  readonly role: Role;
  /** A global service gets the alerts of every task, so a handler for it would send duplicates. */
  readonly isGlobal: boolean;
}

export interface LoadPlan {
  readonly isMigration: boolean;
  readonly receivers: readonly Receiver[];
  /** What the rules read. Null if no ready-made rule can run. */
  readonly place: (Place & { readonly hasTelegraf: boolean }) | null;
  /** Empty for no heartbeat. */
  readonly heartbeatUrl: string;
  /** False if the task that reports the cluster's own problems would raise false alerts. */
  readonly watchesItself: boolean;
}

export interface LoadFolder {
  /** By their paths below `load`. */
  readonly files: Readonly<Record<string, string>>;
  readonly ruleCount: number;
  readonly handlerCount: number;
}

export async function findReceivers(config: MemberConfig): Promise<readonly Receiver[]> {
  const { destinationOf } = await loadRouting();
  const { listedServices } = await import('../../../../member/handlers/routes/listed-services.ts');

  const names = Object.keys(sections).filter(isAlertService);
  const services = listedServices(new Map(names.map((name) => [name, elementsOf(config, name)])));
  const enabled = names.filter((name) => elementsOf(config, name).some((element) => element['enabled'] === true));

  return enabled.flatMap((kind) => {
    const spec = { id: kind, topic: rulesTopic, kind, options: {}, match: '' };
    const isGlobal = services.globals.includes(kind);
    const canSend = services.obstacle(spec) === null && !services.unmetNeed?.(spec);
    return canSend || isGlobal ? [{ kind, role: destinationOf(spec, services).role, isGlobal }] : [];
  });
}

/** `resources` is the app's folder with the ready-made rules. */
export function loadFolder(plan: LoadPlan, resources: string): LoadFolder {
  const rules = plan.isMigration ? silenceRule(plan, resources) : allRules(plan, resources);
  const handlers = handlerFiles(plan);

  const monitoring = (path: string): string => readTextFile(fs, join(resources, 'monitoring', path)).text;
  const files = { ...rules, ...handlers };
  if (plan.watchesItself) files['tasks/problems.tick'] = monitoring('problems.tick');
  if (plan.heartbeatUrl !== '') files['tasks/heartbeat.tick'] = monitoring('heartbeat/heartbeat.tick');
  // The old server might subscribe to the members' statistics, and take them for its own.
  if (!plan.isMigration) files['tasks/store.tick'] = monitoring('store.tick');

  return { files, ruleCount: Object.keys(rules).length, handlerCount: Object.keys(handlers).length };
}

function allRules({ place }: LoadPlan, resources: string): Record<string, string> {
  if (place === null) return {};
  return Object.fromEntries(
    ruleId.options.map((id) => [`tasks/${id}.tick`, withPlace(shippedScript(resources, id), place)]),
  );
}

/** Without Telegraf's measurement `system`, the rule counts all points of its database. */
function silenceRule({ place }: LoadPlan, resources: string): Record<string, string> {
  if (place === null) return {};

  const shipped = withPlace(shippedScript(resources, 'data_silent'), place);
  const script = shipped.replace(`var topic = '${rulesTopic}'`, `var topic = '${noDataTopic}'`);
  return {
    'tasks/data_silent.tick': place.hasTelegraf ? script : script.replace("        .measurement('system')\n", ''),
  };
}

function handlerFiles({ isMigration, receivers, heartbeatUrl, watchesItself }: LoadPlan): Record<string, string> {
  const files: Record<string, string> = {};
  const topic = isMigration ? noDataTopic : rulesTopic;

  for (const { kind, role, isGlobal } of receivers) {
    if (isGlobal) continue;

    const id = isMigration ? kind : role;
    const paging = role === 'chat' ? [] : ['match: level() == CRITICAL', 'options: { until-ok: true }'];
    files[`handlers/${id}.yaml`] = handlerText({ topic, id, kind }, paging);
  }

  // If the cluster's problems went to the pager, nobody would hear that the pager fails.
  const chats = receivers.filter(({ role }) => role === 'chat');
  const [chat] = chats;
  if (watchesItself && chat !== undefined && !chats.some(({ isGlobal }) => isGlobal))
    files['handlers/cluster.yaml'] = handlerText({ topic: 'cluster', id: 'chat', kind: chat.kind }, []);

  if (heartbeatUrl !== '') {
    const options = `options: { url: ${JSON.stringify(heartbeatUrl)} }`;
    files['handlers/heartbeat.yaml'] = handlerText({ topic: heartbeatTopic, id: 'switch', kind: 'post' }, [options]);
  }
  return files;
}

function handlerText({ topic, id, kind }: Record<'topic' | 'id' | 'kind', string>, more: readonly string[]): string {
  return [`topic: ${topic}`, `id: ${id}`, `kind: ${kind}`, ...more, ''].join('\n');
}
