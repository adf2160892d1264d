/** What can happen to one rule while another works. Each seed plays one of the faults, and one of the harmless cases. */
import { present } from '../../member/base/errors/assert.ts';
import { warning } from '../../member/health/warnings/warning.ts';
import { otherTopic, ruleScript, steadyPoint, type OtherRule } from './other-rules.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import type { Trouble } from './troubles.ts';

export const otherRule = 'u';
const pager = { topic: otherTopic, id: 'pager', kind: 'post', options: null, match: '' };
const declared = 'var expect_data = 20s';
const ignore = (): void => undefined;
const firstOf = ({ world }: SimulatedCluster) => present(world.at(0).member, 'a running member');

/** Defines the rule and its pager, and lets them run for this many seconds. */
export function running(seconds: number, rule: Partial<OtherRule> = {}): Pick<Trouble, 'prepare'> {
  return {
    prepare(cluster) {
      cluster.world.track(firstOf(cluster).handlers.create(pager), ignore);
      cluster.rules.all.set(otherRule, { script: ruleScript(), point: steadyPoint, ...rule });
      return seconds;
    },
  };
}

export const writing = (point?: OtherRule['point']) => (cluster: SimulatedCluster) =>
  void (present(cluster.rules.all.get(otherRule), 'the rule').point = point);

export const silencing = (lengthMs: number) => (cluster: SimulatedCluster) => {
  const match = { topic: otherTopic, id: '', task: '', tags: { h: '*' } };
  const silence = { match, startMs: cluster.wallMs, endMs: cluster.wallMs + lengthMs, weekly: null, reason: 'a move' };
  cluster.world.track(firstOf(cluster).silences.add(silence, { login: '', author: 'test' }), ignore);
};

export function deletePager(cluster: SimulatedCluster): void {
  cluster.world.track(firstOf(cluster).handlers.delete(pager.topic, pager.id), ignore);
}

/** Takes the rule, its pager and its silences away. */
export function endRuleCase(cluster: SimulatedCluster): void {
  const { silences } = firstOf(cluster);
  cluster.rules.all.clear();
  deletePager(cluster);
  for (const { id, status, match } of silences.list())
    if (status === 'active' && match.topic === otherTopic) cluster.world.track(silences.end(id, 'silence'), ignore);
}

export const ruleFaults: readonly Trouble[] = [
  {
    name: 'a declared measurement stops',
    codes: ['data-overdue'],
    noticeSeconds: 24,
    ...running(10, { script: ruleScript({ lead: declared }) }),
    begin: writing(),
  },
  {
    name: 'a field is renamed',
    codes: ['task-failing'],
    noticeSeconds: 15,
    ...running(10),
    begin: writing((second) => `n,h=a w=0 ${second}`),
  },
  {
    name: 'a tag is renamed',
    codes: ['data-overdue'],
    noticeSeconds: 24,
    ...running(10, { script: ruleScript({ lead: declared, above: `|where(lambda: "h" == 'a').quiet()` }) }),
    begin: writing((second) => `n,host=a v=0 ${second}`),
  },
  {
    name: 'a silence of 30 days covers every host',
    codes: ['task-cut-off'],
    noticeSeconds: 70,
    ...running(620),
    begin: silencing(30 * 86_400_000),
  },
  {
    name: 'the pager has refused a test',
    codes: ['alerts-refused'],
    noticeSeconds: 3,
    ...running(10),
    begin: (cluster) => firstOf(cluster).status.noteTest(pager, 'status 403'),
  },
  {
    name: 'the only handler is deleted',
    codes: ['task-cut-off'],
    noticeSeconds: 70,
    ...running(620),
    begin: deletePager,
  },
  {
    name: 'a query is never answered',
    codes: ['query-unanswered'],
    noticeSeconds: 68,
    ...running(1, {
      script: `batch|query('SELECT v FROM db.rp.n').period(1m).every(5s)|alert().topic('${otherTopic}')`,
    }),
    begin: ignore,
  },
  {
    name: 'milliseconds are read as nanoseconds',
    codes: ['points-from-1970'],
    noticeSeconds: 15,
    ...running(1, { script: ruleScript({ above: '|window().period(5s).every(5s).align()' }), point: undefined }),
    begin: writing((second) => steadyPoint(Math.floor(second / 1e6))),
  },
  {
    name: 'one member lacks a measurement',
    codes: ['no-data'],
    noticeSeconds: 110,
    ...running(10),
    begin: writing((second, member) => (member === 'kapacitor-2' ? '' : steadyPoint(second))),
  },
];

/** The verdict must stay green for all of `noticeSeconds`. */
export const harmlessCases: readonly Omit<Trouble, 'codes'>[] = [
  { name: 'a nightly job has ended', noticeSeconds: 80, ...running(28, { db: 'jobs' }), begin: writing() },
  {
    name: 'a test task has no handler',
    noticeSeconds: 70,
    ...running(5, { script: ruleScript({ topic: 'test' }), on: 'kapacitor-1' }),
    begin: ({ planted }) => void planted.warnings.push(warning('task-on-too-few', [otherRule], 'it runs on too few')),
  },
  {
    name: 'a deployment is under way',
    noticeSeconds: 45,
    ...running(5),
    begin: ({ planted }) => void planted.warnings.push(warning('tasks-differ', [otherRule], 'it differs')),
  },
  {
    name: 'two points in a row fail',
    noticeSeconds: 30,
    ...running(10),
    begin: writing((second) => (second % 10 < 2 ? `n,h=a w=0 ${second}` : steadyPoint(second))),
  },
  {
    name: 'a heartbeat runs',
    noticeSeconds: 10,
    ...running(5, { db: '_kapacitor', point: (second, member) => `n,h=${member} v=0 ${second}` }),
    begin: ignore,
  },
  { name: 'a rule is silenced for two hours', noticeSeconds: 70, ...running(5), begin: silencing(7_200_000) },
];
