import { expect, test } from 'vitest';
import { memberList, removedText } from './member-command.ts';

const member = (id: string, host: string) => ({
  id,
  gossip: `${host}:9090`,
  rpc: `${host}:9091`,
  api: `${host}:9092`,
  roles: ['worker'],
  status: 'alive',
});

test('member list matches the original layout exactly, including spaces', () => {
  const view = {
    state: 'initialized',
    'cluster-id': '876ddfb4-1879-4f40-87e2-4080c04d3096',
    'member-id': 'f74f3547-efaf-4e6e-8b05-fb12b19f8287',
    members: [
      member('f74f3547-efaf-4e6e-8b05-fb12b19f8287', 'kapacitor-1'),
      member('13eeefdd-41b5-453f-928e-cb9c55fd2a5d', 'kapacitor-2'),
    ],
  };
  expect(memberList(view)).toBe(`State: initialized
Cluster ID: 876ddfb4-1879-4f40-87e2-4080c04d3096
Local Member ID: f74f3547-efaf-4e6e-8b05-fb12b19f8287
Member ID                               Gossip Address     RPC Address        API Address        Roles  Status
f74f3547-efaf-4e6e-8b05-fb12b19f8287    kapacitor-1:9090   kapacitor-1:9091   kapacitor-1:9092   worker alive
13eeefdd-41b5-453f-928e-cb9c55fd2a5d    kapacitor-2:9090   kapacitor-2:9091   kapacitor-2:9092   worker alive
`);
});

test("with short addresses, the heading decides the column's width", () => {
  const view = { state: 'uninitialized', 'cluster-id': 'c', 'member-id': 'm', members: [member('m', 'k')] };
  expect(memberList(view).split('\n').slice(3, 5)).toEqual([
    'Member ID Gossip Address RPC Address API Address Roles  Status',
    'm         k:9090         k:9091      k:9092      worker alive',
  ]);
});

test('member remove says how many alerts were not sent', () => {
  expect(removedText('m', 0, true)).not.toContain('queued');
  expect(removedText('m', 0, true)).toContain("If you don't trust its host");
  expect(removedText('m', 0, false)).toContain('It did not answer, so it still has the keys of the cluster.');
  expect(removedText('m', 1, true)).toContain('\n1 alert was still queued there after 10 s.');
  expect(removedText('m', 12, true)).toContain('\n12 alerts were still queued there after 10 s.');
});

test('-releases adds a last column', () => {
  const members = [{ ...member('a', 'k1'), release: '0.5.0' }, member('b', 'k2')];
  expect(memberList({ members }, { hasReleases: true }).split('\n').slice(3, -1)).toEqual([
    expect.stringMatching(/Roles  Status Release$/),
    expect.stringMatching(/worker alive  0.5.0$/),
    expect.stringMatching(/worker alive  unknown$/),
  ]);
});

test("a lab's members are named, in the table and in a narrow terminal", () => {
  const view = { members: [member('m', 'k')] };
  const names = new Map([['k:9091', 'kapacitor-2']]);
  expect(memberList(view, { names })).toMatch(/Status Name\nm .* alive {2}kapacitor-2\n$/);
  expect(memberList(view, { names, width: 40 })).toContain('\nm worker alive kapacitor-2\n');
  expect(memberList(view, { names: new Map([['other:9091', 'kapacitor-2']]) })).toBe(memberList(view));
});
