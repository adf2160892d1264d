import { expect, test } from 'vitest';
import { persistDrafts } from '../../../shared/app/persist-drafts.ts';
import { changeTaskForm, newTaskDrafts } from '../../../shared/rules/new-task.ts';
import { moveClusterDrafts } from '../../../shared/app/drafts.ts';
import { completed, withCredentialsKept, withoutForeignCredentials, withoutReplacedEndpoint } from './destination.ts';

const headers = { Authorization: 'Bearer k3Jd8s', 'X-Team': 'night' };
const saved = {
  id: 'rule-cpu',
  topic: 'cpu',
  kind: 'post',
  match: '',
  options: { url: 'https://old.test/a', headers },
};
const typed = (url: string) => ({ kind: 'post', options: { url, headers } });
const sentHeaders = (destination) => withoutForeignCredentials(destination, saved).options['headers'];

test.each([
  ['https://old.test/b', headers],
  ['https://new.test/a', { 'X-Team': 'night' }],
  ['https://old.test:8443/a', { 'X-Team': 'night' }],
  ['http://old.test/a', { 'X-Team': 'night' }],
])('%s gets the headers %j', (url, expected) => {
  expect(sentHeaders(typed(url))).toEqual(expected);
});

test('credentials that the user has kept for one host go to no other', () => {
  const kept = withCredentialsKept(typed('https://new.test/a'), true);
  expect(sentHeaders(kept)).toEqual(headers);
  expect(sentHeaders({ ...kept, ...typed('https://third.test/a') })).toEqual({ 'X-Team': 'night' });
});

test.each([[{ endpoint: 'billing', headers }], [{ endpoint: 'billing', url: 'https://new.test/unused', headers }]])(
  'a typed address takes the place of the endpoint in %j, which is kept otherwise',
  (options) => {
    const withEndpoint = { ...saved, options };
    const toSave = (chosen) =>
      withoutReplacedEndpoint(withoutForeignCredentials({ kind: 'post', options: chosen }, withEndpoint), withEndpoint);

    expect(toSave(options).options).toEqual(options);
    expect(toSave({ ...options, url: 'https://new.test/a' }).options).toEqual({
      url: 'https://new.test/a',
      headers: { 'X-Team': 'night' },
    });
  },
);

test('a stored draft has no address and no header, gets the saved ones back, and goes with its connection', async () => {
  const earlier = { rule: {}, destination: typed('https://old.test/earlier-key') };
  const file = { 'new task\nprod\nmem': earlier };
  const request = async (name, input) => {
    if (name === 'drafts.write') file[input.key] = input.draft;
    return { ok: true, value: { ...file } };
  };
  const stop = await persistDrafts({ request }, newTaskDrafts);

  changeTaskForm({ cluster: 'prod', task: 'cpu' }, { destination: typed('https://new.test/typed-key') });
  expect(JSON.stringify(file)).not.toMatch(/-key|k3Jd8s|night/);
  expect(completed(file['new task\nprod\ncpu'].destination, saved).options).toEqual(saved.options);

  moveClusterDrafts('prod', null);
  expect(Object.values(file)).toEqual([null, null]);
  stop();
});
