/** `kapacitor-lab inbox`: switches the inbox, lists its deliveries, or waits for one. */
import { setTimeout as pause } from 'node:timers/promises';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { fitsPieces } from '../../../member/base/text/text-search.ts';
import type { LabBridge } from '../../contract/bridge.ts';
import type { InboxDelivery } from '../../contract/inbox.ts';
import type { LabMember } from '../../contract/state.ts';
import { longWork, type Context } from '../command.ts';
import { inLab } from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { table } from '../output/human.ts';
import { sendCall, type LabCall } from './lab-calls.ts';
import { fetchLabState, labCommand } from '../targets/lab-client.ts';
import { optional } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';

export const inboxCommand = labCommand({
  name: 'inbox',
  words: 'ACTION [KEY=VALUE …]',
  choices: ['list', 'wait', 'on', 'off', 'empty', 'restore'],
  text: "List the alerts in the lab's inbox, wait for one, or choose whether alerts go there.",
  more: [
    'list     print the deliveries with this id, level, topic or handler, as in level=CRITICAL id=cpu:*; each has its time and sender',
    'wait     print the first such delivery once it is there; the exit status is 1 if none comes',
    'on       alerts that would leave this computer go to the inbox; local programs still get theirs (the default)',
    'off      they go to the real targets',
    'empty    hide all deliveries so far',
    'restore  show them again',
  ],
  options: { timeout: optional('timeout', 'DURATION', 'how long to wait (30s)'), ...inLab },
  read(words, { timeout }) {
    const action = words[0] === 'list' || words[0] === 'wait' ? parseSearch(words, timeout) : inboxCall(words);
    return action.ok ? ok({ action: action.value }) : action;
  },
  run(client, { action }, context) {
    if (!('isWanted' in action)) return sendCall(client, 'inbox', action, context.output);
    if (action.waitMs === null) return listDeliveries(client.bridge, action, context.output);
    return awaitDelivery(client.bridge, action, action.waitMs, context);
  },
});

const calls: ReadonlyMap<string, LabCall> = new Map<string, LabCall>([
  ['on', { name: 'inbox.catch', input: { isOn: true } }],
  ['off', { name: 'inbox.catch', input: { isOn: false } }],
  ['empty', { name: 'inbox.empty', input: { isEmpty: true } }],
  ['restore', { name: 'inbox.empty', input: { isEmpty: false } }],
]);

function inboxCall(words: readonly string[]): Result<LabCall, string> {
  const call = calls.get(words[0] ?? '');
  if (call !== undefined && words.length === 1) return ok(call);
  return err(`inbox needs one of ${[...calls.keys()].join(', ')}, list, wait; see kapacitor-lab help inbox`);
}

interface InboxSearch {
  readonly isWanted: (delivery: InboxDelivery) => boolean;
  /** How long to wait for a wanted delivery. Null for `list`. */
  readonly waitMs: number | null;
}

const filterKeys = ['id', 'level', 'topic', 'handler'] as const;

/** Parses `list` or `wait`, and the conditions after it, such as `level=CRITICAL`. */
function parseSearch([word, ...conditions]: readonly string[], timeout = '30s'): Result<InboxSearch, string> {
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

    // Only `*` is special, and it also matches a slash.
    const pieces = value.split('*');
    const field = key === 'id' ? 'event' : key;
    tests.push((delivery) => fitsPieces(delivery[field] ?? '', pieces));
  }

  const waitMs = word === 'wait' ? timeoutMs.value : null;
  return ok({ isWanted: (delivery) => tests.every((test) => test(delivery)), waitMs });
}

const pollIntervalMs = 100;

/** Prints the wanted deliveries that the inbox has now. Returns the exit code. */
async function listDeliveries(bridge: LabBridge, { isWanted }: InboxSearch, output: Output): Promise<number> {
  const page = await bridge.request('inbox.read', { after: 0 });
  if (!page.ok) return refuse(page.error.message, output);

  const deliveries = page.value.deliveries.filter(isWanted);
  const { members } = await fetchLabState(bridge);
  // Scripts may read the first three columns by their position.
  const rows = deliveries.map((delivery) =>
    deliveryRow(delivery).toSpliced(3, 0, localTime(delivery.at), senderOf(delivery, members)),
  );

  printEvents(deliveries, output);
  output.block(rows.length === 0 ? 'The inbox has no such deliveries.' : table(rows));
  return 0;
}

/** Such as `14:36:04`. */
const localTime = (at: number): string => new Date(at).toTimeString().slice(0, 8);

/** The name of the member that has sent it. Its address stands in if it has left the lab, or is not one of ours. */
function senderOf({ member, from }: InboxDelivery, members: readonly LabMember[]): string {
  const sender = members.find(({ id }) => id !== null && id === member);
  return sender?.name ?? from;
}

/** Prints the first wanted delivery that the inbox has accepted, even an earlier one. Returns the exit code. */
async function awaitDelivery(
  bridge: LabBridge,
  { isWanted }: InboxSearch,
  waitMs: number,
  context: Context,
): Promise<number> {
  const { output } = context;
  const { signal } = longWork(context);
  const endMs = performance.now() + waitMs;
  let after = 0;
  let otherCount = 0;

  for (;;) {
    const page = await bridge.request('inbox.read', { after });
    if (!page.ok) return refuse(page.error.message, output);

    const { deliveries } = page.value;
    const accepted = deliveries.find((delivery) => isWanted(delivery) && delivery.status === 200);
    if (accepted !== undefined) {
      printEvents([accepted], output);
      output.block(table([deliveryRow(accepted)]));
      return 0;
    }

    otherCount += deliveries.length;
    after = deliveries.at(-1)?.seq ?? after;
    if (signal.aborted) return refuse('cancelled', output);
    if (performance.now() >= endMs)
      return refuse(
        `no such alert has arrived within ${waitMs / 1_000} s; kapacitor-lab inbox list shows the ${otherCount} others`,
        output,
      );

    await pause(pollIntervalMs);
  }
}

function printEvents(deliveries: readonly InboxDelivery[], output: Output): void {
  for (const { event: id, at, eventAt, ...rest } of deliveries)
    output.event({
      event: 'delivery',
      id,
      ...rest,
      at: new Date(at).toISOString(),
      eventAt: new Date(eventAt).toISOString(),
    });
}

function deliveryRow({ topic, handler, kind, level, event, message, status }: InboxDelivery): readonly string[] {
  const refusal = status === 200 ? '' : ` (not accepted: status ${status})`;
  return [`${topic}/${handler ?? kind}`, level, event, message.replace(/\s+/g, ' ') + refusal];
}
