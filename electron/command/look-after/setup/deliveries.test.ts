import { describe, expect, it } from 'vitest';
import { deliveriesOf } from './deliveries.ts';

const result = (handler, outcome, more = {}) => ({ handler, kind: 'post', outcome, member: 'id-1', ...more });
const change = (topic, handlers, outcome = 'accepted') => ({
  kind: 'change',
  level: 'CRITICAL',
  topic,
  outcome,
  handlers,
});
const judge = (...entries) =>
  deliveriesOf({ entries, members: { 'id-1': 'one:9092' } }, { level: 'CRITICAL', topic: 'infra' });

describe('the deliveries of a test alert', () => {
  it("do not let the chat's success hide the pager's refusal", () => {
    const handlers = [
      result('chat', 'accepted'),
      result('pager', 'refused', { error: 'status 400' }),
      result('mail', 'not-matched'),
    ];
    expect(judge(change('infra', handlers, 'refused'))).toEqual({
      isPending: false,
      senders: ['one'],
      accepted: ['chat'],
      failures: ['pager was refused: status 400.'],
      skipped: ['mail'],
    });
  });

  it("are pending until the rule's own topic has the alert, even if a global service has it", () => {
    const global = change('script:test_page', [result('slack-0', 'accepted', { kind: 'slack' })]);
    expect(judge(global)).toMatchObject({ isPending: true, accepted: ['slack'] });
    expect(judge(global, change('infra', [], 'no-handler'))).toMatchObject({ isPending: false, accepted: ['slack'] });
  });

  it('name the silence that has held it back', () => {
    const held = result('pager', 'held', { 'held-by': { kind: 'silence', id: 'abc' } });
    expect(judge(change('infra', [held], 'held')).failures).toEqual(['pager was held back by the silence abc.']);
  });

  it("count a group's message, and not that the group has taken the alert", () => {
    const grouped = (message) =>
      change('infra', [result('by-host', 'accepted', { kind: 'group', group: { message } })]);
    expect(judge(grouped(null))).toMatchObject({ isPending: true, accepted: [] });
    expect(judge(grouped({ handlers: [result('pager', 'accepted')] }))).toMatchObject({
      isPending: false,
      accepted: ['pager'],
    });
  });
});
