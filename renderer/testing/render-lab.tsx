/**
 * Renders the whole UI with a fake host and a clock that only the test advances. Layout functions that jsdom lacks are
 * stubbed.
 */
import { giveLayout, type WindowSize } from './layout-stand-in.ts';
import { act, cleanup, configure, render } from '@testing-library/react';
import userEvent, { type UserEvent } from '@testing-library/user-event';
import { afterEach, vi } from 'vitest';
import type { RequestInput, RequestName } from '../../electron/contract/requests.ts';
import type { UnfinishedChange } from '../../electron/contract/rule-change.ts';
import { ruleCalls } from '../../electron/host/calls/rule-calls.ts';
import { HostFailure } from '../../electron/host/host-failure.ts';
import { present } from '../../member/base/errors/assert.ts';
import { App } from '../frame/app.tsx';
import { freshSession, session, type Session } from '../shared/app/session.ts';
import { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import type { Feed } from '../state/store.ts';
import { useCommandOffers } from '../ui/command-offer.tsx';
import { clearNotes } from '../ui/toasts.tsx';
import { wallNow } from '../ui/clock.ts';
import type { FakeHost } from './fake-host.ts';
import { FakeLinks } from './fake-links.ts';
import { openScene } from './scenes.ts';
import { WorkerStandIn } from './worker-stand-in.ts';

// By default, a failed query's error includes the whole DOM. The message, with its list of accessible names, is enough.
configure({ getElementError: (message) => new Error((message ?? '').slice(0, 2_000)) });

const stepMs = 50;

export interface RenderedLab {
  readonly host: FakeHost;
  /** What the host would have on disk of the rules' changes, by the rule's ID. */
  readonly unfinished: Map<string, UnfinishedChange>;
  readonly links: FakeLinks;
  readonly tabs: ClusterTabs;
  readonly feed: Feed;
  readonly user: UserEvent;
  /** Advances time for the lab, the UI and their timers. */
  readonly pass: (ms: number) => Promise<void>;
  readonly asked: () => readonly string[];
  /** These calls still take effect, but their answers wait until the returned function is called. */
  readonly holdAnswers: (name: RequestName, member?: string) => () => void;
}

export async function renderLab(
  scene: string,
  part: Partial<Session> = {},
  size?: WindowSize,
  interrupted: readonly UnfinishedChange[] = [],
): Promise<RenderedLab> {
  giveLayout(size);
  // Testing Library looks for the `jest` global to advance fake timers between events.
  vi.stubGlobal('jest', { advanceTimersByTime: (ms: number) => vi.advanceTimersByTime(ms) });
  vi.stubGlobal('Worker', WorkerStandIn);
  vi.useFakeTimers({ now: new Date(2026, 10, 25, 14, 36, 4) });
  session.setState({ ...freshSession, theme: 'dark', ...part }, true);
  const host = openScene(scene, wallNow());
  const unfinished = giveRuleEngine(host, interrupted);
  const links = new FakeLinks(new Map([[host.cluster.state.lab.plan.name, host]]), wallNow);
  const tabs = new ClusterTabs(links, wallNow);
  const feed = present(tabs.store.getState().tabs[0], 'the window has no tab').handle.feed;
  const pass = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= stepMs) {
      // Advance the clock in small steps, each in its own turn of the event loop, so that work triggered by one step
      // starts before the next.
      await act(async () => {
        await vi.advanceTimersByTimeAsync(Math.min(stepMs, left));
        // A timed-out test keeps running after the fake timers are removed. Stop it, or its lab would jump to the real
        // date and simulate weeks of activity.
        if (!vi.isFakeTimers()) throw new Error('the test has ended');
        links.advanceTo(wallNow());
      });
    }
  };
  render(<App tabs={tabs} />);
  await pass(stepMs);
  return {
    host,
    unfinished,
    links,
    tabs,
    feed,
    pass,
    user: userEvent.setup({ delay: null, advanceTimers: (ms) => vi.advanceTimersByTime(ms) }),
    asked: () => host.asked.map((each) => each.name),
    holdAnswers: (name, member) => holdAnswers(host, name, member),
  };
}

/** The engine's requests go through the fake host's bridge, so a test sees them as it sees the page's. */
function giveRuleEngine(host: FakeHost, interrupted: readonly UnfinishedChange[]): RenderedLab['unfinished'] {
  const send = async <Name extends 'api.read' | 'api.change'>(name: Name, input: RequestInput<Name>) => {
    const answer = await host.bridge.request(name, input);
    if (!answer.ok) throw new HostFailure(answer.error.code, answer.error.message);
    return answer.value;
  };

  const unfinished = new Map(interrupted.map((change) => [change.id, change]));
  host.rules = ruleCalls({
    state: () => host.cluster.state,
    api: { 'api.read': (input) => send('api.read', input), 'api.change': (input) => send('api.change', input) },
    record: {
      list: () => [...unfinished.values()],
      note: async (change) => void unfinished.set(change.id, change),
      forget: async (id) => void unfinished.delete(id),
    },
  });
  return unfinished;
}

/** The command lines that the Commands tab would show for the screen. */
export function offeredCommands(): string {
  return Array.from(useCommandOffers.getState().values(), ({ line }) => line).join('\n');
}

function holdAnswers({ bridge }: FakeHost, held: RequestName, member?: string): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const request = bridge.request.bind(bridge);
  bridge.request = async (name, input) => {
    const answer = await request(name, input);
    if (name === held && (member === undefined || Reflect.get(Object(input), 'member') === member)) await released;
    return answer;
  };
  return release;
}

afterEach(() => {
  cleanup();
  clearNotes();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});
