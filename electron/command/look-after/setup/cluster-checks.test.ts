import { describe, expect, it } from 'vitest';
import { judgeHeartbeats, membershipProblem } from './cluster-checks.ts';

const view = (id, cluster, statuses) => ({
  'member-id': id,
  'cluster-id': cluster,
  members: Object.entries(statuses).map(([member, status]) => ({ id: member, status })),
});
const problemsOf = (...views) => views.map((own) => membershipProblem(own, views));

describe('the check of membership', () => {
  const pair = { a: 'alive', b: 'alive' };

  it('blames only the member that is alone', () => {
    expect(problemsOf(view('a', 'x', pair), view('b', 'x', pair), view('c', 'y', { c: 'alive' }))).toEqual([
      null,
      null,
      'has not joined',
    ]);
  });

  it('passes the members that remain when one has stopped', () => {
    expect(problemsOf(view('a', 'x', { a: 'alive', b: 'left' }))).toEqual([null]);
  });

  it('finds a network partition, and a second cluster', () => {
    expect(problemsOf(view('a', 'x', { ...pair, b: 'dead' }), view('b', 'x', pair))).toEqual([
      "can't reach another member",
      null,
    ]);
    expect(problemsOf(view('a', 'x', pair), view('c', 'y', { c: 'alive', d: 'alive' }))).toEqual([
      'is in another cluster',
      'is in another cluster',
    ]);
  });
});

describe('the check of the heartbeat', () => {
  const delivered = { topic: 'heartbeat', delivery: 'delivered' };

  it('needs a current heartbeat that was delivered', () => {
    expect(judgeHeartbeats([delivered])?.isGood).toBe(true);
    expect(
      judgeHeartbeats([
        { ...delivered, stale: true },
        { ...delivered, delivery: 'waiting' },
        { ...delivered, topic: 'infra' },
      ]),
    ).toBeNull();
  });

  it.each([
    { failure: { handler: 'switch', error: 'status 404' } },
    { silence: {} },
    { acknowledgement: {} },
    { delivery: 'no-handler' },
  ])('fails if one member has %j', (trouble) =>
    expect(judgeHeartbeats([delivered, { ...delivered, ...trouble }])?.isGood).toBe(false),
  );
});
