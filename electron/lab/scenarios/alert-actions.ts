/** The actions of a scenario that use the members' API: tasks, groups, silences and the history. */
import fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseResponse } from '../../../member/api/client.ts';
import { resultText } from '../../../member/api/history-text.ts';
import type { HandlerResult } from '../../../member/api/history.ts';
import { createSilence, endSilence, getHistory, listSilences } from '../../../member/api/routes/alerts.ts';
import type { ChangeRequest, ReadRequest } from '../../../member/api/routes/route.ts';
import { createTask, deleteTask, getTask, scriptFields, updateTask } from '../../../member/api/routes/tasks.ts';
import {
  createHandler,
  deleteHandler,
  deleteTopic,
  getHandler,
  replaceHandler,
  type HandlerFields,
} from '../../../member/api/routes/topics.ts';
import type { SilenceRequest, SilenceView } from '../../../member/api/silences.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { holdText } from '../../contract/alert-account.ts';
import { shellWord } from '../../contract/shell-word.ts';
import { isRuleId } from '../../contract/shipped-rules.ts';
import { failure } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import { inOrder, type Done } from './in-order.ts';
import type { Departing } from './open-alerts.ts';
import type { ScenarioItem } from './scenario-file.ts';
import { silenceCommand } from './silence-command.ts';

type Silence = Extract<ScenarioItem, { silence: unknown }>['silence'];
type Group = Extract<ScenarioItem, { group: unknown }>['group'];
type TaskBefore = 'enabled' | 'disabled' | 'missing';
type TopicBefore = 'present' | 'missing';

/** The ID of the handlers that a scenario adds, and the author of its silences. */
const lessonId = 'lesson';
const spreadLimitMs = 10_000;

/** Like the history's own words, but without the IDs of silences and groups, which mean nothing to an audience. */
function resultForAudience(result: HandlerResult): string {
  const { outcome, group, 'held-by': heldBy } = result;
  if (outcome === 'held' && heldBy !== undefined)
    return `held back by ${holdText({ by: heldBy.kind, reason: heldBy.reason ?? '' })}`;
  return outcome === 'accepted' && group !== undefined ? `passed on to a group in ${group.topic}` : resultText(result);
}

export class AlertActions {
  private readonly lab: Lab;
  /** The tasks that the scenario has changed, each with its earlier state. */
  private readonly tasksBefore = new Map<string, TaskBefore>();
  /** The topics that have got a handler, each with its earlier state. */
  private readonly topicsBefore = new Map<string, TopicBefore>();
  /** The user's silences that the scenario has ended. */
  private readonly endedUserSilences: SilenceView[] = [];

  constructor(lab: Lab) {
    this.lab = lab;
  }

  switchTask(task: string, { isEnabled }: { readonly isEnabled: boolean }): Done<void> {
    const status = isEnabled ? 'enabled' : 'disabled';
    const command = `kapacitor ${isEnabled ? 'enable' : 'disable'} ${shellWord(task)}`;
    return this.onEachMember(async (name) => {
      const existing = await this.read(name, getTask(task, ['status']));
      if (!existing.ok) return existing;

      this.rememberTask(task, existing.value.status === 'enabled' ? 'enabled' : 'disabled');
      return existing.value.status === status ? existing : this.change(name, updateTask(task, { status }), command);
    });
  }

  /** Only the app's own samples and rules can be defined, because a script can run programs and a scenario can come from anybody. */
  async define(task: string): Done<void> {
    const folder = isRuleId(task) ? 'rules/tasks' : 'samples';
    const file = join(this.lab.programs.resources, folder, `${task}.tick`);
    if (!fs.existsSync(file)) return failure('not-found', `there is no sample ${task}.tick`);

    const body = { id: task, ...scriptFields(readTextFile(fs, file).text), status: 'enabled' } as const;
    const defined = await this.onEachMember(async (name) => {
      const existing = await this.lab.members.readApi(name, getTask(task, []).path);
      const isMissing = existing.ok && existing.value.status === 404;
      if (!isMissing) return existing;

      this.rememberTask(task, 'missing');
      return this.change(name, createTask(body), `kapacitor define ${task} -tick ${folder}/${task}.tick`);
    });
    return defined.ok ? this.switchTask(task, { isEnabled: true }) : defined;
  }

  /** Gives the topic a handler that sends to the inbox, unless it has handlers. */
  async notify(topic: string): Done {
    if (this.hasHandlers(topic)) return ok(undefined);
    return this.addHandler(topic, 'post', { url: `${inboxUrl(this.lab.plan)}/t/${topic}` });
  }

  /** Groups one topic's alerts into another. That one sends to the inbox, unless it has handlers of its own. */
  group({ from, by, to, wait, interval, 'ok-wait': okWait, message }: Group): Done<void> {
    const options = {
      by,
      topic: to,
      wait: `${wait}ms`,
      interval: `${interval}ms`,
      ...(message !== undefined && { message }),
      ...(okWait !== undefined && { 'ok-wait': `${okWait}ms` }),
    };
    return inOrder([() => this.notify(to), () => this.addHandler(from, 'group', options)]);
  }

  async silence({ id, reason }: Silence): Done<void> {
    const made = await this.addSilence({ match: { id }, for: '12h', reason, author: lessonId });
    return made.ok ? this.awaitSilences((active) => active.some((one) => one.match.id === id)) : made;
  }

  /** Ends the active silences, which would keep a scenario's alerts from arriving. `restoreSilences` undoes that. */
  async endSilences(shouldEnd: (silence: SilenceView) => boolean = () => true): Done<void> {
    const [name] = this.runningNames;
    if (name === undefined || this.lab.plan.engine.kind === 'path') return ok(undefined);

    const active = await this.activeSilences(name);
    if (!active.ok) return active;

    const ended = active.value.filter(shouldEnd);
    for (const silence of ended) {
      const done = await this.change(name, endSilence(silence.id), `kapacitor silence end ${silence.id}`);
      if (!done.ok) return done;
      if (silence.author !== lessonId) this.endedUserSilences.push(silence);
    }
    return ended.length === 0 ? ok(undefined) : this.awaitSilences((stillActive) => !stillActive.some(shouldEnd));
  }

  endOwnSilences(): Done<void> {
    return this.endSilences(({ author }) => author === lessonId);
  }

  /** If this scenario follows one that was not left, it must restore the silences that the earlier one has ended. */
  takeOverSilences(earlier: AlertActions): void {
    this.endedUserSilences.push(...earlier.endedUserSilences.splice(0));
  }

  /** Makes the user's silences again, unless their time is over. */
  async restoreSilences(): Done<void> {
    const due = this.endedUserSilences.splice(0).filter(({ end }) => end === null || Date.parse(end) > Date.now());
    const revived = due.length === 0 ? ok(undefined) : await this.ensureRunningMember();
    if (!revived.ok) return revived;

    for (const { match, end, weekly, reason, author } of due) {
      const added = await this.addSilence({
        match,
        end: end ?? undefined,
        weekly: weekly ?? undefined,
        reason,
        author,
      });
      if (!added.ok) return added;
    }
    return ok(undefined);
  }

  /** What the history says about an alert's last change. */
  async explain(event: string): Done<string> {
    const page = await this.read(this.runningNames[0], getHistory({ id: event }));
    if (!page.ok) return page;

    const change = page.value.entries.find((entry) => entry.kind === 'change');
    if (change === undefined) return failure('not-found', `the history has no change of ${event}`);

    const results = new Set(change.handlers.map(resultForAudience));
    const message = change.message || `${change.level} ${change.id}`;
    return ok(`“${message}”: ${[...results].join('; ') || 'the topic had no handler'}`);
  }

  get departing(): Departing {
    const tasks = [...this.tasksBefore].flatMap(([task, before]) => (before === 'enabled' ? [] : { task }));
    return { tasks, topics: [...this.topicsBefore.keys()] };
  }

  /** Takes back the scenario's tasks, groups and silences. */
  putBack(): Done<void> {
    const steps: (() => Done)[] = [];
    for (const [task, before] of this.tasksBefore) steps.push(() => this.restoreTask(task, before));
    // The last handler goes first, because a group's handler sends to a topic that has got its handler earlier.
    for (const [topic, before] of [...this.topicsBefore].toReversed())
      steps.push(() => this.removeHandler(topic, before));
    steps.push(() => this.endOwnSilences());

    return inOrder(steps);
  }

  /** Only the first call for a task counts, because later ones see the scenario's own changes. */
  private rememberTask(task: string, before: TaskBefore): void {
    if (!this.tasksBefore.has(task)) this.tasksBefore.set(task, before);
  }

  private restoreTask(task: string, before: TaskBefore): Done {
    if (before !== 'missing') return this.switchTask(task, { isEnabled: before === 'enabled' });
    return this.onEachMember((name) => this.change(name, deleteTask(task), `kapacitor delete tasks ${task}`));
  }

  private get runningNames(): readonly string[] {
    return this.lab.store.state.members.filter(({ process }) => process === 'running').map(({ name }) => name);
  }

  private async ensureRunningMember(): Done<void> {
    const [first] = this.lab.store.state.members;
    if (first === undefined || this.runningNames.length > 0) return ok(undefined);

    const { faults } = this.lab;
    return first.process === 'frozen' ? faults.thaw(first.name) : faults.startMember(first.name);
  }

  private hasHandlers(topic: string): boolean {
    return this.lab.store.state.topics.some((one) => one.topic === topic && one.handlers > 0);
  }

  private async addHandler(topic: string, kind: string, options: HandlerFields['options']): Done {
    const [name = ''] = this.runningNames;
    const existing = await this.lab.members.readApi(name, getHandler(topic, lessonId).path);
    if (!existing.ok) return existing;

    const topicExists = this.lab.store.state.topics.some((listed) => listed.topic === topic);
    if (!this.topicsBefore.has(topic)) this.topicsBefore.set(topic, topicExists ? 'present' : 'missing');
    const handler = { id: lessonId, kind, options, match: '' };
    const request =
      existing.value.status === 200 ? replaceHandler(topic, lessonId, handler) : createHandler(topic, handler);
    return this.change(name, request, `kapacitor define-topic-handler ${lessonId}.yaml`);
  }

  /** A topic that the scenario has made goes too, so that none of its alerts is left open. */
  private removeHandler(topic: string, before: TopicBefore): Done<void> {
    const [name] = this.runningNames;
    const remove = (request: ChangeRequest, what: string): Done =>
      this.change(name, request, `kapacitor delete ${what}`);

    return inOrder([
      () => remove(deleteHandler(topic, lessonId), `topic-handlers ${shellWord(topic)} ${lessonId}`),
      async () => (before === 'present' ? ok(undefined) : remove(deleteTopic(topic), `topics ${shellWord(topic)}`)),
    ]);
  }

  private addSilence(silence: SilenceRequest): Done {
    return this.change(this.runningNames[0], createSilence(silence), silenceCommand(silence));
  }

  private async activeSilences(name: string): Done<readonly SilenceView[]> {
    const list = await this.read(name, listSilences);
    return list.ok ? ok(list.value.silences.filter(({ status }) => status === 'active')) : list;
  }

  /**
   * Waits until the members have heard of a change of the silences. While links have faults, some may never hear of it,
   * so this doesn't wait then.
   */
  private awaitSilences(isExpected: (active: readonly SilenceView[]) => boolean): Done<void> {
    const endAt = Date.now() + spreadLimitMs;
    const hasLinkFaults = (): boolean => this.lab.store.state.links.length > 0;

    return this.onEachMember(async (name) => {
      while (!hasLinkFaults()) {
        const active = await this.activeSilences(name);
        if (!active.ok || isExpected(active.value)) return active;
        if (Date.now() > endAt) return failure('timeout', `${name} has not heard of the change of the silences`);
        await pause(100);
      }
      return ok(undefined);
    });
  }

  private onEachMember(act: (name: string) => Done): Done<void> {
    return inOrder(this.runningNames.map((name) => () => act(name)));
  }

  private async read<T>(name: string | undefined, request: ReadRequest<T>): Done<T> {
    if (name === undefined) return failure('wrong-state', 'no member is running');

    const response = await this.lab.members.readApi(name, request.path);
    if (!response.ok) return response;

    const answer = parseResponse(request, response.value);
    return answer.ok ? answer : failure('refused', `${name}: ${answer.error.message}`);
  }

  private async change(name: string | undefined, request: ChangeRequest, command: string): Done {
    if (name === undefined) return failure('wrong-state', 'no member is running');

    const { method, path, json } = request;
    const call = json === undefined ? { method } : { method, body: JSON.stringify(json) };
    const response = await this.lab.members.changeApi(name, path, call, command);
    if (!response.ok) return response;

    const answer = parseResponse(request, response.value);
    return answer.ok ? answer : failure('refused', `${name}: ${answer.error.message}`);
  }
}
