/** Takes each code of the table to the metric, the alert and the verdict of a connection. */
import { beforeAll, expect, test } from 'vitest';
import { aMember } from '../../electron/contract/testing/states.ts';
import { verdictOf } from '../../electron/contract/verdict/verdict.ts';
import { withClusterView } from '../../electron/watch/member-views.ts';
import { memberReport } from '../../member/api/member-report.ts';
import { warning } from '../../member/health/warnings/warning.ts';
import { warningCodes, warningKinds } from '../../member/health/warnings/warnings.ts';
import { OpenProblems } from '../../member/daemon/open-problems.ts';
import { problemsOf } from '../../member/daemon/problems.ts';
import { metricsPieces } from '../../member/io/metrics/prometheus-metrics.ts';
import { warningStatistics } from '../../member/io/metrics/statistics.ts';
import { withoutSecrets } from '../../member/services/users/without-secrets.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

const cluster = new SimulatedCluster(1, { onObservation: () => undefined, onDelivery: () => undefined });

beforeAll(async () => {
  await cluster.found();
  for (let second = 0; second < 5; second++) {
    cluster.write();
    await cluster.world.run(1_000);
  }
});

/** The alerts about handlers are made from their backlogs. */
const backlog = { topic: 't', handler: 'pager', kind: 'post', waiting: 0, oldest: null, givenUp: { count: 0 } };
const backlogs = {
  'handler-behind': [{ ...backlog, waiting: 1, oldest: { ageMs: 60_000 }, isFailing: true, waitingError: 's3cr3t' }],
  'handler-gave-up': [{ ...backlog, givenUp: { count: 1, agoMs: 0, error: 's3cr3t' } }],
};

function alertsOf(one) {
  const findings = { self: 'a:9092', dead: [], differences: [], lastingDifferences: [] };
  const problems = problemsOf({ ...findings, warnings: [one], backlogs: backlogs[one.code] ?? [] });
  const open = new OpenProblems([]);
  const write = () => open.statistics(problems, { upMs: 0, isCompared: true, working: () => 'all' });
  write();
  return write().filter(({ values }) => values.severity > 0);
}

function verdictWith(shown: (answer: unknown) => unknown) {
  const members = cluster.members.map((member, index) => {
    const answer = JSON.parse(JSON.stringify(shown(cluster.answerOf(member))));
    const said = { ...answer, report: memberReport.parse(answer.report) };
    // Differences between the members count only after a minute.
    return {
      ...withClusterView(aMember(index + 1), said, cluster.nameOf, cluster.wallMs),
      seenAt: cluster.wallMs + 60_000,
    };
  });
  return verdictOf({ members, topics: [] });
}

test.each(warningCodes)('%s reaches the metric, the alert and a connection, and keeps its secret', (code) => {
  const { severity = 'warning', impact, remedy } = warningKinds[code];
  const one = warning(code, ['x'], 'something is wrong', ': s3cr3t');
  expect([...metricsPieces(warningStatistics([one]))].join('')).toContain(`kapacitor_warning{code="${code}"} 1\n`);

  const alerts = alertsOf(one);
  const levels = { none: [], warning: [1], critical: [2] }[severity];
  expect(alerts).toMatchObject(levels.map((level) => ({ tags: { code }, values: { severity: level } })));
  expect(alertsOf(warning(code, ['x'], 'quite: other; words'))).toMatchObject(
    alerts.map(({ tags, values }) => ({ tags, values })),
  );

  cluster.planted.warnings = [one];
  const [admin, reader] = [verdictWith((answer) => answer), verdictWith(withoutSecrets)];
  expect(admin.problems).toMatchObject([{ code, remedy, detail: 'something is wrong: s3cr3t' }]);
  expect(reader.problems).toEqual([{ ...admin.problems[0], detail: '' }]);
  expect(reader.state === 'good').toBe(impact === 'none');
  expect(JSON.stringify([reader, alerts])).not.toContain('s3cr3t');
});
