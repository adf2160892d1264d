import { expect, test } from 'vitest';
import { stubClient } from '../testing/stub-client.ts';
import { checkSending } from './sending-checks.ts';

const emptyMail = { elements: [{ options: { enabled: true, to: null } }] };
const text = `It can't send on a, because it has no recipient, and "to" in [smtp] is empty.`;

async function check(handler: object, answer: object | number, section: object | number) {
  const api = stubClient(({ path }) => (path.includes('handler-checks') ? answer : section));
  const change = { steps: [{ wanted: { topic: 't', id: 'h', options: {}, ...handler } }] };
  const checks = await checkSending([change], [{ name: 'a', api }]);
  return checks.value.get(change).map((one) => [one.text, one.isWarning === true]);
}

test.each([
  ['a member that hides its configuration', { problem: null, gaps: { to: 'is empty' } }, 403],
  ['an original', 404, emptyMail],
])('mail without a recipient on %s is a warning', async (_server, answer, section) => {
  expect(await check({ kind: 'smtp' }, answer, section)).toEqual([[text, true]]);
});

test('a lab, a hidden configuration and an unset variable give no finding', async () => {
  expect(await check({ kind: 'smtp' }, { problem: null, gaps: null }, emptyMail)).toEqual([]);
  expect(await check({ kind: 'post', options: { url: '${HOOK}' } }, { problem: null, gaps: {} }, 403)).toEqual([]);
});
