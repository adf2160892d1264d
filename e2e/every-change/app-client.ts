/** The app as a client: the host's real engine, with the intents and the answers that the page would give it. */
import type { RuleAlert, RuleChoice, RuleIntent, UnfinishedChange } from '../../electron/contract/rule-change.ts';
import { RuleChanges } from '../../electron/deploy/rules/rule-changes.ts';
import type { RuleCluster } from '../../electron/deploy/rules/rule-run.ts';
import { firingKey } from '../../member/api/firing-account.ts';
import { listHandlers } from '../../member/api/routes/topics.ts';
import { judgeEdit } from '../../renderer/features/tasks/life/left-behind.ts';
import type { Client, Order } from './clients.ts';
import { ruleHandlerOf, taskOf } from './rules.ts';
import type { Site } from './site.ts';

/** What the app knows from its earlier attempts. */
interface Memory {
  /** The intent that undoes the last deletion. */
  undo: RuleIntent | null;
  /** Null once the change is complete. Undefined if no attempt at it has ended. */
  retry: RuleIntent | null | undefined;
  to: Order['to'] | null;
}

const memories = new WeakMap<Site, Memory>();

export const app: Client = {
  can(change, { route }) {
    if (change === 'template with vars' || change === 'rollback') return false;

    // The app changes no handler but the rule's own.
    if (change === 'topic') return route === 'by task name';
    return change !== 'destination' || route === 'by task name' || route === 'script';
  },
  clears: true,
  knows: 'filters',

  async run(order) {
    const { site, said, to } = order;
    const memory = memories.get(site) ?? { undo: null, retry: undefined, to: null };
    memories.set(site, memory);

    const isRepeat = memory.to === to;
    if (isRepeat && memory.retry === null) return;
    const savedUrl = isRepeat ? await fetchSavedUrl(order) : order.from.url;
    const intent = (isRepeat && memory.retry) || { ...intentOf(order, memory, savedUrl), isRetry: isRepeat };
    Object.assign(memory, { to, retry: undefined });

    // After a restart, the app shows what it had recorded last.
    const slot = said.push('') - 1;
    const note = async ({ left }: UnfinishedChange) => void (said[slot] = left.join(' '));
    const changes = new RuleChanges({ list: () => [], note, forget: async () => void (said[slot] = '') });
    const cluster = clusterOf(order);

    const plan = await changes.plan(cluster, intent, () => '');
    if (!plan.ok) return;

    const shown = shownAlerts(order, intent, plan.value.alerts);
    said.push(...shown.filter(({ canClear }) => !canClear).map(({ id }) => `End ${id} at its receiver.`));
    const choice: RuleChoice = { shown: shown.filter(({ canClear }) => canClear).map(firingKey), alerts: 'end' };

    const outcome = await changes.run(cluster, plan.value.fingerprint, choice);
    said.push(...outcome.notes.map(({ text }) => text));
    said.push(...shownAlerts(order, intent, outcome.opened).map(({ id }) => `${id} has opened meanwhile.`));
    memory.retry = outcome.retry;
    memory.undo ??= outcome.undo;

    // No retry gets past an OK that the pager has refused, so the user then presses *Delete anyway*.
    if (isRepeat && outcome.force !== null && order.wiring.pager === 'refuses') {
      const forced = await changes.plan(cluster, outcome.force, () => '');
      if (forced.ok) await changes.run(cluster, forced.value.fingerprint, choice);
    }
  },
};

function clusterOf({ site, members }: Order): RuleCluster {
  return {
    answering: () => site.names.filter((name) => site.served.has(name)),
    api: (member) => members.find(({ name }) => name === member).api,
    isOriginal: () => false,
    clock: site,
  };
}

/** After a restart, the form compares its destination with the one that is saved by then. */
async function fetchSavedUrl({ site, from }: Order): Promise<unknown> {
  const { topic, id } = ruleHandlerOf(from);
  const listed = await site.client(site.names[0]).send(listHandlers(topic));
  return listed.ok ? listed.value.handlers.find((handler) => handler.id === id)?.options?.['url'] : from.url;
}

function intentOf({ site, wiring, from, to }: Order, { undo }: Memory, savedUrl: unknown): RuleIntent {
  const { id } = from;
  const targets = { id, members: wiring.isShared ? site.names.slice(0, 1) : site.names, isShared: wiring.isShared };
  const topics = [wiring.route === 'script' ? `main:${id}:alert2` : from.topic];

  if (from.status === 'deleted') return undo;
  if (to.status === 'deleted') return { ...targets, kind: 'delete', topics };
  if (to.status === 'disabled') return { ...targets, kind: 'disable', topics };
  if (to.id !== id) return { ...targets, kind: 'rename', newName: to.id, topics };

  const { script, dbrps, vars, 'template-id': templateId } = taskOf(to, wiring);
  const changesHandler = wiring.route === 'by task name' && (from.topic !== to.topic || savedUrl !== to.url);
  return {
    ...targets,
    kind: 'save',
    content: { id, script, templateId, dbrps, vars },
    status: 'enabled',
    affected: { tasks: [id], topics },
    ...(changesHandler && { oldHandler: ruleHandlerOf(from), newHandler: ruleHandlerOf(to) }),
  };
}

function shownAlerts(
  { from, to, wiring }: Order,
  intent: RuleIntent,
  alerts: readonly RuleAlert[],
): readonly RuleAlert[] {
  if (intent.kind !== 'save') return alerts;

  const judge = judgeEdit(taskOf(from, wiring), taskOf(to, wiring));
  return alerts.filter((alert) => judge?.(alert));
}
