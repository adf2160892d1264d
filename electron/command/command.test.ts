import { describe, expect, test } from 'vitest';
import type { Change } from '../contract/notices.ts';
import type { AlertRecord } from '../contract/state.ts';
import { anAlert } from '../contract/testing/states.ts';
import { parseCommand } from '../testing/parse-command.ts';
import { hostState, labMemberState } from '../testing/states.ts';
import { currentView, EventLines } from './output/event-lines.ts';
import { dataCalls } from './break-lab/data-command.ts';
import { faultCalls } from './break-lab/fault-command.ts';
import { humanLine, membersTable } from './output/human.ts';
import { outcomeText } from './break-lab/lab-calls.ts';
import { helpText, labHelp } from './usage.ts';
import { healthyLink } from '../../member/api/link-settings.ts';

const parsed = (line: string) => parseCommand(line.split(' ').filter((word) => word !== ''));
const client = (line: string) => {
  const command = parsed(line);
  if (!command.ok || !('words' in command.value)) throw new Error(line);
  return command.value;
};

describe('command line', () => {
  test('up accepts every option, with one dash or two', () => {
    expect(
      parsed(
        'up --members 5 -dir /x --data=spawn -engine /k/kapacitord --redundancy 3 --set all.alert.redundancy=1 --ui none -json --detach',
      ),
    ).toMatchObject({
      ok: true,
      value: {
        kind: 'up',
        dir: '/x',
        members: 5,
        redundancy: 3,
        delayPerMemberMs: undefined,
        data: { kind: 'spawn' },
        engine: { kind: 'path', path: '/k/kapacitord' },
        settings: [{ member: 'all', key: 'alert.redundancy', value: 1 }],
        ui: 'none',
        isJson: true,
        isDetached: true,
        isDryRun: false,
      },
    });
    expect(parsed('up --data http://127.0.0.1:8086')).toMatchObject({
      value: { data: { kind: 'url', url: 'http://127.0.0.1:8086' }, ui: 'browser' },
    });
  });

  test('data changes the shape of a host, now or later, and pauses the generator', () => {
    const calls = (line: string) => dataCalls(client(line));
    expect(calls('data web-03 spike')).toEqual({
      ok: true,
      value: [{ name: 'data.shape', input: { host: 'web-03', shape: 'spike', afterSeconds: 0 } }],
    });
    expect(calls('data all steady --after 30')).toMatchObject({
      value: [{ input: { host: 'all', afterSeconds: 30 } }],
    });
    expect(calls('data pause')).toMatchObject({ value: [{ name: 'data.pause', input: { paused: true } }] });
  });

  test('data writes the series of a file, and stops it by its name or its file', () => {
    const calls = (line: string) => dataCalls(client(line), (file) => ({ ok: true, value: `text of ${file}` }));
    expect(calls('data write a/mail+queue.series --dbrp app.week')).toMatchObject({
      value: [{ input: { name: 'mail_queue', text: 'text of a/mail+queue.series', db: 'app', rp: 'week' } }],
    });
    for (const name of ['queue', 'a/queue.series'])
      expect(calls(`data stop ${name}`)).toMatchObject({ value: [{ input: { name: 'queue', text: null } }] });
    expect(parseCommand(['data', 'web-01', 'spike', '--dbrp', 'a.b'])).toMatchObject({ ok: false });
  });

  test('selects a lab by its name', () => {
    const environment = { KAPACITOR_LAB_HOME: '/labs' };
    expect(parseCommand(['up', 'square-mon'], environment)).toMatchObject({ value: { dir: '/labs/square-mon' } });
    expect(parseCommand(['status', '--lab', 'square-mon'], environment)).toMatchObject({
      value: { dir: '/labs/square-mon' },
    });
  });

  test('replays a recording against a task', () => {
    expect(parsed('replay web-03 --task cpu_high --compare new.tick')).toMatchObject({
      value: { kind: 'replay', recording: 'web-03', task: 'cpu_high', compare: 'new.tick' },
    });
    const error = 'replay needs one recording and a task, as in kapacitor-lab replay web-03 --task cpu_high';
    for (const line of ['replay', 'replay web-03', 'replay a b --task t'])
      expect(parsed(line)).toEqual({ ok: false, error });
  });

  test('runs the tests of one folder, by default the current one', () => {
    expect(parsed('test').value.words).toEqual(['--', '.']);
    expect(parsed('test scripts --json')).toMatchObject({ value: { words: ['--json', '--', 'scripts'] } });
    expect(parsed('test --watch --junit out.xml')).toMatchObject({
      value: { words: ['--watch', '--junit=out.xml', '--', '.'] },
    });
    expect(parsed('test a b')).toEqual({ ok: false, error: 'test takes only one folder; remove "b"' });
  });

  test.each([
    ['upp', 'there is no command "upp"; did you mean up?'],
    ['up --membres 3', 'there is no option --membres; did you mean --members?'],
    ['up --members x', '--members must be a whole number from 1 to 20, not "x"'],
    ['up --delay-per-member 5', '--delay-per-member must be a duration from 100ms to 1h, such as 2s, not "5"'],
    ['up --data disk', '--data must be generator, none, spawn or the URL of an InfluxDB 1.x, not "disk"'],
    ['up --ui window', '--ui must be browser or none, not "window"'],
    ['up one two', 'up does not take "two"; see kapacitor-lab help up'],
    ['up ../one', '"../one" is not a valid lab name; use --dir DIR for a folder'],
    ['status --lab one --dir /x', 'choose the lab by one or by --dir, not both'],
    ['up --dir', '--dir needs a value: a lab in any other folder'],
    ['up --json=maybe', '--json must be true or false, not "maybe"'],
    ['start', 'there is no command "start"; did you mean up?'],
    ['stop', 'there is no command "stop"; did you mean down?'],
    ['stopp', 'there is no command "stopp"; did you mean down?'],
    ['rm', 'there is no command "rm"; did you mean delete?'],
    ['logs -f', 'there is no option --f; did you mean --follow?'],
    ['up -d', expect.stringContaining('--detach')],
    ['up -x', 'there is no option --x; see kapacitor-lab help'],
    ['down one x', 'down does not take "x"; see kapacitor-lab help down'],
    ['status --members 3', 'status has no option --members; see kapacitor-lab help status'],
    ['logs a b', 'logs does not take "b"; see kapacitor-lab help logs'],
    ['scenario', 'scenario needs one name or file, as in kapacitor-lab scenario failover'],
    ['fault crash', 'usage: kapacitor-lab fault crash MEMBER'],
    ['fault undo x', 'usage: kapacitor-lab fault undo'],
    ['data web-01', 'usage: kapacitor-lab data HOST SHAPE, as in kapacitor-lab data web-01 spike'],
    ['data web-01 wobbly', 'A shape must be steady, spike, gap, flapping, not "wobbly".'],
    ['fault delay a b abc', 'the delay must be a duration from 0s to 1m, such as 200ms, not "abc"'],
    ['fault delay a b 99999', 'the delay must be a duration from 0s to 1m, such as 200ms, not "99999"'],
    ['fault delay a b 5 --jitter 99999', '--jitter must be a duration from 0s to 1m, such as 200ms, not "99999"'],
    ['fault loss a b 120', 'The loss must be 0 to 100 %, not "120".'],
    ['config', 'config needs a member, as in kapacitor-lab config kapacitor-2 alert.redundancy=2'],
    ['config kapacitor-2 alert:2', '"alert:2" is not a setting; write KEY=VALUE, as in alert.redundancy=2'],
    ['measure alert:2', '"alert:2" is not a setting; write KEY=VALUE, as in alert.redundancy=2'],
    ['align kapacitor-3', 'align needs two members, as in kapacitor-lab align kapacitor-3 --like kapacitor-1'],
    ['mark', 'mark needs one name with at most 60 characters; see kapacitor-lab help mark'],
    ['mark try 2', 'The time must look like 2026-11-25T14:36:04Z, not "2".'],
    ['inbox maybe', 'inbox needs one of on, off, empty, restore, list, wait; see kapacitor-lab help inbox'],
    ['inbox wait host=a', 'a condition must be id=, level=, topic=, handler= and a value, not "host=a"'],
    ['inbox list level=crit', 'level must be OK, INFO, WARNING or CRITICAL, not "crit"'],
    ['inbox wait --timeout 5', '--timeout must be a duration such as 30s or 5m, not "5"'],
    [
      'fault incident web-03 boom',
      'An incident must be hot, gap, flapping, none, or a rule that kapacitor-lab rules lists, not "boom".',
    ],
    ['import', 'import needs a cluster, as in kapacitor-lab import --from http://localhost:9092'],
    ['import --from ftp://localhost', '--from: The address must begin with http:// or https://.'],
    ['import --from http://a --to ftp://joe:secret@b', '--to: The address must begin with http:// or https://.'],
    [
      'import --from http://a --to http://b --dir /x',
      'import takes --dir DIR (into that lab) or --to ADDRESS (into that member), not both',
    ],
  ])('%s: says what is wrong and what is allowed', (line, error) => {
    expect(parsed(line)).toEqual({ ok: false, error });
  });

  test('for an unknown fault, lists the known ones', () => {
    expect(parsed('fault explode x')).toMatchObject({
      error: expect.stringMatching(/^there is no fault "explode"; choose from crash, freeze, /),
    });
    expect(parsed('fault')).toMatchObject({ error: expect.stringMatching(/^specify a fault; choose from crash, /) });
  });

  test('window passes a film and its options to the launcher, and nothing else', () => {
    expect(parsed('window -no-open a.kapfilm --browser')).toMatchObject({
      value: { kind: 'window', words: ['a.kapfilm', '--browser', '--no-open'] },
    });
    expect(parsed('window a.txt')).toEqual({ ok: false, error: 'window takes only one .kapfilm file, not "a.txt"' });
  });

  test('help lists the commands, and explains one with its options', () => {
    expect([parsed(''), parsed('help'), parsed('up --help'), parsed('help fault')]).toMatchObject(
      [null, null, 'up', 'fault'].map((help) => ({ value: { help } })),
    );
    expect(helpText(null)).toMatch(/\n  import +Copy tasks, templates, topic handlers/);
    expect(helpText('fault')).toMatch(/^Usage: kapacitor-lab fault KIND … \[options\]\n/);
    expect(helpText('fault')).toContain('\n  delay A B DURATION [--one-way]');
    expect(helpText('import')).toContain('\n  --replace ');
  });

  test('lists each command once, under what it is for', () => {
    const listed = helpText(null).match(/(?<=^ {2})\w[\w-]*/gm);
    expect(listed.toSorted()).toEqual([...Object.keys(labHelp.commands), 'stir'].toSorted());
    expect(helpText(null)).toContain('[options]\n\nRun a lab:\n  up  ');
  });

  const calls = (line: string) =>
    faultCalls(client(line), hostState({ links: [{ from: 'a', to: 'kapacitor-1', ...healthyLink, cut: true }] }));
  test('turns fault commands into contract calls', () => {
    const fault = { ...healthyLink, cut: true };
    expect(calls('fault crash kapacitor-2')).toEqual({
      ok: true,
      value: [{ name: 'member.crash', input: { name: 'kapacitor-2' } }],
    });
    expect(calls('fault cut a b')).toEqual({
      ok: true,
      value: [
        {
          name: 'link.fault',
          input: {
            links: [
              { from: 'a', to: 'b' },
              { from: 'b', to: 'a' },
            ],
            fault,
          },
        },
      ],
    });
    expect(calls('fault delay a b 200ms --jitter 20 --one-way')).toMatchObject({
      value: [{ input: { links: [{ from: 'a' }], fault: { delayMs: 200, jitterMs: 20 } } }],
    });
    expect(calls('fault loss a b 20% --one-way')).toMatchObject({ value: [{ input: { fault: { loss: 0.2 } } }] });
    expect(calls('fault heal')).toMatchObject({ value: [{ name: 'faults.heal' }] });
    expect(calls('fault heal kapacitor-1')).toMatchObject({
      value: [{ name: 'link.fault', input: { links: [{ from: 'a', to: 'kapacitor-1' }], fault: null } }],
    });
  });
});

describe('event lines', () => {
  const member = (extra: Parameters<typeof labMemberState>[1]): Change => ({
    part: 'member',
    value: labMemberState(1, extra),
  });
  const alert = (deliveries: AlertRecord['deliveries']): Change => ({
    part: 'alert',
    value: anAlert({ topic: 't', event: 'e', deliveries, latencyMs: 38, outcome: 'once' }),
  });

  test('prints a member line when a process changes state, and a view line when its view of another member changes', () => {
    const lines = new EventLines();
    expect(lines.of([member({ process: 'stopped', pid: null, views: [] })])).toEqual([]);
    expect(lines.of([member({})])).toEqual([
      { event: 'member', name: 'kapacitor-1', state: 'running', pid: 101, reason: null },
      { event: 'view', observer: 'kapacitor-1', member: 'kapacitor-2', status: 'alive' },
      { event: 'view', observer: 'kapacitor-1', member: 'kapacitor-3', status: 'alive' },
    ]);
    expect(lines.of([member({ seenAt: 99 })])).toEqual([]);
  });

  test('prints an alert line for every delivery, including repeats', () => {
    const lines = new EventLines();
    const one = { member: 'kapacitor-2', at: 1, path: '' };
    expect(lines.of([alert([]), alert([one]), alert([one]), alert([one, { ...one, member: null }])])).toEqual([
      {
        event: 'alert',
        topic: 't',
        id: 'e',
        level: 'CRITICAL',
        alertTime: '1970-01-01T00:00:00.000Z',
        deliveries: 1,
        handledBy: ['kapacitor-2'],
        latencyMs: 38,
      },
      {
        event: 'alert',
        topic: 't',
        id: 'e',
        level: 'CRITICAL',
        alertTime: '1970-01-01T00:00:00.000Z',
        deliveries: 2,
        handledBy: ['kapacitor-2', null],
        latencyMs: 38,
      },
    ]);
  });

  test('human-readable output uses sentences and a table', () => {
    expect(
      humanLine({
        event: 'alert',
        level: 'CRITICAL',
        id: 'e',
        deliveries: 1,
        handledBy: ['kapacitor-2'],
        latencyMs: 38,
      }),
    ).toBe('CRITICAL e: delivery 1, by kapacitor-2 after 38 ms');
    expect(humanLine({ event: 'view', status: 'alive' })).toBeNull();
    expect(membersTable(hostState()).split('\n')[1]).toBe(
      'kapacitor-1  running  101  http://127.0.0.1:19092  127.0.0.1:19091  127.0.0.1:19090  initialized  3 alive',
    );
  });

  test.each(['crashed', 'frozen', 'stopped'] as const)('does not show the stale views of a %s member', (process) => {
    const members = [labMemberState(1, { process, pid: null })];
    expect(membersTable(hostState({ members })).split('\n')[1]).toMatch(/19090 +- +-$/);
    expect(members.map(currentView)).toEqual([{ clusterState: null, views: [] }]);
  });
});

describe('a fault command says what it did', () => {
  const told = (line: string) =>
    faultCalls(client(`fault ${line}`), hostState()).value.map((call) => outcomeText(call, null));

  test.each([
    ['crash kapacitor-1', 'kapacitor-1 has crashed.'],
    ['thaw kapacitor-1', 'kapacitor-1 has been thawed.'],
    ['cut a b', 'The link between a and b is cut.'],
    ['cut a b --one-way', 'The link from a to b is cut.'],
    ['delay a b 200 --jitter 50', 'The link between a and b is delayed by 200 to 250 ms.'],
    ['loss a b 20', 'The link between a and b drops 20% of packets.'],
    ['heal a b', 'The link between a and b is restored.'],
    ['clock a ahead 5m', 'The clock of a is 5 min ahead.'],
    ['clock a behind 90s', 'The clock of a is 1 min 30 s behind.'],
    ['clock a ok', 'The clock of a is right again.'],
    ['data a none', 'a gets no data.'],
    ['data a ok', 'a gets data again.'],
    ['inbox down', 'The inbox is down.'],
    ['inbox 429 --for b', 'The inbox answers 429 for b.'],
    ['inbox slow 2500', 'The inbox takes 2.5 s to answer.'],
    ['inbox ok', 'The inbox works again.'],
    ['incident web-03 hot', 'web-03 runs hot.'],
  ])('%s', (line, sentence) => expect(told(line)).toEqual([sentence]));

  test.each([
    ['fault clock a 5m', 'A clock can be ahead or behind by a duration, as in "ahead 5m", or ok.'],
    ['fault clock a ahead 48h', `the clock's error must be a duration from 1s to 24h, such as 5m, not "48h"`],
    ['fault data a off', `A member's data can be none or ok, not "off".`],
    ['fault inbox 404', 'The inbox can be down, 503, 429, slow or ok, not "404".'],
    ['fault inbox down b', 'Only a slow inbox takes a delay. To choose a member, write --for b.'],
    ['fault crash a --for b', '--for applies only to kapacitor-lab fault inbox'],
    ['stir --seed x', '--seed must be a whole number from 0 to 999999999, not "x"'],
  ])('or why it did nothing: %s', (line, error) => expect(parsed(line)).toEqual({ ok: false, error }));
});

test('status watches a cluster for a given time, but no lab', () => {
  expect(parsed('status prod --watch 2m')).toMatchObject({ value: { watchMs: 120_000 } });
  expect(parsed('status prod --watch soon').error).toContain('--watch must be a duration');
  expect(parsed('status --watch 2m').error).toContain('--watch needs a cluster');
});
