/** `kapacitor-lab inbox`: switches the inbox, lists its deliveries, or waits for one. */
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { LabBridge } from '../contract/bridge.ts';
import type { InboxDelivery } from '../contract/inbox.ts';
import { inLab } from './common-options.ts';
import { durationMs } from './duration-argument.ts';
import { sendCall, type FaultCall } from './fault-command.ts';
import { table } from './human.ts';
import { labCommand } from './lab-client.ts';
import { optional } from './options.ts';
import { refuse, type Output } from './output.ts';

export const inboxCommand = labCommand({
  name: 'inbox',
  words: 'ACTION [KEY=VALUE …]',
  choices: ['list', 'wait', 'on', 'off', 'empty', 'restore'],
  text: "List the alerts in the lab's inbox, wait for one, or choose whether alerts go there.",
  more: [
    'list     print the deliveries with this id, level, topic or handler, as in level=CRITICAL id=cpu:*',
    'wait     print the first such delivery once it is there; the exit status is 1 if none comes',
    'on       alerts that would leave this computer go to the inbox; local programs still get theirs (the default)',
    'off      they go to the real targets',
    'empty    hide all deliveries so far',
    'restore  show them again',
  ],
  options: { timeout: optional('timeout', 'DURATION', 'how long to wait (30s)'), ...inLab },
  read(words, { timeout }) {
    const action = words[0] === 'list' || words[0] === 'wait' ? inboxSearch(words, timeout) : inboxCall(words);
    return action.ok ? ok({ action: action.value }) : action;
  },
  run: (client, { action }, context) =>
    'isWanted' in action
      ? readInbox(client.bridge, action, context)
      : sendCall(client, 'inbox', action, context.output),
});

const calls: ReadonlyMap<string, FaultCall> = new Map<string, FaultCall>([
  ['on', { name: 'inbox.catch', input: { isOn: true } }],
  ['off', { name: 'inbox.catch', input: { isOn: false } }],
  ['empty', { name: 'inbox.empty', input: { isEmpty: true } }],
  ['restore', { name: 'inbox.empty', input: { isEmpty: false } }],
]);

function inboxCall(words: readonly string[]): Result<FaultCall, string> {
  const call = calls.get(words[0] ?? '');
  return call === undefined || words.length !== 1
    ? err(`inbox needs one of ${[...calls.keys()].join(', ')}, list, wait; see kapacitor-lab help inbox`)
    : ok(call);
}

interface InboxSearch {
  readonly isWanted: (delivery: InboxDelivery) => boolean;
  /** Null for `list`. */
  readonly waitMs: number | null;
}

const filterKeys = ['id', 'level', 'topic', 'handler'] as const;

/** `words` are `list` or `wait`, and then conditions such as `level=CRITICAL`. */
function inboxSearch([word, ...conditions]: readonly string[], timeout = '30s'): Result<InboxSearch, string> {
  const timeoutMs = durationMs('--timeout', timeout, { example: '30s or 5m' });
  if (!timeoutMs.ok) return timeoutMs;
  const tests: InboxSearch['isWanted'][] = [];
  for (const condition of conditions) {
    const [, name, value = ''] = /^(\w+)=(.+)$/s.exec(condition) ?? [];
    const key = filterKeys.find((one) => one === name);
    if (key === undefined)
      return err(`a condition must be ${filterKeys.join('=, ')}= and a value, not ${JSON.stringify(condition)}`);
    if (key === 'level' && !/^(OK|INFO|WARNING|CRITICAL)$/.test(value))
      return err(`level must be OK, INFO, WARNING or CRITICAL, not ${JSON.stringify(value)}`);
    const fits = pattern(value);
    tests.push((delivery) => fits((key === 'id' ? delivery.event : delivery[key]) ?? ''));
  }
  const waitMs = word === 'wait' ? timeoutMs.value : null;
  return ok({ isWanted: (delivery) => tests.every((test) => test(delivery)), waitMs });
}

/** Only `*` is special, and it also matches a slash. */
function pattern(value: string): (text: string) => boolean {
  const parts = value.split('*').map((part) => part.replace(/[\\^$.+?()[\]{}|]/g, '\\$&'));
  const expression = new RegExp(`^${parts.join('.*')}$`, 's');
  return (text) => expression.test(text);
}

const lookEveryMs = 100;

/** Returns the exit code. `wait` also takes a delivery that came before it began, but none that the inbox has refused. */
async function readInbox(
  bridge: LabBridge,
  { isWanted, waitMs }: InboxSearch,
  { output, interrupted }: { readonly output: Output; readonly interrupted: Promise<void> },
): Promise<number> {
  const endMs = performance.now() + (waitMs ?? 0);
  const stop = { isAsked: false };
  void interrupted.then(() => (stop.isAsked = true));
  for (let after = 0, others = 0; ; await pause(lookEveryMs)) {
    const page = await bridge.request('inbox.read', { after });
    if (!page.ok) return refuse(page.error.message, output);
    const { deliveries } = page.value;
    const wanted = deliveries.filter(isWanted);
    if (waitMs === null) return print(wanted, output);
    const accepted = wanted.find(({ status }) => status === 200);
    if (accepted !== undefined) return print([accepted], output);
    others += deliveries.length;
    after = deliveries.at(-1)?.seq ?? after;
    if (stop.isAsked) return refuse('cancelled', output);
    if (performance.now() >= endMs)
      return refuse(
        `no such alert has arrived within ${waitMs / 1_000} s; kapacitor-lab inbox list shows the ${others} others`,
        output,
      );
  }
}

function print(deliveries: readonly InboxDelivery[], output: Output): 0 {
  for (const { event: id, at, eventAt, ...rest } of deliveries)
    output.event({
      event: 'delivery',
      id,
      ...rest,
      at: new Date(at).toISOString(),
      eventAt: new Date(eventAt).toISOString(),
    });
  const rows = deliveries.map(({ topic, handler, kind, level, event, message, status }) => [
    `${topic}/${handler ?? kind}`,
    level,
    event,
    `${message.replace(/\s+/g, ' ')}${status === 200 ? '' : ` (not accepted: status ${status})`}`,
  ]);
  output.text(rows.length === 0 ? 'The inbox has no such deliveries.' : table(rows));
  return 0;
}
