import { expect, test } from 'vitest';
import { hiddenText } from '../../api/hidden.ts';
import { findUnmetNeedIn } from './needs.ts';

const pagerDuty = 'https://events.pagerduty.com/v2/enqueue';
const noKey = 'it has no routing key, and "routing-key" in [pagerduty2] is empty';
const noRecipient = 'it has no recipient, and "to" in [smtp] is empty';
const workspaces = [
  { workspace: 'a', default: true, url: '$SLACK_URL' },
  { workspace: 'b', url: 'hooks.example.com/s3cr3t' },
  { workspace: 'c', url: true },
];

test.each([
  ['smtp', {}, { to: [] }, noRecipient],
  ['smtp', { to: [] }, { to: null }, noRecipient],
  ['smtp', {}, { to: ['a@example.com'] }, null],
  ['smtp', { To: ['a@example.com'] }, { to: [] }, null],
  ['smtp', { 'to-field': ['{{ index .Tags "owner" }}'] }, { to: [] }, null],
  ['smtp', {}, undefined, null],
  ['pagerduty2', {}, { url: pagerDuty, 'routing-key': '' }, noKey],
  ['pagerduty2', {}, { url: pagerDuty, 'routing-key': false }, noKey],
  ['pagerduty2', {}, { url: pagerDuty, 'routing-key': true }, null],
  ['pagerduty2', { 'routing-key': 'own' }, { url: pagerDuty, 'routing-key': '' }, null],
  ['pagerduty2', {}, { url: 'http://relay.example.com', 'routing-key': '' }, null],
  ['telegram', null, { 'chat-id': '' }, 'it has no chat, and "chat-id" in [telegram] is empty'],
  ['slack', {}, workspaces, '"url" in [[slack]] is a variable that nothing has replaced'],
  ['slack', { workspace: 'b' }, workspaces, '"url" in [[slack]] does not start with http:// or https://'],
  ['slack', { workspace: 'c' }, workspaces, null],
  ['teams', { 'channel-url': 'https://example.com' }, { 'channel-url': 'unused' }, null],
  ['post', { url: '' }, undefined, 'it has no URL'],
  ['post', { url: '$HOOK' }, undefined, 'its URL does not start with http:// or https://'],
  ['post', { url: '{{ index .Tags "hook" }}' }, undefined, null],
  ['post', { url: hiddenText }, undefined, null],
  ['post', { endpoint: 'a' }, undefined, null],
  ['kafka', { cluster: 'a' }, undefined, 'it has no Kafka topic'],
])('%s with %j and the service %j lacks: %s', (kind, options, service, reason) => {
  expect(findUnmetNeedIn({ [kind]: service }, { kind, options })).toBe(reason);
});

test('a broken endpoint concerns only the handlers that name it', () => {
  const config = { httppost: [{ endpoint: 'a', url: '$HOOK' }] };
  expect(findUnmetNeedIn(config, { kind: 'post', options: { endpoint: 'a' } })).toContain('"url" in [[httppost]]');
  expect(findUnmetNeedIn(config, { kind: 'post', options: { url: 'https://example.com' } })).toBeNull();
});
