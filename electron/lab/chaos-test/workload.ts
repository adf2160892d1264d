/** The alerts of a stir (a chaos test): a task on every member, a topic that posts to the inbox, and the data that drives them. */
import { getClusterTopics } from '../../../member/api/routes/cluster.ts';
import { deleteTask } from '../../../member/api/routes/tasks.ts';
import { deleteHandler, deleteTopic, listEvents } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { MemberEndpoint } from '../../watch/member-endpoint.ts';
import { stirTopic } from '../../contract/stir.ts';
import { defineMissingHandler, defineMissingTask } from '../data/define-missing.ts';
import { endpointOf, membersAgree, runningMembers, type LabContext } from '../lab-context.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import { levels, type HostLevels } from './draw.ts';
import { alertId, stirHandler, type Violation } from './verdict.ts';

/** The name of the task, and of the database that only this task reads. */
const task = 'lab_stir';

const script = `stream
    |from()
        .groupBy('host')
    |alert()
        .id('${alertId('{{ index .Tags "host" }}')}')
        .message('{{ .ID }} is {{ .Level }}')
        .warn(lambda: "level" == ${levels.indexOf('WARNING')})
        .crit(lambda: "level" == ${levels.indexOf('CRITICAL')})
        .stateChangesOnly()
        .topic('${stirTopic}')
`;

export class StirWorkload {
  private readonly context: LabContext;
  /** The members that have not answered their last write. They get no other until then, so points stay in order. */
  private readonly busy = new Set<string>();

  constructor(context: LabContext) {
    this.context = context;
  }

  async define(): Promise<Result<void, string>> {
    // A stir that was killed may have left its topic behind, with levels that this one would not begin with.
    const removed = await this.remove();
    if (!removed.ok) return removed;

    const handler = {
      id: stirHandler,
      kind: 'post',
      options: { url: `${inboxUrl(this.context.plan)}/t/${stirTopic}` },
    };

    const dbrps = [{ db: task, rp: 'autogen' }];
    for (const [index, { name, endpoint }] of this.members().entries()) {
      // The members share their handlers.
      const handled = index === 0 ? await defineMissingHandler(endpoint.api, stirTopic, handler) : ok(null);
      if (!handled.ok) return err(`${name}: ${handled.error}`);

      const defined = await defineMissingTask(endpoint.api, {
        id: task,
        type: 'stream',
        dbrps,
        script,
        status: 'enabled',
      });
      if (!defined.ok) return err(`${name}: ${defined.error}`);
    }
    return ok(undefined);
  }

  /** A member that is down, or whose write fails, misses these points, as it would with a real subscription. */
  write(hosts: readonly HostLevels[], startedAt: number, now: number): void {
    const lines = hosts.map(({ host, changes }) => {
      const level = changes.findLast(({ afterMs }) => startedAt + afterMs <= now)?.level ?? 'OK';
      return `stir,host=${host} level=${levels.indexOf(level)}i ${now}000000\n`;
    });
    for (const { name, endpoint } of this.members().filter((member) => !this.busy.has(member.name))) {
      this.busy.add(name);
      void endpoint.write(task, 'autogen', lines.join('')).then(() => this.busy.delete(name));
    }
  }

  /** Invariants 2 and 3: no member still holds an event, and all agree on the members and on the topic's state. */
  async unsettled(): Promise<readonly Violation[]> {
    if (!membersAgree(this.context)) return [{ invariant: 3, text: 'the members do not all list each other as alive' }];

    const answers = await Promise.all(
      this.members().map(async ({ name, endpoint }) => ({ name, ...(await fetchTopicState(endpoint)) })),
    );
    const [first] = answers;

    return answers.flatMap(({ name, pending, state, error }): Violation[] => {
      if (error !== undefined) return [{ invariant: 3, text: `the topic state of ${name} is unknown: ${error}` }];
      if (pending > 0) return [{ invariant: 2, text: `${name} still has ${pending} events waiting` }];
      if (state === first?.state) return [];
      return [{ invariant: 3, text: `topic states differ: ${first?.name} has ${first?.state}, ${name} has ${state}` }];
    });
  }

  async remove(): Promise<Result<void, string>> {
    const members = this.members();
    const [first] = members;
    const deletions = members.map((member) => ({ ...member, request: deleteTask(task) }));

    if (first !== undefined) {
      deletions.push({ ...first, request: deleteHandler(stirTopic, stirHandler) });
      deletions.push({ ...first, request: deleteTopic(stirTopic) });
    }

    for (const { name, endpoint, request } of deletions) {
      const deleted = await endpoint.api.send(request);
      if (deleted.ok || deleted.error.code === 'not-found') continue;
      return err(`${name} could not delete ${request.path}: ${deleted.error.message}`);
    }
    return ok(undefined);
  }

  private members(): readonly { readonly name: string; readonly endpoint: MemberEndpoint }[] {
    return runningMembers(this.context).map((member) => ({
      name: member.name,
      endpoint: endpointOf(this.context.plan, member),
    }));
  }
}

interface TopicState {
  readonly pending: number;
  readonly state: string;
  /** Why the member could not be read. */
  readonly error?: string;
}

async function fetchTopicState({ api }: MemberEndpoint): Promise<TopicState> {
  const [topics, answer] = await Promise.all([api.send(getClusterTopics(['topics'])), api.send(listEvents(stirTopic))]);
  if (!topics.ok) return { pending: 0, state: 'no answer', error: topics.error.message };
  if (!answer.ok && answer.error.code !== 'not-found')
    return { pending: 0, state: 'no answer', error: answer.error.message };

  const events = answer.ok ? answer.value.events : [];
  return {
    pending: topics.value.topics.find(({ topic }) => topic === stirTopic)?.pending ?? 0,
    state: events
      .map(({ id, state }) => `${id} ${state.level} at ${state.time}`)
      .toSorted()
      .join(', '),
  };
}
