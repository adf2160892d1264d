import { describe, expect, test } from 'vitest';
import { causeOf } from './duplicate-cause.ts';
import { inboxFaultOf } from '../../contract/inbox-faults.ts';
import { undoneText, FaultRegistry } from './fault-registry.ts';
import { anAlert } from '../../contract/testing/states.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import { linkCommands } from '../../contract/link-faults.ts';

const cut = { ...healthyLink, cut: true };
const both = (a: string, b: string) => [
  { from: a, to: b },
  { from: b, to: a },
];
const slow = { ...healthyLink, delayMs: 200, jitterMs: 20 };

describe('fault book', () => {
  test('cutting both directions at once is one fault, and one undo heals both', () => {
    const book = new FaultRegistry();
    book.setLinks(both('a', 'b'), cut, 100);
    expect(book.active()).toEqual([{ id: 'cut:a:b', kind: 'cut', members: ['a', 'b'], since: 100 }]);
    const undo = book.takeLast();
    expect(undo).toEqual({
      kind: 'links',
      links: [
        { from: 'a', to: 'b', previous: null },
        { from: 'b', to: 'a', previous: null },
      ],
    });
    if (undo?.kind === 'links') book.restoreLinks(undo.links, 300);
    expect([book.active(), book.linkFaults(), book.takeLast()]).toEqual([[], [], null]);
  });

  test('one undo reconnects an isolated member', () => {
    const book = new FaultRegistry();
    book.setLinks([...both('a', 'b'), ...both('a', 'c')], cut, 100);
    expect(book.active()).toHaveLength(2);
    const undo = book.takeLast();
    if (undo?.kind === 'links') book.restoreLinks(undo.links, 300);
    expect([book.active(), book.takeLast()]).toEqual([[], null]);
  });

  test('a fault that is reported twice is undone once', () => {
    const book = new FaultRegistry();
    book.processFault('a', 'crash', 1);
    book.processFault('a', 'crash', 2);
    expect([book.takeLast(), book.takeLast()]).toEqual([{ kind: 'process', name: 'a', fault: 'crash' }, null]);
  });

  test("undo restores the link's previous settings", () => {
    const book = new FaultRegistry();
    book.setLinks([{ from: 'a', to: 'b' }], slow, 100);
    book.setLinks([{ from: 'a', to: 'b' }], cut, 5_000);
    const undo = book.takeLast();
    if (undo?.kind === 'links') book.restoreLinks(undo.links, 6_000);
    expect(book.linkFaults()).toEqual([{ from: 'a', to: 'b', ...slow }]);
  });

  test('undo skips faults that are no longer active', () => {
    const book = new FaultRegistry();
    book.processFault('a', 'freeze', 1);
    book.processFault('b', 'crash', 2);
    book.processHealed('b');
    expect(book.takeLast()).toEqual({ kind: 'process', name: 'a', fault: 'freeze' });
    expect(book.takeLast()).toBeNull();
  });

  test('removing a member removes its faults; a fault with all values at zero is not recorded', () => {
    const book = new FaultRegistry();
    book.setLinks([{ from: 'a', to: 'b' }], cut, 1);
    book.processFault('b', 'stop', 2);
    book.memberGone('b');
    book.setLinks([{ from: 'a', to: 'c' }], { ...healthyLink }, 3);
    expect([book.active(), book.linkFaults()]).toEqual([[], []]);
  });

  test('each action has an equivalent command line', () => {
    expect(
      [null, cut, slow, { ...cut, cut: false, loss: 0.2 }].map((fault) =>
        linkCommands([{ from: 'kapacitor-1', to: 'kapacitor-3' }], fault),
      ),
    ).toEqual([
      'kapacitor-lab fault heal kapacitor-1 kapacitor-3 --one-way',
      'kapacitor-lab fault cut kapacitor-1 kapacitor-3 --one-way',
      'kapacitor-lab fault delay kapacitor-1 kapacitor-3 200ms --jitter 20ms --one-way',
      'kapacitor-lab fault loss kapacitor-1 kapacitor-3 20 --one-way',
    ]);
    expect(linkCommands([...both('a', 'b'), ...both('a', 'c')], cut)).toBe(
      'kapacitor-lab fault cut a b && kapacitor-lab fault cut a c',
    );
  });
});

test("a member's own inbox fault wins over that for all, and undo goes back one change", () => {
  const book = new FaultRegistry();
  book.setInbox(null, inboxFaultOf('503'), 1);
  book.setInbox('b', inboxFaultOf('down'), 2);
  const kinds = () => ['a', 'b'].map((member) => book.inboxFault(member)?.kind);
  expect(kinds()).toEqual(['inbox-503', 'inbox-down']);
  book.restoreInbox(book.takeLast().previous, 3);
  expect([kinds(), book.active()]).toMatchObject([['inbox-503', 'inbox-503'], [{ members: [], since: 1 }]]);
  book.clear(9_000);
  expect([kinds(), book.takeLast()]).toEqual([[undefined, undefined], null]);
});

test('a clock and the data are separate faults of a member, which outlast its restart and are undone in turn', () => {
  const book = new FaultRegistry();
  book.setMember('a', { clockAheadMs: 5_000 }, 1);
  book.setMember('a', { isDataCut: true }, 2);
  book.setMember('a', { isDataCut: true }, 3);
  book.processHealed('a');
  expect(book.memberFaults('a')).toEqual({ clockAheadMs: 5_000, isDataCut: true });
  book.restoreMember('a', book.takeLast().previous, 4);
  expect(book.active()).toEqual([{ id: 'clock:a', kind: 'clock', members: ['a'], since: 1, aheadMs: 5_000 }]);
  book.memberGone('a');
  expect([book.active(), book.takeLast()]).toEqual([[], null]);
});

describe('the cause of a second delivery', () => {
  const alert = anAlert({ at: 60_000, owners: ['a', 'b'], steps: [] });
  const fault = (kind: string, name: string, to: number | null = null) => [
    { id: name, kind, members: [name], from: 0, to },
  ];

  test("is an owner's fault, even if it has just been healed", () => {
    for (const to of [null, 61_000])
      expect(causeOf(alert, fault('freeze', 'b', to), [])).toBe('b was frozen while it was handling the alert');
  });

  test('is never a fault that is long over, of the inbox, or of a member that is no owner', () => {
    const faults = [fault('freeze', 'b', 10_000), fault('inbox-down', 'b'), fault('freeze', 'c')];
    expect(faults.map((spans) => causeOf(alert, spans, []))).toEqual([null, null, null]);
  });
});

test('an undo says that a link is cut again, if it takes back the repair', () => {
  const faults = new FaultRegistry();
  const link = [{ from: 'a', to: 'b' }];
  const undone = (): string => {
    const undo = faults.takeLast();
    faults.restoreLinks(undo.links, 3);
    return undoneText(undo.links);
  };

  faults.setLinks(link, { cut: true, delayMs: 0, jitterMs: 0, loss: 0 }, 1);
  faults.setLinks(link, null, 2);
  expect([undone(), undone()]).toEqual([
    'The link between a and b is cut again.',
    'The link between a and b is restored.',
  ]);
});
