import { expect, test } from 'vitest';
import { stubClient } from '../deploy/testing/stub-client.ts';
import { alignRemote } from './remote-comparison.ts';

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
