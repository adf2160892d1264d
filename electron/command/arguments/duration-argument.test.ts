import { describe, expect, test } from 'vitest';
import { inboxCommand } from '../../contract/inbox-faults.ts';
import { linkCommand } from '../../contract/link-faults.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import { parseCommand } from '../../testing/parse-command.ts';
import { faultCalls } from '../break-lab/fault-command.ts';

const faultOf = (command) => faultCalls(command, { links: [], members: [], faults: [] }).value[0].input.fault;

/** Each line that ends in a duration, and where the milliseconds are in its command. */
const places = {
  'up --delay-per-member': (command) => command.delayPerMemberMs,
  'fault delay a b': (command) => faultOf(command).delayMs,
  'fault delay a b 1s --jitter': (command) => faultOf(command).jitterMs,
  'fault inbox slow': (command) => faultOf(command).delayMs,
  'data all spike --after': (command) => command.afterSeconds * 1_000,
  'inbox wait --timeout': (command) => command.action.waitMs,
  'apply --to a:1 --pause': (command) => command.watchMs,
  'rollout copy prod --pause': (command) => command.watchMs,
  'backtest a.tick --influx http://a:1 --last': (command) => command.lastMs,
};

function read(line: keyof typeof places, text: string): number | string {
  const command = parseCommand([...line.split(' '), text]);
  return command.ok ? places[line](command.value) : command.error;
}

describe.each(Object.keys(places))('%s', (line) => {
  test('takes a number with a unit', () => {
    const texts = ['2000ms', '2s', '0.5m', '1m', '0m45s'];
    expect(texts.map((text) => read(line, text))).toEqual([2_000, 2_000, 30_000, 60_000, 45_000]);
  });

  test.each(['', 'soon', '-2s', '2 s', '2S', '2sec', '2constructor'])('refuses "%s"', (text) => {
    expect(read(line, text)).toMatch(new RegExp(`must be a duration .*such as \\d.*, not "${text}"$`));
  });
});

test.each([
  ['up --delay-per-member', '700', 700],
  ['fault delay a b', '200', 200],
  ['fault delay a b 1s --jitter', '20', 20],
  ['fault inbox slow', '2500', 2_500],
  ['data all spike --after', '30', 30_000],
  ['apply --to a:1 --pause', '90m', 3_600_000],
  ['backtest a.tick --influx http://a:1 --last', '30d', 2_592_000_000],
  ['backtest a.tick --influx http://a:1 --last', '2w', 1_209_600_000],
])('%s %s means what it did in 0.3.0', (line, text, ms) => {
  expect(read(line, text)).toBe(ms);
});

test.each([
  ['apply --to a:1 --pause', '60', '--pause must be a duration such as 60s or 5m, not "60"'],
  ['fault inbox slow', '61s', 'the delay must be a duration from 0s to 1m, such as 200ms, not "61s"'],
  ['data all spike --after', '1500ms', '--after must be whole seconds, not "1500ms"'],
  [
    'backtest a.tick --influx http://a:1 --last',
    '0d',
    '--last must be a duration of at least 1s, such as 12h or 30d, not "0d"',
  ],
])('%s refuses %s', (line, text, message) => {
  expect(read(line, text)).toBe(message);
});

test('the commands that the window shows have units, and cause the same fault', () => {
  const link = { ...healthyLink, delayMs: 200, jitterMs: 20 };
  const inbox = { kind: 'inbox-slow', delayMs: 2_500 } as const;
  const lines = [linkCommand('a', 'b', link), inboxCommand(inbox, null)];
  expect(lines).toEqual(['kapacitor-lab fault delay a b 200ms --jitter 20ms', 'kapacitor-lab fault inbox slow 2500ms']);
  expect(lines.map((line) => faultOf(parseCommand(line.split(' ').slice(1)).value))).toEqual([link, inbox]);
});
