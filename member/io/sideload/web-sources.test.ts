import { expect, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import { createWebSources } from './web-sources.ts';

function sourcesWith(...answers: [status: number, body: string][]) {
  const asked = [];
  const exchange = ({ method, url, headers }) => {
    const [status, body] = answers[asked.push({ method, url, headers }) - 1];
    return Promise.resolve({ kind: 'answer', status, body, headers: {} });
  };
  const endpoint = (name) =>
    name === 'limits' ? { url: 'http://h/l', headers: { Authorization: 'Basic x' } } : undefined;
  const sources = createWebSources({ sender: { exchange }, endpoint });
  const open = (name: string) =>
    new Promise((resolve) => {
      const opened = sources.open(name, (outcome) => resolve({ outcome, source: opened.value }));
      if (!opened.ok) resolve({ outcome: opened });
    });
  return { asked, sources, open };
}

test("nodes share one request with the endpoint's login, and a failed reload keeps the values", async () => {
  const { asked, sources, open } = sourcesWith([200, '{"a":{"limit":1}}'], [503, ''], [200, '{"a":{"limit":2}}']);
  const [{ source }, { outcome }] = await Promise.all([open('limits'), open('limits')]);
  const limit = () => source.files().get('a').get('limit');
  expect([outcome, asked]).toEqual([
    ok(undefined),
    [{ method: 'GET', url: 'http://h/l', headers: { Authorization: 'Basic x' } }],
  ]);
  expect([await sources.reload(), limit()]).toEqual([
    ['failed to fetch sideload data from limits: the server answered with status 503'],
    1,
  ]);
  expect([await sources.reload(), limit()]).toEqual([[], 2]);
});

test('after a failed start, the next node fetches again', async () => {
  const { open } = sourcesWith([200, '[]'], [200, '{}']);
  expect((await open('http://ann:secret@h/')).outcome.error).toMatch(/^(?!.*secret).*must be a JSON object/);
  expect((await open('http://ann:secret@h/')).outcome).toEqual(ok(undefined));
});

test('an unknown endpoint is refused at once', async () => {
  expect(await sourcesWith().open('other')).toEqual({
    outcome: err('sideload source "other" is neither a URL nor the name of an [[httppost]] endpoint'),
  });
});
