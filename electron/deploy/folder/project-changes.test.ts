import { describe, expect, it } from 'vitest';
import { groupDefinitions, definitionFileText } from '../definition.ts';
import { projectChanges, projectEntries } from './project-changes.ts';
import { orderedRequests } from '../write/requests.ts';
import { shownChange } from '../review.ts';

const script = (token, limit) => `stream|from()\n|alert().crit(lambda: "v" > ${limit})\n.alerta().token('${token}')\n`;
const task = (part) => ({
  id: 'a',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'd', rp: 'r' }],
  script: 'stream|from()\n',
  status: 'enabled',
  vars: {},
  ...part,
});
const handler = (options) => ({ id: 'h', topic: 't', kind: 'post', match: '', options });
const cluster = (...lists) =>
  lists.map((list, at) => ({
    name: `m${at + 1}`,
    api: { shown: `http://m${at + 1}.example.com:9092` },
    before: groupDefinitions(list),
  }));
const stepsOf = (changes) => changes.flatMap(({ steps }) => steps.map(({ member, wanted }) => [member, wanted]));
const textsOf = (changes) => changes.flatMap(({ checks }) => checks.map(({ result, text }) => `${result}: ${text}`));

const [plan, current] = [{ isVersion1: true }, { isVersion1: false }];

describe.each([plan, current])('a project with the policy %j', (mode) => {
  const deployed = task({
    script: script('s3cr3t', 1),
    vars: { wait: { type: 'duration', value: 60e9, description: '' } },
  });
  const members = cluster([deployed, task({ id: 'other' })]);
  const exported = (limit) => ({
    authored: task({
      script: `dbrp "d"."r"\n\n${script('removed', limit)}`,
      vars: { wait: { type: 'duration', value: '1m' } },
    }),
  });

  it("tells a member a task's members, and removes them again", () => {
    const placed = task({ members: ['m1'] });
    expect(stepsOf(projectChanges([{ authored: task(), members: ['m1'] }], cluster([task()], []), mode))).toEqual([
      ['m1', placed],
    ]);
    expect(projectChanges([{ authored: task(), members: ['m1'] }], cluster([placed], []), mode)).toEqual([]);
    const [{ steps }] = projectChanges([{ authored: task() }], cluster([placed]), mode);
    expect(orderedRequests(steps)[0].json.members).toEqual([]);
  });

  it("finds no change on a member that can't store a task's members", () => {
    const old = cluster([task()]).map((one) => ({ ...one, before: { ...one.before, ignoresMembers: true } }));
    expect(projectChanges([{ authored: task(), members: ['m1'] }], old, mode)).toEqual([]);
  });

  it('finds no change in an unchanged export, and deletes nothing', () => {
    expect(projectChanges([exported(1)], members, mode)).toEqual([]);
  });

  it("sends an edit with the member's secret, and a new task", () => {
    const changes = projectChanges([exported(2), { authored: task({ id: 'b' }) }], members, mode);
    expect(changes.map(({ id, state, checks }) => [id, state, checks])).toEqual([
      ['a', 'changed', []],
      ['b', 'new', []],
    ]);
    expect(changes[0].steps[0].wanted).toEqual({ ...deployed, script: script('s3cr3t', 2) });
  });

  it('overwrites drift on the second member, and adds the task to the third', () => {
    const drifted = task({ script: '// by hand\nstream|from()\n', vars: { x: { type: 'int', value: 1 } } });
    const changes = projectChanges([{ authored: task() }], cluster([task()], [drifted], []), mode);
    expect([stepsOf(changes), textsOf(changes)]).toEqual([
      [
        ['m2', task()],
        ['m3', task()],
      ],
      [],
    ]);
  });

  it('blocks a placeholder for which a member has no secret', () => {
    expect(textsOf(projectChanges([exported(1)], cluster([deployed], []), mode))).toEqual([
      expect.stringMatching(/^error: On m2, it would lack a secret/),
    ]);
  });

  it('sends a task only to the members that it names, and blocks it if there are none', () => {
    const changesFor = (...patterns) =>
      projectChanges([{ authored: task(), members: patterns }], cluster([], [], []), mode);
    expect(stepsOf(changesFor('m1', 'm3.*:9092')).map(([member]) => member)).toEqual(['m1', 'm3']);
    expect(textsOf(changesFor('m4'))).toEqual(['error: No member fits its members: m4.']);
  });

  it('ignores line endings, empty options and a database that no file names', () => {
    const authored = task({ script: 'stream|from()\r\n', dbrps: [{ db: 'telegraf', rp: 'autogen' }] });
    const there = cluster([task(), handler(null)]);
    expect(projectChanges([{ authored, guessesDatabase: true }, { authored: handler({}) }], there, mode)).toEqual([]);
    expect(stepsOf(projectChanges([{ authored }], there, mode))).toEqual([['m1', task({ dbrps: authored.dbrps })]]);
  });
});

it('enables a disabled task', () => {
  const members = cluster([task({ status: 'disabled' })]);
  expect(stepsOf(projectChanges([{ authored: task() }], members, plan))).toEqual([['m1', task()]]);
});

it('plans to repair a task that no longer matches its template', () => {
  const template = { id: 'tpl', type: 'stream', script: 'stream|from()\n' };
  const authored = task({ 'template-id': 'tpl' });
  const changes = projectChanges(
    [{ authored: template }, { authored }],
    cluster([template, { ...authored, script: 'old' }]),
    plan,
  );
  expect([stepsOf(changes), textsOf(changes)]).toEqual([
    [['m1', authored]],
    [expect.stringMatching(/^note: On m1, a no/)],
  ]);
});

it('masks both sides of an option from the environment, and an option that the file no longer has', () => {
  const authored = handler({ url: 'http://pager/new-one', token: 'new-two', timeout: '5s' });
  const members = cluster([handler({ url: 'http://pager/old-one', token: 'old-two', endpoint: 'old-three' })]);
  const [change] = projectChanges([{ authored, variableOptions: ['url', 'token'] }], members, plan);
  expect(change.steps[0].wanted.options).toEqual(authored.options);
  const shown = JSON.stringify([shownChange(change), definitionFileText(change.steps[0].had)]);
  expect(shown).not.toMatch(/new-|old-/);
  expect(shown).toContain('5s');
  expect(textsOf([change])).toEqual(['note: The secret option url changes.', 'note: The secret option token changes.']);
});

it('refuses a project with broken files, and names each', () => {
  const broken = (path) => ({ path, kind: 'task', error: 'line 1: wrong' });
  expect(projectEntries([broken('a.tick'), broken('b.tick')]).error).toBe(
    'correct a.tick first: line 1: wrong\ncorrect b.tick first: line 1: wrong',
  );
});

describe('secrets in files', () => {
  const url = (text) => ({ authored: handler({ url: text }) });
  const withLogin = cluster([handler({ url: 'http://joe:pw@pager/x' })]);
  const link = (path) => task({ script: `stream|from()|alert().details('https://wiki/${path}')\n` });

  it.each([plan, current])('takes a link to /disk-removed and the word itself for text: %j', (policy) => {
    for (const authored of [link('disk-removed'), task({ script: "stream|from()|default().tag('state', 'removed')" })])
      expect(projectChanges([{ authored }], cluster([]), policy)).toMatchObject([
        { steps: [{ wanted: authored }], checks: [] },
      ]);
  });

  it('blocks a path that may be an old mark in version 1, and otherwise warns of it', () => {
    const checksFor = (policy) => projectChanges([{ authored: link('removed') }], cluster([]), policy)[0].checks;
    expect([checksFor(plan), checksFor(current)]).toMatchObject([[{ result: 'error' }], [{ isWarning: true }]]);
  });

  it('removes a login that the file lacks, but blocks that in version 1', () => {
    const changes = projectChanges([url('http://pager/x')], withLogin, current);
    expect(stepsOf(changes)).toEqual([['m1', handler({ url: 'http://pager/x' })]]);
    expect(textsOf(changes)).toContain('note: Its URL for pager loses its login.');
    expect(textsOf(projectChanges([url('http://pager/x')], withLogin, plan))[0]).toMatch(
      /^error: .* without the login .* then set version: 7/,
    );
  });

  it("keeps a marked login, but doesn't send it to another host", () => {
    expect(projectChanges([url('http://__kept_secret__@pager/x')], withLogin, current)).toEqual([]);
    expect(textsOf(projectChanges([url('http://__kept_secret__@other/x')], withLogin, current))[0]).toMatch(/^error/);
  });

  it('tells secrets in equal lines apart by their order, unless lines have moved', () => {
    const two = (a, b, first = 'one', second = 'two') =>
      task({
        script: `stream\n.alerta()\n.event('${first}')\n.token('${a}')\n.alerta()\n.event('${second}')\n.token('${b}')\n`,
      });
    const changesFor = (...events) =>
      projectChanges(
        [{ authored: two('__kept_secret__', '__kept_secret__', ...events) }],
        cluster([two('A', 'B')]),
        current,
      );
    expect(stepsOf(changesFor('one', 'new'))).toEqual([['m1', two('A', 'B', 'one', 'new')]]);
    expect(textsOf(changesFor('two', 'one'))).toEqual([expect.stringMatching(/^error: On m1, it would lack a secret/)]);
  });

  it('shows an ordinary header beside one from a variable, and names the header whose secret changes', () => {
    const withHeaders = (pager, auth, team) =>
      handler({ headers: { 'X-Pager': pager, 'X-Auth': auth, 'X-Team': team } });
    const entry = { authored: withHeaders('new-one', 'new-two', 'web'), variableOptions: ['headers.X-Pager'] };
    const [change] = projectChanges([entry], cluster([withHeaders('old-one', 'old-two', 'db')]), current);

    const [{ before, after }] = shownChange(change).diffs;
    expect([before, after]).toEqual([
      expect.stringContaining('"X-Team": "db"'),
      expect.stringContaining('"X-Team": "web"'),
    ]);
    expect(before + after).not.toMatch(/new-|old-/);
    expect(textsOf([change])).toEqual([
      'note: The secret header X-Pager changes.',
      'note: The secret header X-Auth changes.',
    ]);
  });

  it('names the header whose secret changes in a script', () => {
    const withKey = (key) => task({ script: `stream|from()|alert().post('http://pager').header('X-JWT', '${key}')\n` });
    const changes = projectChanges([{ authored: withKey('new') }], cluster([withKey('old')]), current);
    expect(textsOf(changes)).toEqual(['note: The secret in X-JWT changes.']);
  });

  it.each([
    ['http://pager/?token=__kept_secret__&sig=abc', 'http://pager/?token=hush&sig=abc'],
    ['http://pager/?code=__kept_secret__==', 'http://pager/?code=Zq3x7Kp2Lm9Vb4Nc8Rt5=='],
    ['http://pager/__kept_secret__/new', 'http://pager/alertnotifications/new'],
  ])('fills the marks of an export of 0.11.0: %s', (exported, real) => {
    const post = (address) => task({ script: `stream|from()|alert()\n.post('${address}')\n` });
    const members = cluster([handler({ url: real }), post(real)]);
    expect(projectChanges([url(exported), { authored: post(exported) }], members, current)).toEqual([]);
  });

  it('blocks a marked URL that has lost a parameter', () => {
    const members = cluster([handler({ url: 'http://pager/?token=hush&team=db' })]);
    expect(textsOf(projectChanges([url('http://pager/?token=__kept_secret__')], members, current))[0]).toMatch(
      /^error/,
    );
  });

  it("never shows the member's value of an option that differs from the file", () => {
    const members = cluster([handler({ url: 'http://pager/old-one', headers: { X: 'old-two' }, timeout: '1s' })]);
    const [change] = projectChanges(
      [{ authored: handler({ url: '$URL', headers: {}, timeout: '2s' }) }],
      members,
      current,
    );
    const shown = JSON.stringify([shownChange(change), definitionFileText(change.steps[0].had)]);
    expect(shown).not.toContain('old-');
    expect(shown).toMatch(/1s.*\$URL/);
  });
});
