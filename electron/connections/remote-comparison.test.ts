import { expect, test } from 'vitest';
import { hiddenText } from '../../member/api/hidden.ts';
import { stubClient } from '../deploy/testing/stub-client.ts';
import { alignRemote, compareRemote } from './remote-comparison.ts';

test.for(['a', 'b'])('aligns no option after a failed read of those of %s', async (failing) => {
  const changes = [];
  const reached = ['a', 'b'].map((name) => {
    const failures = name === failing ? [502] : [];
    const api = stubClient(({ method, path }) => {
      if (method !== 'GET') changes.push(path);
      if (path === '/config')
        return failures.shift() ?? { sections: { smtp: { elements: [{ options: { host: name } }] } } };
      return /^\/(cluster|config)/.test(path) ? 404 : { tasks: [], templates: [], topics: [] };
    });
    return { name, api };
  });

  const aligned = await alignRemote({ reached, away: [], isCluster: false }, { member: 'a', like: 'b' });

  const error = `the options of ${failing} could not be read`;
  expect(aligned).toEqual({ ok: true, value: [{ kind: 'option', id: 'smtp.host', error }] });
  expect(changes).toEqual([]);
});

test('calls no scripts equal that the login may not read, but still finds a task that a member lacks', async () => {
  const task = (id) => ({ id, type: 'stream', dbrps: [], script: `// ${hiddenText}\n`, status: 'enabled' });
  const reached = Object.entries({ a: ['cpu', 'disk'], b: ['cpu'] }).map(([name, ids]) => {
    const lists = { tasks: ids.map(task), templates: [], topics: [] };
    return { name, api: stubClient(({ path }) => (/^\/(cluster|config)/.test(path) ? 404 : lists)) };
  });

  const { items, leftOut } = await compareRemote({ reached, away: [], isCluster: false });

  expect(items.map(({ id }) => id)).toEqual(['disk']);
  expect(leftOut).toEqual([expect.stringContaining('needs the permission KapacitorAPI')]);
});
