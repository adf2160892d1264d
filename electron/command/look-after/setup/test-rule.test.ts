import { expect, test } from 'vitest';
import { listFiring } from '../../../../member/api/routes/alerts.ts';
import { err, ok } from '../../../../member/base/errors/result.ts';
import { endEarlierTests } from './test-rule.ts';

/** Lists the refused OKs of a test and of a real alert, until it is asked to send one again. */
function memberThatAnswers(answer) {
  const asked = [];
  const refused = { topic: 'infra', handler: 'pager', ids: ['test_page 0123abcd', 'disk_full'] };
  const send = async (request) => {
    if (request === listFiring) return ok({ alerts: [], 'refused-recoveries': asked.length === 0 ? [refused] : [] });
    asked.push(request);
    return answer;
  };
  return { name: 'one', api: { send }, asked };
}

test('sends the refused OK of an earlier test again, and no other', async () => {
  const member = memberThatAnswers(ok(undefined));
  expect(await endEarlierTests([member])).toEqual(ok(1));
  expect(member.asked).toHaveLength(1);
});

test('leaves an OK to the members if they have begun to send it', async () => {
  const member = memberThatAnswers(err({ code: 'refused', status: 409, message: 'still trying', details: null }));
  expect(await endEarlierTests([member])).toEqual(ok(0));
});

test('reports any other failure', async () => {
  const member = memberThatAnswers(err({ code: 'refused', status: 500, message: 'disk full', details: null }));
  expect(await endEarlierTests([member])).toEqual(err(expect.stringMatching(/^one did not send the OK of test_page/)));
});
