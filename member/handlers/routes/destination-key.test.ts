import { expect, test } from 'vitest';
import { paceKeys } from './destination-key.ts';

test.each([
  ['slack', { channel: '#a' }, { channel: '#b' }, 'nothing'],
  ['slack', { channel: '#a' }, { Channel: '#a', username: 'bot' }, 'lanes'],
  ['slack', null, { channel: '' }, 'lanes'],
  ['telegram', { 'chat-id': '1' }, { 'chat-id': '2' }, 'nothing'],
  ['hipchat', { room: 'a' }, { room: 'b' }, 'a destination'],
  ['smtp', { to: ['a@x'] }, { to: ['b@x'] }, 'a destination'],
  ['smtp', null, { 'to-field': ['{{ .ID }}'] }, 'a destination'],
  ['smtp', { to: ['a@x', 'b@x'] }, { to: ['b@x', 'a@x'], 'to-field': [] }, 'lanes'],
])('%s handlers with %j and %j share %s', (kind, firstOptions, secondOptions, shared) => {
  const first = paceKeys({ topic: 't', id: 'a', kind, options: firstOptions, match: '' });
  const second = paceKeys({ topic: 't', id: 'b', kind, options: secondOptions, match: '' });

  expect(first.destination === second.destination).toBe(shared !== 'nothing');
  expect(first.recipients === second.recipients).toBe(shared !== 'a destination');
});
