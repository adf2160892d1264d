/** Runs one setting of `every-way.ts` on simulated members, and reads every place that judges it. */
import { aMember } from '../../electron/contract/testing/states.ts';
import { verdictOf, type Verdict } from '../../electron/contract/verdict/verdict.ts';
import { withClusterView } from '../../electron/watch/member-views.ts';
import type { HandlerSpec } from '../../member/alerts/model/event.ts';
import { nobody } from '../../member/alerts/model/notes.ts';
import type { Route } from '../../member/health/routes/route.ts';
import type { Member } from '../../member/daemon/compose/member.ts';
import { OpenProblems } from '../../member/daemon/open-problems.ts';
import { problemsOf } from '../../member/daemon/problems.ts';
import { handlerWarnings } from '../../member/daemon/warnings.ts';
import { routesOf, wiringOf } from '../../member/handlers/routes/routes.ts';
import { TaskCluster } from '../../member/sim/task-cluster.ts';
import { jsonVars } from '../../member/tasks/json-vars.ts';
import { outlineOfTask } from '../../member/tasks/outline-task.ts';
import { globalsOf, obstacleIn, rule, taskOf, type Setting } from './every-way.ts';
import { definedTask } from './other-rules.ts';

/** It is always healthy, so that the verdict has its proof. */
export const neighbour = 'neighbour';
const neighbourScript = `stream|from().measurement('n')|alert().crit(lambda: "v" > 0).topic('alerts')`;

export function routesIn(setting: Setting): readonly Route[] {
  const services = { globals: globalsOf(setting), obstacle: obstacleIn(setting) };
  return routesOf(outlineOfTask(taskOf(setting)), wiringOf(setting.handlers, services));
}

export class Cell {
  readonly cluster: TaskCluster;
  isFiring = false;
  /** The IDs of the alerts of `problems.tick` that have been raised, and of those that are open. */
  readonly raised = new Set<string>();
  open: readonly string[] = [];
  #firingSteps = 0;
  #setting: Setting | null = null;
  #obstacle: (spec: HandlerSpec) => string | null = () => null;
  readonly #indexes: readonly number[];
  readonly #problems: OpenProblems[] = [];

  private constructor(cluster: TaskCluster, count: number) {
    this.cluster = cluster;
    this.#indexes = Array.from({ length: count }, (_, index) => index);
    cluster.answerQuery = () => this.#answer();
  }

  static async open(setting: Setting): Promise<Cell> {
    const isShared = setting.wiring === 'shared';
    const count = isShared ? 2 : 1;
    const settings = { sharing: isShared ? [0, 1] : undefined, globals: globalsOf(setting) };
    const cell = new Cell(await TaskCluster.open(count, 1, settings), count);
    cell.cluster.define(neighbour, neighbourScript);
    await cell.change(setting);
    for (const index of cell.#indexes) cell.#watch(index);
    return cell;
  }

  get member(): Member {
    return this.cluster.member(0);
  }

  async change(next: Setting): Promise<void> {
    const { cluster, member } = this;
    const before = this.#setting;
    const lacks = (all: readonly HandlerSpec[]) => (one: HandlerSpec) =>
      all.every((other) => JSON.stringify(other) !== JSON.stringify(one));
    for (const { topic, id } of before?.handlers.filter(lacks(next.handlers)) ?? [])
      await cluster.finish(member.handlers.delete(topic, id));
    for (const spec of next.handlers.filter(lacks(before?.handlers ?? [])))
      await cluster.finish(member.handlers.create(spec));
    const { script, vars } = taskOf(next);
    const values = jsonVars(vars);
    if (values.ok && (before === null || script !== taskOf(before).script))
      cluster.define(rule, script, undefined, values.value);
    [this.#setting, this.#obstacle] = [next, obstacleIn(next)];
    for (const index of this.#indexes) cluster.tasks(index).influx.isRefusing = next.areWritesRefused;
    cluster.world.receiver.faults.clear();
    const mode = next.isServiceOn ? next.pagerFault : 'status-403';
    if (mode !== null)
      for (const handler of this.#pagers()) cluster.world.receiver.faults.add({ mode, member: null, handler });
  }

  /** Does what the alert about a pager that has given up advises. */
  async sendAgain(): Promise<void> {
    for (const { subjects } of this.member.status.findings().filter(({ code }) => code === 'alerts-refused'))
      for (const [topic = '', handler = ''] of subjects.map((one) => one.split('/')))
        await this.cluster.finish(this.member.history.sendRefused({ topic, handler }, nobody));
  }

  /** `edit` may change the rows in which the member keeps the health of its tasks. */
  async restart(edit: (row: Record<string, unknown>) => void = () => undefined): Promise<void> {
    this.cluster.stop(0);
    await this.cluster.world.run(3_000);
    for (const row of this.cluster.stored(0, 'task-health')) edit(row as Record<string, unknown>);
    await this.cluster.start(0);
    this.#watch(0);
  }

  async pass(seconds: number): Promise<void> {
    for (let step = 0; step < seconds / 10; step++) {
      this.cluster.write(this.#lines());
      await this.cluster.world.run(10_000);
      this.open = [...new Set(this.#indexes.flatMap((index) => this.#monitor(index)))];
      for (const name of this.open) this.raised.add(name);
    }
  }

  verdict(): string {
    return this.#verdict().state;
  }

  /** The codes of the problems that count in the verdict. */
  troubles(): readonly string[] {
    return this.#verdict().problems.flatMap(({ code, weight }) => (weight === 'note' ? [] : code));
  }

  #verdict(): Verdict {
    const { cluster } = this;
    const nameOf = (id: string): string =>
      `kapacitor-${1 + this.#indexes.findIndex((one) => cluster.member(one).memberId === id)}`;
    const members = this.#indexes.map((index) => {
      const member = cluster.member(index);
      const answer = { ...member.clusterView(), report: member.status.report() };
      return withClusterView(aMember(index + 1, { id: member.memberId }), answer, nameOf, cluster.wallSeconds * 1_000);
    });
    return verdictOf({ members, topics: [] });
  }

  /** The IDs of the handlers whose receivers have got a CRITICAL. */
  told(): readonly string[] {
    const critical = this.cluster.deliveries.filter(({ event }) => event.level === 'CRITICAL');
    return [...new Set(critical.map(({ handler }) => handler.replace(/.*\//, '')))].sort();
  }

  #pagers(): readonly string[] {
    const { handlers } = this.member;
    return [...handlers.all(), ...handlers.inScripts(), ...this.#inline()]
      .filter(({ kind }) => kind === 'pagerduty2')
      .flatMap(({ topic, id }) => [`${topic}/${id}`, `script:${rule}/${id}`]);
  }

  #inline(): readonly Pick<HandlerSpec, 'topic' | 'id' | 'kind'>[] {
    const steps = this.#setting === null ? [] : routesIn(this.#setting).flatMap(({ via }) => via);
    return steps.map(({ topic, handler: id, kind }) => ({ topic, id, kind }));
  }

  #lines(): string {
    const { shape, field, hasOddHost } = this.#setting ?? {};
    // The second host follows half a minute later, so that the rule writes its history twice.
    this.#firingSteps = this.isFiring ? this.#firingSteps + 1 : 0;
    const own = [
      `m,h=a ${field}=${Number(this.isFiring)}`,
      `m,h=b ${field}=${Number(this.#firingSteps > 3)}`,
      ...(hasOddHost ? ['m,h=odd other=0'] : []),
    ];
    const lines = ['n v=0', ...(shape === 'deadman' && this.isFiring ? [] : own)];
    return lines.map((line) => `${line} ${this.cluster.wallSeconds}`).join('\n');
  }

  #answer(): string {
    const { field, hasOddHost } = this.#setting ?? {};
    const time = new Date((this.cluster.wallSeconds - 5) * 1_000).toISOString();
    const seriesOf = (h: string, name = '', value = 0) => ({
      name: 'm',
      tags: { h },
      columns: ['time', name],
      values: [[time, value]],
    });
    const series = [seriesOf('a', field, Number(this.isFiring)), ...(hasOddHost ? [seriesOf('odd', 'other')] : [])];
    return JSON.stringify({ results: [{ series }] });
  }

  #warnings(member: Member) {
    return [...member.warnings(), ...handlerWarnings({ member, handlers: { obstacle: this.#obstacle } })];
  }

  #watch(index: number): void {
    const [member, tasks] = [this.cluster.member(index), this.cluster.tasks(index)];
    this.#problems[index] = new OpenProblems([]);
    member.status.start({
      warnings: () => this.#warnings(member),
      tasks: () => [rule, neighbour].map((id) => definedTask(tasks, id, 'alerts')),
      obstacles: () => this.#obstacle,
      notReadyReasons: () => [],
      load: () => ({ cpu: 0, 'memory-bytes': 0 }),
    });
  }

  #monitor(index: number): readonly string[] {
    const member = this.cluster.member(index);
    const { status } = member;
    const warnings = [...this.#warnings(member), ...status.alerting()];
    const others = { self: 'a', dead: [], differences: [], lastingDifferences: [] };
    const points = this.#problems[index]?.statistics(problemsOf({ ...others, backlogs: status.backlogs(), warnings }), {
      upMs: this.cluster.world.nowMs,
      isCompared: true,
      working: (task) => this.cluster.tasks(index).runner.working(task),
      silentMs: (task) => status.task(task)?.record.silentMs ?? 0,
      isAllMadeGood: status.isAllMadeGood,
    });
    return (points ?? []).flatMap(({ tags, values }) => (values['severity'] === 0 ? [] : (tags['problem'] ?? [])));
  }
}
