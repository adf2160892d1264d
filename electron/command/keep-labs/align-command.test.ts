import { expect, test } from 'vitest';
import { uncopiedServices } from './align-command.ts';

const endpoint = 'owners differ in [[httppost]] "e" url, headers';
const differences = [`${endpoint}: a has one, b another`, 'owners differ in [smtp] host: a, b', 'tasks differ: cpu'];

test('names the services that differ in an option which was not copied', () => {
  expect(uncopiedServices(differences, [{ id: 'smtp.host' }, { id: 'httppost.1.headers' }])).toEqual([endpoint]);
  expect(
    uncopiedServices(
      differences,
      ['smtp.host', 'httppost.1.headers', 'httppost.1.url'].map((id) => ({ id })),
    ),
  ).toEqual([]);
});
