/** A project's backtest, and a plan's trial of a query, on a real InfluxDB. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { InfluxReader } from '../backtest/influx-reader.ts';
import { runTrials } from '../backtest/trial.ts';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { hasInfluxd, startInfluxd } from '../../../../member/daemon/testing/influxd-process.ts';
import { backtestProject } from './backtest-project.ts';

const fromMs = Date.parse('2026-03-02T00:00:00Z');
const [minuteMs, toMs] = [60_000, fromMs + 86_400_000];
const batch = (select: string, by = 'host', lambda = '"v" > 50.0'): string =>
  `dbrp "d"."autogen"\nbatch|query('${select}').period(5m).every(5m).align().groupBy('${by}')|alert().crit(lambda: ${lambda}).stateChangesOnly().topic('slow')`;
const select = 'SELECT max("loss") AS "v" FROM "d"."autogen"."ping"';

describe.skipIf(!hasInfluxd)('with a day in which three hosts of a rack fail twice', () => {
  let influxd;
  let influx: InfluxReader;

  beforeAll(async () => {
    influxd = await startInfluxd();
    await influxd.query('CREATE DATABASE d');
    const lines = Array.from({ length: 1_440 }, (_, at) =>
      ['a', 'b', 'c'].map((host) => {
        const loss = (at >= 60 && at < 70) || (at >= 600 && at < 620) ? 100 : 0;
        return `ping,host=${host},rack=r1 loss=${loss},weight=${host === 'a' ? 2 : 1} ${fromMs + at * minuteMs}000000`;
      }),
    );
    await influxd.write('d', lines.flat().join('\n'));
    influx = new InfluxReader(influxd.url, () => ({}));
  }, 120_000);

  afterAll(async () => {
    influx.close();
    await influxd.dispose();
  });

  test.for([
    [undefined, { 'hosts/each': [12, 6], 'hosts/heavy': [4, 2], 'racks/pager': [4, 2], 'slow/late': [12, 6] }],
    ['calm', { 'hosts/each': [0, 0], 'hosts/heavy': [0, 0], 'racks/pager': [0, 0], 'slow/late': [12, 6] }],
  ] as const)("counts each handler's messages and pages in the environment %s", async ([environment, wanted]) => {
    const handler = (topic: string, id: string, more = {}) => ({
      [`handlers/${id}.yaml`]: stringify({ topic, id, kind: 'slack', ...more }),
    });
    const folder = projectFolder({
      'tasks/ping.tick': `dbrp "d"."autogen"\nvar limit = 50.0\nstream|from().measurement('ping').groupBy(*)|alert().crit(lambda: "loss" > limit).stateChangesOnly().topic('hosts')`,
      'tasks/slow.tick': batch(select),
      'environments/calm.yaml': 'vars: { limit: 100 }',
      ...handler('hosts', 'each'),
      ...handler('hosts', 'heavy', { match: '"weight" > 1.0' }),
      ...handler('hosts', 'group', { kind: 'group', options: { by: ['rack'], topic: 'racks' } }),
      ...handler('racks', 'pager'),
      ...handler('slow', 'late'),
    });
    const counts: Record<string, number[]> = {};
    const warnings: unknown[] = [];
    for await (const notice of backtestProject(
      { influx: '', skipVerify: false, fromMs, toMs, folder, environment },
      influx,
    )) {
      if (notice.kind === 'done') warnings.push(notice.warnings);
      for (const { handler: name, messages, paged } of notice.handlers ?? [])
        counts[name] = [(counts[name]?.[0] ?? 0) + messages, (counts[name]?.[1] ?? 0) + paged.length];
    }
    expect(counts).toEqual(wanted);
    expect(warnings).toEqual([[]]);
  });

  const base = {
    'tasks/ping.tick': `dbrp "d"."autogen"\nstream|from().measurement('ping').groupBy('host', 'rack')|alert().id('{{ index .Tags "host" }}').message('down').crit(lambda: "loss" > 50.0).stateChangesOnly().topic('hosts')`,
    'tasks/slow.tick': batch(`${select} WHERE "host" != \\'a\\'`),
    'handlers/each.yaml': 'topic: hosts\nid: each\nkind: post\noptions: { url: "http://pager/a" }',
    'handlers/group.yaml': 'topic: hosts\nid: group\nkind: group\noptions: { by: [rack], topic: slow }',
    'handlers/late.yaml': 'topic: slow\nid: late\nkind: post\noptions: { url: "http://pager/b" }',
  };

  test.for([
    ['tasks/ping.tick', '50.0', '60.0', {}],
    ['tasks/slow.tick', '!=', '=', { 'lost slow/late': 4, 'gained slow/late': 2 }],
    ['handlers/each.yaml', 'pager/a', 'pager/c', { 'redirected hosts/each': 6 }],
    ['handlers/each.yaml', 'kind:', `match: '"host" != ''a'''\nkind:`, { 'lost hosts/each': 2 }],
    ['tasks/ping.tick', "'down'", "'gone'", { 'reworded hosts/each': 6, 'altered slow/late': 2 }],
  ] as const)('finds the pages that differ if %s has %s replaced by %s', async ([path, from, to, wanted]) => {
    const [against, folder] = [projectFolder(base), projectFolder({ ...base, [path]: base[path].replace(from, to) })];
    const counts: Record<string, number> = {};
    for await (const notice of backtestProject({ fromMs, toMs, folder, against }, influx))
      for (const { kind, handler, level } of notice.against?.differences ?? [])
        if (level === 'CRITICAL') counts[`${kind} ${handler}`] = (counts[`${kind} ${handler}`] ?? 0) + 1;
    expect(counts).toEqual(wanted);
  });

  test('loses the pages that an inhibition holds back once it has lost its tag', async () => {
    const inhibiting = (tags: string) => ({
      ...base,
      'tasks/ping.tick': `${base['tasks/ping.tick']}.category('host')`,
      'tasks/down.tick': `dbrp "d"."autogen"\nstream|from().measurement('ping').groupBy('host')|alert().crit(lambda: "weight" > 1.0).inhibit('host'${tags}).topic('other')`,
    });
    const job = { fromMs, toMs, folder: projectFolder(inhibiting('')), against: projectFolder(inhibiting(", 'host'")) };
    const found = [];
    for await (const { against } of backtestProject(job, influx)) found.push(...(against?.differences ?? []));
    const pages = found.filter(({ handler, level }) => handler === 'hosts/each' && level === 'CRITICAL');
    expect(pages.map(({ kind, id }) => `${kind} ${id}`).sort()).toEqual(['lost b', 'lost b', 'lost c', 'lost c']);
  });

  test('loses the pages in a window that has become too wide', async () => {
    const window = (to: string) => ({
      ...base,
      'silences/backup.yaml': `match: { topic: hosts, id: a }\nweekly: { days: [mon], from: '00:00', to: '${to}', zone: UTC }\nreason: backup`,
      'silences/old.yaml': "match: { id: '*' }\nstart: 2020-01-01T00:00:00Z\nfor: 1h\nreason: long ago",
    });
    const job = { fromMs, toMs, folder: projectFolder(window('12:00')), against: projectFolder(window('02:00')) };
    const found = [];
    for await (const { against } of backtestProject(job, influx)) found.push(...(against?.differences ?? []));
    expect(found.filter(({ handler, level }) => handler === 'hosts/each' && level === 'CRITICAL')).toMatchObject([
      { kind: 'lost', id: 'a', at: expect.closeTo(fromMs + 600 * minuteMs, -3) },
    ]);
  });

  test.for([
    ['a wrong retention policy', base['tasks/ping.tick'].replace('autogen', 'default')],
    ['a query that fails', batch(select).replaceAll('"d"', '"gone"')],
    ['a syntax error', 'stream|'],
  ])('names a task with %s, and compares the others', async ([, script]) => {
    const against = projectFolder({ ...base, 'tasks/old.tick': script });
    const folder = projectFolder({ ...base, 'tasks/ping.tick': base['tasks/ping.tick'].replace('50.0', '500.0') });
    const notices = [];
    for await (const one of backtestProject({ influx: '', skipVerify: false, fromMs, toMs, folder, against }, influx))
      notices.push(one);
    expect(notices.flatMap((one) => one.against?.differences ?? [])).not.toEqual([]);
    expect(notices.at(-1).warnings).toContainEqual(expect.stringMatching(/^Not tried before the change: .*\bold\b/));
  });

  test('names a new task that has had no alert, and compares with a project that lacks the environment', async () => {
    const more = { 'tasks/calm.tick': base['tasks/ping.tick'].replace('50.0', '500.0'), 'environments/prod.yaml': '' };
    const job = { fromMs, toMs, folder: projectFolder({ ...base, ...more }), against: projectFolder(base) };
    let warnings;
    for await (const notice of backtestProject({ ...job, environment: 'prod' }, influx)) ({ warnings } = notice);
    expect(warnings).toEqual(['The task calm raised no alert. It asks for "loss" > 500.0, and "loss" was 0 to 100.']);
  });

  const stream = (rest: string) =>
    `dbrp "d"."autogen"\nstream|from().measurement('ping').groupBy('host', 'rack')${rest}`;

  test.for([
    [
      batch(select, 'host', `"v" < -1.0 AND "host" == 'x'`),
      `The task t raised no alert. It asks for "v" < -1.0 AND "host" == 'x', and "v" was 0 to 100, and "host" was 'a' or 'b' or 'c'.`,
    ],
    [
      stream(`|stateCount(lambda: "weight" > 2.0)|alert().crit(lambda: "state_count" > 3).topic('hosts')`),
      'The task t raised no alert. It asks for "state_count" > 3, and "state_count" was -1. Before it, state_count2 asks for "weight" > 2.0, and "weight" was 1 to 2.',
    ],
    [
      stream(`|where(lambda: isPresent("los"))|alert().crit(lambda: TRUE).topic('hosts')`),
      'The task t raised no alert. It asks for TRUE, but no point reached it. Before it, where2 asks for isPresent("los"), and "los" was always missing.',
    ],
    [
      stream(`|alert().warn(lambda: "loss" > 50.0).topic('grave')`),
      'The task t raised 6 alerts, and no handler sent them. They were WARNING, in the topic grave.',
    ],
    [
      stream(`|alert().crit(lambda: "loss" > 50.0).topic('grave')|alert().info(lambda: "weight" > 1.0).topic('grave')`),
      'In the task t, alert3 raised 1 alert, and no handler sent it. It was INFO, in the topic grave.',
    ],
    ...['.slack()', ".topic('group')", ".topic('aggregate')", ".topic('publish')"].map((outlet) => [
      stream(`|alert().crit(lambda: "loss" > 50.0)${outlet}`),
      undefined,
    ]),
  ])('says of the new task %s: %s', async ([script, remark]) => {
    const handler = (kind: string, options: object) => stringify({ topic: kind, id: kind, kind, options });
    const files = {
      'handlers/grave.yaml': 'topic: grave\nid: grave\nkind: slack\nmatch: level() == CRITICAL',
      'handlers/group.yaml': handler('group', { by: ['rack'], topic: 'grave' }),
      'handlers/aggregate.yaml': handler('aggregate', { interval: '1m', topic: 'grave' }),
      'handlers/publish.yaml': handler('publish', { topics: ['grave'] }),
    };
    const [against, folder] = [projectFolder(files), projectFolder({ ...files, 'tasks/t.tick': script })];
    let warnings;
    for await (const notice of backtestProject({ fromMs, toMs, folder, against }, influx)) ({ warnings } = notice);
    expect(warnings).toEqual(remark === undefined ? [] : [remark]);
  });

  test.for([
    [batch(select), 'Its query was tried', false],
    [batch(select.replace('loss', 'los')), 'has no field or tag "los". Did you mean "loss"?', true],
    [batch(`${select} WHERE "host" = \\'a\\'`), 'no longer gives 2 series, such as host=b and host=c', true],
    [batch(select, 'hots'), 'has no field or tag "hots"', true],
    [batch(select.replace('ping', 'pong')), 'InfluxDB has no measurement "pong"', true],
    [batch(`${select} WHERE "weight" > 5`), 'Its query gives no points now', false],
    [batch(select, 'host', '"w" > 1.0'), 'On the answers to its last queries', true],
    [batch(select.replace('FROM', 'INTO "x" FROM')), 'must not have INTO', false],
    [batch(`${select} WHERE "weight" > 0 AND "rack" = \\'r2\\'`), `The tag "rack" has the value 'r1'.`, true],
  ] as const)('a plan says of %s: %s', async ([script, text, isWarning]) => {
    const [draft, deployed] = [script, batch(select)].map((one) => ({ task: 't', script: one, dbrps: [], vars: {} }));
    const [check] = await runTrials({ toMs, tasks: [{ draft, deployed }], matches: [], places: [] }, influx);
    expect([check.text ?? check.cause, check.isWarning === true]).toEqual([expect.stringContaining(text), isWarning]);
  });
});
