/**
 * The line protocol or series that the user has entered, and the options for sending it. Both are kept when the user switches
 * screens.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RequestOutput } from '../../../electron/contract/requests.ts';
import type { Dbrp } from '../../shared/api/tasks.ts';
import type { LabHandle } from '../../shared/app/lab-context.tsx';
import { wallNow } from '../../ui/clock.ts';
import { timedLines, type CheckedLine } from './check-lines.ts';

export type Pace = 'all' | 'second';

export interface Sending {
  readonly sent: number;
  readonly total: number;
}

export interface OwnLines {
  readonly text: string;
  /** The name of described series. If it is empty, they are named after their first measurement. */
  readonly name: string;
  /** The database and retention policy, such as `telegraf.autogen`. */
  readonly place: string;
  readonly pace: Pace;
  /** Members that do not receive the lines. */
  readonly leftOut: readonly string[];
  /** Null unless lines are being sent. */
  readonly sending: Sending | null;
  /** The result of the last attempt. */
  readonly outcome: { readonly isGood: boolean; readonly text: string } | null;
}

const stores = new WeakMap<LabHandle, StoreApi<OwnLines>>();

export function ownLinesOf(lab: LabHandle): StoreApi<OwnLines> {
  const known = stores.get(lab);
  if (known !== undefined) return known;
  const made = createStore<OwnLines>(() => ({
    text: '',
    name: '',
    place: 'telegraf.autogen',
    pace: 'all',
    leftOut: [],
    sending: null,
    outcome: null,
  }));
  stores.set(lab, made);
  return made;
}

/** Null unless the text is written as `telegraf.autogen`. */
export function dbrpOf(place: string): Dbrp | null {
  const [, db, rp] = /^(.+)\.([^.]+)$/.exec(place) ?? [];
  return db === undefined || rp === undefined ? null : { db, rp };
}

/** Sends the lines either all at once or one per second. Stops early if a line is rejected or the user cancels. */
export async function sendLines(
  lab: LabHandle,
  lines: readonly CheckedLine[],
  members: readonly string[],
  place: Dbrp,
): Promise<void> {
  const store = ownLinesOf(lab);
  const { pace } = store.getState();
  const batches = pace === 'all' ? [lines] : lines.map((line) => [line]);
  for (const [index, batch] of batches.entries()) {
    const sending = { sent: pace === 'all' ? 0 : index, total: lines.length };
    store.setState({ sending, outcome: null });
    const [next] = await Promise.all([
      sendBatch(lab, place, timedLines(batch, wallNow()), members),
      index + 1 < batches.length && oneSecond(),
    ]);
    if (next !== null) return store.setState({ sending: null, outcome: { isGood: false, text: next } });
    // The user has cancelled in the meantime.
    if (store.getState().sending !== sending) return;
  }
  const text = `${lines.length === 1 ? '1 line' : `${lines.length} lines`} sent to ${members.length === 1 ? (members[0] ?? '') : `${members.length} members`}.`;
  store.setState({ sending: null, outcome: { isGood: true, text } });
}

export function stopSending(lab: LabHandle): void {
  const { sending } = ownLinesOf(lab).getState();
  if (sending === null) return;
  const text = `Stopped after ${sending.sent + 1} of ${sending.total} lines.`;
  ownLinesOf(lab).setState({ sending: null, outcome: { isGood: true, text } });
}

/** Returns what went wrong, or null. */
async function sendBatch(
  { bridge }: LabHandle,
  place: Dbrp,
  lines: string,
  members: readonly string[],
): Promise<string | null> {
  const input = { members: [...members], ...place, lines };
  const answer = await bridge.request('data.write', input);
  return answer.ok ? refusals(answer.value) : answer.error.message;
}

function refusals(results: RequestOutput<'data.write'>): string | null {
  const refused = results.filter(({ error }) => error !== null);
  return refused.length === 0 ? null : refused.map(({ member, error }) => `${member}: ${error ?? ''}`).join('\n');
}

function oneSecond(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 1_000));
}
