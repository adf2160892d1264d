import { expect, test } from 'vitest';
import { chooseChanges } from './rollout-review.ts';

const change = (id, risk = null, needs = []) => ({
  kind: 'task',
  id,
  topic: null,
  risk,
  needs: needs.map((other) => ({ kind: 'task', id: other, topic: null })),
});
const changes = [change('edited'), change('gone', 'deletes'), change('off', 'disables'), change('tied', null, ['off'])];
const all = changes.map(({ id }) => id);

async function chosen(command, answer) {
  const questions = [];
  const person = answer === null ? null : async (question) => (questions.push(question), answer);
  const result = await chooseChanges(changes, { risky: null, isDryRun: false, isJson: false, ...command }, person);
  return { ids: result.ok ? result.value.map(({ id }) => id) : result.error, questions };
}

test.each([
  ['apply', all],
  ['skip', ['edited']],
  ['', 'the answer was neither apply nor skip, so nothing was changed'],
])('a person is asked about deletions and disables, and answers "%s"', async (answer, ids) => {
  expect(await chosen({}, answer)).toEqual({
    ids,
    questions: [expect.stringContaining('task gone will be deleted\n  task off will be disabled\n')],
  });
});

const refusal =
  'nothing was changed, because nobody can be asked whether task gone will be deleted, and whether task off will be disabled. ' +
  'Add --risky apply to do this, or --risky skip to roll out only the rest';

test('changes without a risk need no flag in a pipe', async () => {
  const harmless = [change('edited')];
  expect(await chooseChanges(harmless, { risky: null, isDryRun: false, isJson: true }, null)).toEqual({
    ok: true,
    value: harmless,
  });
});

test.each([
  [{}, null, refusal],
  [{ isJson: true }, 'skip', refusal],
  [{ risky: 'apply' }, null, all],
  [{ isDryRun: true }, null, all],
  [{ isDryRun: true }, 'skip', all],
  [{ risky: 'apply' }, 'skip', all],
  [{ risky: 'skip' }, 'apply', ['edited']],
  [{ risky: 'skip' }, null, ['edited']],
])('nobody is asked with %j and the person %j', async (command, answer, ids) => {
  expect(await chosen(command, answer)).toEqual({ ids, questions: [] });
});
