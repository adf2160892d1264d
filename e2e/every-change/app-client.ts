/** The app as a client: the host's real engine, with the intents that the page would give it, and the user's answers. */
import type {
  RuleAlert,
  RuleChoice,
  RuleIntent,
  RuleOutcome,
  UnfinishedChange,
} from '../../electron/contract/rule-change.ts';
import { RuleChanges } from '../../electron/deploy/rules/rule-changes.ts';
import type { RuleCluster } from '../../electron/deploy/rules/rule-run.ts';
import { firingKey } from '../../member/api/firing-account.ts';
import { listHandlers } from '../../member/api/routes/topics.ts';
import { taskOfTopic } from '../../member/base/rules/script-topic.ts';
import type { Client, Order } from './clients.ts';
import { ruleHandlerOf, taskOf } from './rules.ts';
import type { Site } from './site.ts';

/** What the app knows from its earlier attempts. */
interface Memory {
  /** The intent that undoes the last deletion. */
  undo: RuleIntent | null;
  /** Null once the change is over. Undefined if no attempt at it has ended. */
  retry: RuleIntent | null | undefined;
  /** What is on disk. */
  stored: UnfinishedChange | null;
  to: Order['to'] | null;
}

const memories = new WeakMap<Site, Memory>();

export const app: Client = {
  can(change, { route, behindTopics }) {
    if (change === 'template with vars' || change === 'rollback') return false;

    // The app changes no handler but the rule's own.
    if (change === 'topic')
      return route === 'by task name' || (route === 'direct' && behindTopics !== 'a moved handler');
    return change !== 'destination' || route === 'by task name' || route === 'script';
  },
  clears: true,
  knows: 'filters',

  async run(order) {
    const { site, to, answers, user } = order;
    const memory = memories.get(site) ?? { undo: null, retry: undefined, stored: null, to: null };
    memories.set(site, memory);

    const isRepeat = memory.to === to;
    const intent = isRepeat ? await intentToRepeat(order, memory) : intentOf(order, memory, order.from.url);
    if (intent === null) return;
    Object.assign(memory, { to, retry: undefined });

    const outcome = await attempt(order, memory, intent);
    if (outcome === null || outcome.retry === null) return;

    // No retry gets past an OK that a pager keeps refusing.
    const goesOn = answers.unfinished === 'anyway' || (isRepeat && order.wiring.pager === 'refuses');
    if (goesOn && outcome.force !== null) {
      user.hasGivenUp ||= outcome.force.givesUpAlerts === true;
      user.hasGoneOn = true;
      await attempt(order, memory, outcome.force);
    } else if (answers.unfinished === 'stop') {
      user.hasStopped = true;
      memory.retry = null;
    }
  },
};

/** *Retry*, *Finish*, or else the same change by hand. Null if the user does none of them. */
async function intentToRepeat(order: Order, memory: Memory): Promise<RuleIntent | null> {
  if (memory.retry !== undefined) return memory.retry;

  if (order.answers.interrupted === 'leave' && memory.stored !== null) {
    order.user.hasStopped = true;
    return null;
  }
  if (memory.stored?.retry) return memory.stored.retry;

  // Nobody repeats a change by hand on a rule that has become another one.
  return order.user.isOvertaken ? null : { ...intentOf(order, memory, await fetchSavedUrl(order)), isRetry: true };
}

/** Plans, asks and runs. Null if nothing was sent. */
async function attempt(order: Order, memory: Memory, intent: RuleIntent): Promise<RuleOutcome | null> {
  const { said, answers, user } = order;
  const changes = new RuleChanges(recordFor(order, memory));
  const cluster = clusterOf(order);

  const plan = await changes.plan(cluster, intent, () => '');
  if (!plan.ok) return null;

  const shown = intent.isForced === true ? [] : plan.value.alerts;
  if (shown.length > 0 && answers.alerts === 'cancel') {
    user.hasStopped = true;
    memory.retry = null;
    return null;
  }

  // A script's handler goes with its task, so no later Clear reaches it.
  const isKept = answers.alerts === 'keep';
  const isGone = ({ topic, canClear }: RuleAlert): boolean =>
    !canClear || (isKept && intent.kind === 'delete' && taskOfTopic(topic) !== undefined);
  said.push(...shown.filter(isGone).map(({ id }) => `End ${id} at its receiver.`));
  if (isKept) user.kept.push(...shown.filter((alert) => !isGone(alert)));

  const clearable = shown.filter(({ canClear }) => canClear).map(firingKey);
  const choice: RuleChoice = { shown: clearable, alerts: isKept ? 'keep' : 'end' };
  await order.whileAsked();

  const outcome = await changes.run(cluster, plan.value.fingerprint, choice);
  said.push(...outcome.notes.map(({ text }) => text));
  said.push(...outcome.opened.map(({ id }) => `${id} has opened meanwhile.`));
  memory.retry = outcome.retry;
  memory.undo ??= outcome.undo;
  return outcome;
}

/** After a restart, the app shows what it had recorded last. */
function recordFor({ said, isDiskFull }: Order, memory: Memory) {
  const slot = said.push('') - 1;

  const write = async (change: UnfinishedChange | null): Promise<void> => {
    said[slot] = change?.left.join(' ') ?? '';
    if (isDiskFull) throw new Error('ENOSPC: no space left on device');
    memory.stored = change;
  };
  return { list: () => [], note: write, forget: () => write(null) };
}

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
    replaced: [taskOf(from, wiring)],
    ...(changesHandler && { oldHandler: ruleHandlerOf(from), newHandler: ruleHandlerOf(to) }),
  };
}
