import { expect, test } from 'vitest';
import { aHost, aMember, aView, memberName } from '../../../electron/contract/testing/states.ts';
import { memberNote } from './member-note.ts';

const name = memberName(1);
const member = { name, status: 'alive', badge: null };
const owner = { tookOver: null, wait: null };

const apart = aHost({
  members: [aMember(1, { views: [aView(memberName(2), 'dead')] }), aMember(2, { views: [aView(name, 'dead')] })],
});
const rollout = (status, state) => ({ ...aHost(), connection: { rollout: { status, members: [{ name, state }] } } });

test.each([
  [null, aHost(), member, undefined],
  [null, aHost(), member, owner],
  ['holds 1', aHost(), member, { ...owner, wait: {} }],
  ['took over', aHost(), member, { tookOver: {}, wait: {} }],
  ['monitored', rollout('running', 'watched'), member, { ...owner, wait: {} }],
  ['changed', rollout('paused', 'done'), member, undefined],
  ['holds 1', rollout('done', 'done'), member, { ...owner, wait: {} }],
  ['alone', apart, member, { ...owner, wait: {} }],
  ['crashed', apart, { ...member, badge: 'crashed' }, undefined],
])('the most important note is %s (case %#)', (note, host, facts, itsOwner) => {
  expect(memberNote(host, facts, itsOwner)).toBe(note);
});
