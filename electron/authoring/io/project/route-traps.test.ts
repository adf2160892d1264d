import { relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { checkFiles, filesBelow } from './check-files.ts';

const script = (above = '', more = ''): string =>
  `dbrp "d"."r"\nstream|from().measurement('m').groupBy('host')${above}|alert().crit(lambda: "v" > 1.0).topic('hosts')${more}\n`;
const averaged = { 'tasks/a.tick': script("|window().period(1m).every(1m).align()|mean('v').as('v')") };
const url = 'https://example.com/hook';
const handler = (more: object, id = 'pager') => ({
  [`handlers/${id}.yaml`]: stringify({ topic: 'hosts', id, kind: 'post', options: { url }, ...more }),
});
const matching = (match: string, more: object = {}) => handler({ match, ...more });
const duty = { kind: 'pagerduty2', options: {} };
const group = (by: string[]) => handler({ kind: 'group', options: { by, topic: 'racks' } }, 'group');
const forward = (match: string, options = {}) =>
  handler({ kind: 'publish', match, options: { topics: ['racks'], ...options } }, 'forward');
const tested = { 'tests/t.test.yml': 'data: d.lp\nhandlers: {}\n', 'tests/d.lp': 'm,host=a,region=b v=1 1\n' };
const sideloading = (content: string, path = 'host/a.yml') => ({
  'tasks/a.tick': script(
    "|sideload().source('file:///etc/limits').order('host/{{ .host }}.yml').field('limit', 9.0).tag('team', '')",
  ),
  [`sideload/limits/${path}`]: content,
});

function found(files: Record<string, string>): readonly string[] {
  const dir = projectFolder({ 'tasks/a.tick': script(), ...files });
  return checkFiles(filesBelow(dir).found, {}).flatMap(({ file, findings }) =>
    findings.map(
      ({ severity, rule, message }) => `${relative(dir, file).replaceAll('\\', '/')} ${severity} ${rule}: ${message}`,
    ),
  );
}

test.for([
  [matching("level() == 'CRITICAL'"), 'warning never-matches: The match fails for every alert: level() is not a text'],
  [matching("level() == CRITICAL OR level() == 'OK'"), 'warning never-matches: The match fails'],
  [matching('alertDuration() > 300'), 'warning never-matches: The match fails'],
  [
    { 'tasks/a.tick': script('', '.stateChangesOnly()'), ...matching('alertDuration() > 15m') },
    'warning never-matches: The condition on alertDuration() is never met by an open alert of the task a',
  ],
  [
    {
      'tasks/a.tick': script('', '.warn(lambda: TRUE).stateChangesOnly()'),
      ...matching('level() == CRITICAL AND alertDuration() >= 1h'),
    },
    'warning never-matches: The condition on alertDuration() is met only at a change of level',
  ],
  [
    { 'tasks/a.tick': script(".database('sensors').retentionPolicy('year')").replace(/^dbrp.*/, '') },
    'warning unread-database: No point gets through this from(), because the task reads only telegraf.autogen. Give the task dbrp "sensors"."year".',
  ],
  [{ 'tasks/a.tick': script(".retentionPolicy('week')") }, 'reads only d.r. Give the task dbrp "d"."week".'],
  [
    sideloading('limit: 90%'),
    'warning sideload-value: In the sideload file host/a.yml, "limit" is "90%", but it must be a number.',
  ],
  [sideloading('team: [a]'), '"team" is a list, but it must be a string.'],
  [sideloading('limit: ['), "warning sideload-value: The task can't start with the project's sideload files"],
  [matching("'host' == 'a'"), "warning never-matches: 'host' is a string"],
  [matching('level() == CRITICAL AND level() == OK'), 'warning never-matches: The match selects no alert.'],
  [matching('level() == WARNING'), 'can only be OK or CRITICAL'],
  [matching("taskName() == 'a' OR taskName() == 'b'"), "taskName() is never true. In this topic, it is 'a'"],
  [matching("name() == 'cpu'"), "name() is never true. In this topic, it is 'm'"],
  [
    { ...averaged, ...matching(`"env" == 'prod'`) },
    'warning missing-tag: The match fails for the alerts of the task a',
  ],
  [
    { ...tested, ...matching(`"regoin" == 'b'`) },
    'warning missing-tag: No script and no test data has "regoin". Did you mean "region"?',
  ],
  [
    { ...group(['rack']), ...matching(`"env" == 'prod'`, { topic: 'racks' }) },
    'A group keeps only the tags in its "by"',
  ],
  [
    { ...averaged, ...group(['rack']), ...handler({ topic: 'racks' }) },
    'group.yaml warning missing-tag: The alerts of the task a have no tag "rack"',
  ],
  [{ ...group(['host, rack']), ...handler({ topic: 'racks' }) }, 'is the name of one tag'],
  [
    handler({ options: { url: 'example.com/hook' } }),
    "warning cannot-send: This handler can't send, because its url is not",
  ],
  [handler({ options: { url, timeout: '10ms' } }), 'Hardly any receiver answers within 10 ms'],
  [{ ...forward(''), ...handler({ topic: 'racks' }), ...handler({}, 'copy') }, 'copy.yaml warning sent-twice'],
  [
    {
      ...handler({}),
      'environments/prod.yaml': '',
      'environments/staging.yaml': 'handlers:\n  hosts/pager:\n    options:\n      url: ${URL_PROD}\n',
    },
    'staging.yaml warning foreign-secret',
  ],
  [handler({ options: {} }), 'neither a url nor an endpoint'],
  [handler({ options: { url, timeout: 10 } }), 'warning misread-value'],
  [handler({ options: { url: `${url}/{{ if eq .Level "OK" }}a{{ end }}` } }), 'Write eq .Level.String "OK"'],
  [handler({ options: { url, body: '{{ if eq .Level "OK" }}{{ .Tag.host }}{{ end }}' } }), 'a template uses .Tag,'],
  [handler({ options: { url, body: '{"text": "{{ .Message }}"}' } }), 'its body is not valid JSON'],
  [handler({ options: { url, body: '{{ if eq .Level "CRIT" }}a{{ end }}' } }), 'warning level-name'],
  [handler({ kind: 'slack', options: { channel: '{{ .Host }}' } }), 'a template uses .Host'],
  [handler({ kind: 'smtp', options: { to: ['ops'] } }), 'has no @'],
  [handler({ kind: 'tcp', options: { address: 'example.com' } }), 'not a host and a port'],
  [
    { 'handlers/a.yaml': 'topic: hosts\nid: a\nkind: slack\noptions:\n  channel: #ops\n' },
    'YAML reads #ops as a comment',
  ],
  [matching('level() == CRITICAL', duty), 'warning no-recovery: PagerDuty never gets an OK'],
  [matching('level() == CRITICAL'), 'note no-recovery'],
  [
    { ...forward('level() == CRITICAL'), ...handler({ ...duty, topic: 'racks' }) },
    'Set until-ok: true in the options of hosts/forward',
  ],
  [{ 'tasks/a.tick': script('', '.noRecoveries()'), ...handler(duty) }, 'Remove noRecoveries() from the task a'],
  [
    { ...handler({}, 'chat'), ...handler({ topic: 'host' }) },
    'warning unfed-topic: No task or handler of this project publishes to the topic host. Did you mean hosts?',
  ],
  [
    { ...handler({}), 'tasks/a.tick': script('', ".category('app')") },
    "warning inhibition: No task of this project inhibits the category 'app'",
  ],
  [
    { ...handler({}), 'tasks/a.tick': script('', ".inhibit('app', 'host')") },
    "No alert of this project has the category 'app'",
  ],
  [
    { ...handler({}), 'environments/prod.yaml': 'handlers:\n  hosts/pager:\n    options: { url: nowhere }\n' },
    'environments/prod.yaml warning cannot-send: "hosts/pager"',
  ],
] as const)('%j: %s', ([files, said]) => {
  expect(found(files)).toEqual([expect.stringContaining(said)]);
});

test.for([
  matching('level() >= WARNING OR changed() == TRUE', duty),
  matching('level() == CRITICAL', { ...duty, options: { 'until-ok': true } }),
  matching(`"env" == 'prod' AND "v" > 2.0 AND int("n") > 1 AND alertDuration() > 5m`),
  matching("taskName() != 'b' AND !(level() == INFO)"),
  matching('FALSE'),
  { ...averaged, ...matching(`"host" =~ /^web/ OR "v" > 2.0 OR isPresent("env")`) },
  { ...tested, ...matching(`"region" == 'b'`) },
  { ...group(['rack']), ...matching(`"rack" == 'r1' AND "count" > 1`, { ...duty, topic: 'racks' }) },
  { ...forward('level() == CRITICAL', { 'until-ok': true }), ...handler({ ...duty, topic: 'racks' }) },
  handler({
    options: { url: '${URL}', timeout: '1d', body: '{"a": {{ json .Message }}, "b": {{ index .Fields "v" }}}' },
  }),
  handler({ options: { url: 'http://{{ index .Tags "host" }}:80/a' } }),
  handler({ options: { endpoint: 'mine' } }),
  {
    ...handler({ options: {} }),
    'environments/prod.yaml': `handlers:\n  hosts/pager:\n    options: { url: '${url}' }\n`,
  },
  {
    'handlers/a.yaml':
      'topic: hosts\nid: a\nkind: pagerduty2\nmatch: level() == CRITICAL # check-ignore: no-recovery\noptions: #none\n  routing-key: a\n',
  },
  { 'tasks/a.tick': script('', ".category('app')") },
  {
    ...handler({}),
    'tasks/a.tick': script('', ".category('app')"),
    'tasks/b.tick': script('', ".id('b:{{ .Group }}').inhibit('app', 'host')"),
  },
])('nothing is wrong with %j', (files) => {
  expect(found(files)).toEqual([]);
});

test('two files with one handler are an error', () => {
  const copy = { 'handlers/storage.yaml': Object.values(handler({}))[0] };
  expect(found({ ...handler({}), ...copy })).toEqual([
    expect.stringMatching(/^handlers\/storage.yaml error .*pager.yaml already defines the handler pager/),
  ]);
});

test.for([
  { 'tasks/a.tick': script('', '.stateChangesOnly(5m)'), ...matching('alertDuration() > 15m') },
  { 'tasks/a.tick': script('', '.stateChangesOnly()'), ...matching('level() == OK AND alertDuration() > 15m') },
  { 'tasks/a.tick': script('', '.stateChangesOnly()'), ...matching('level() == CRITICAL OR alertDuration() > 15m') },
  { 'tasks/a.tick': script(".database('d').retentionPolicy('r')") },
  sideloading("limit: '90'\nteam: 7\nother: [a]"),
  sideloading('limit: high', 'rack/a.yml'),
])('%j can work', (files) => {
  expect(found(files)).toEqual([]);
});

describe('a rule that only warns', () => {
  const warns = (more = '') => ({
    'tasks/b.tick': script('', `.id('b:{{ .Group }}')${more}`).replace('.crit(', '.warn('),
  });
  const paging = (more = {}) => matching('level() == CRITICAL', { options: { url, 'until-ok': true }, ...more });

  test.for([
    paging(),
    { ...forward(''), ...paging({ topic: 'racks' }) },
    matching('level() == CRITICAL OR level() == OK'),
  ])('reaches nobody through %j', (files) => {
    expect(found({ ...warns(), ...files })).toEqual([
      'tasks/b.tick warning never-matches: Nobody is notified of alert2. It can only be WARNING, but the handlers that the topic hosts leads to match only CRITICAL.',
    ]);
  });

  test.for([
    { ...paging(), ...handler({}, 'chat') },
    { ...paging(), ...handler({ match: 'FALSE' }, 'chat') },
    { ...paging(), ...handler({ topic: 'main:b:alert2' }, 'chat') },
    { ...paging(), ...warns('.slack()') },
    { ...paging(), ...warns('\n// check-ignore: never-matches') },
    { ...paging(), ...warns(".inhibit('c', 'host')"), 'tasks/a.tick': script('', ".category('c')") },
    { ...group(['host']), ...paging({ topic: 'racks' }) },
    paging({ match: `level() == CRITICAL OR "host" == 'a'` }),
    paging({ match: "taskName() == 'a'" }),
  ])('gets no warning with %j', (files) => {
    expect(found({ ...warns(), ...files })).toEqual([]);
  });
});

describe('two tasks in one topic', () => {
  const withId = (id: string, above = '') => script(above, `.id('${id}')`);
  const perHost = 'm:{{ index .Tags "host" }}';
  const joined = `dbrp "d"."r"
var now = stream|from().measurement('m').groupBy('host')
now|join(now|shift(1m)).as('a', 'b')|alert().crit(lambda: "a.v" > "b.v").topic('hosts')`;
  const queried = `batch|query('SELECT v FROM "d"."r"."m"').period(1m).every(1m).groupBy('host')|alert().crit(lambda: "v" > 1.0).topic('hosts')`;
  const notesOn = (a: string, b: string) =>
    found({ 'tasks/a.tick': a, 'tasks/b.tick': b }).filter((line) => line.includes('same-id'));

  test.for([
    ['neither has an ID', script(), script()],
    ['one is a join', script(), joined],
    ['one is a query', script(), queried],
    ['one spells out the default', script(), withId('m:host={{ .Tags.host }}')],
    ['one spells out a host', withId(perHost), withId('m:web-01')],
  ])('get a note if %s', ([, a = '', b = '']) => {
    expect(notesOn(a, b).at(-1)).toBe(
      "tasks/b.tick note same-id: In the topic hosts, alerts of the task a can have the same ID as this task's, so a pager has one incident for both, and an OK waits for the other's fault. Unless they watch different series, put {{ .TaskName }} into .id().",
    );
  });

  test('a template gives each of its tasks one note, unless it turns that off', () => {
    const tasks = Object.fromEntries(['a', 'b', 'c'].map((id) => [`tasks/${id}.yaml`, 'template-id: t\n']));
    const findingsOf = (template: string) =>
      checkFiles(filesBelow(projectFolder({ ...tasks, 'templates/t.tick': template })).found, {}).flatMap(
        ({ findings }) => findings.map(({ message }) => /the tasks.*? more/.exec(message)?.[0]),
      );

    expect(findingsOf(script())).toEqual([
      'the tasks b and 1 more',
      'the tasks a and 1 more',
      'the tasks a and 1 more',
    ]);
    expect(findingsOf(`// check-ignore: same-id\n${script()}`)).toEqual([]);
  });

  test.for([
    ['their IDs name the task', withId('{{ .TaskName }}:{{ .Group }}'), withId('{{ .TaskName }}:{{ .Group }}')],
    ['a function gets the name of the task', withId('{{ print .TaskName "/" }}'), withId('{{ print .TaskName "/" }}')],
    ['they read other measurements', script(), script().replace("'m'", "'n'")],
    ['their topics differ', script(), script().replace("'hosts'", "'racks'")],
    ['one ID is only a tag', withId('{{ index .Tags "host" }}'), withId('heartbeat')],
    ['a comment turns it off', `// check-ignore: same-id\n${script()}`, `// check-ignore: same-id\n${script()}`],
  ])('get no note if %s', ([, a = '', b = '']) => {
    expect(notesOn(a, b)).toEqual([]);
  });
});
