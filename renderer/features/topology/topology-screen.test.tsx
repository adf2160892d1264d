import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import { aTopic } from '../../../electron/contract/testing/states.ts';
import { goTo } from '../../shared/app/session.ts';
import { renderLab } from '../../testing/render-lab.tsx';

const ownFaults = () => screen.getByRole('note', { name: 'What you have done' }).textContent;
const story = () => screen.getByRole('status', { name: 'What is happening' }).textContent;
const ring = (name: RegExp | string) =>
  within(screen.getByRole('application', { name: 'Cluster map' })).getByRole('button', { name });

describe('given three members that agree', () => {
  test('map, sidebar, story and matrix agree', async () => {
    await renderLab('topology', { inspectorTab: 'details' });
    const map = screen.getByRole('application', { name: 'Cluster map' });
    expect(
      within(map)
        .getAllByRole('button', { name: /^kapacitor-/ })
        .map((each) => each.getAttribute('aria-label')),
    ).toEqual(['kapacitor-1, alive', 'kapacitor-2, alive', 'kapacitor-3, alive']);
    expect(
      within(screen.getByRole('navigation', { name: 'Main' })).getByRole('link', { name: 'kapacitor-2, alive' }),
    ).toBeTruthy();
    expect(story()).toBe(
      'Alerts are getting through: OK cpu_high:web-03 was delivered once, by kapacitor-2, in 38 ms. All three members agree on membership.',
    );
    const rows = within(screen.getByRole('table', { name: 'Who believes what' })).getAllByRole('row');
    expect(rows.slice(1).map((row) => row.textContent)).toEqual([
      'kapacitor-1selfalivealive',
      'kapacitor-2aliveselfalive',
      'kapacitor-3alivealiveself',
    ]);
  });
});

describe('when the user crashes the first owner by its shortcut letter', () => {
  async function crashed() {
    const lab = await renderLab('topology');
    fireEvent.contextMenu(ring('kapacitor-2, alive'));
    fireEvent.keyDown(document.activeElement, { key: 'x' });
    await lab.pass(300);
    return lab;
  }

  test('the crash is reported; no other member has noticed yet', async () => {
    await crashed();
    expect(story()).toBe(
      'Alerts can still get through. kapacitor-2 is not responding. No other member has noticed yet.',
    );
    expect(ownFaults()).toBe('You crashed kapacitor-2.');
  });

  test('the member is suspected with a countdown, then dead; the inspector explains why', async () => {
    const { pass, user } = await crashed();
    await pass(3_000);
    expect(story()).toMatch(
      /^Alerts can still get through\. kapacitor-1 and kapacitor-3 suspect kapacitor-2\. It will be declared dead in \d\.\d s unless it answers\.$/,
    );
    await user.click(ring(/^kapacitor-2, suspect, dead in \d\.\d s$/));
    await user.click(screen.getByRole('tab', { name: 'Details' }));
    const inspector = screen.getByRole('complementary', { name: 'Inspector' });
    expect(within(inspector).getByRole('progressbar', { name: 'Suspicion time left' })).toBeTruthy();
    expect(within(inspector).getByRole('list', { name: 'Why suspect' }).textContent).toContain('suspects it');
    await pass(4_500);
    expect(story()).toMatch(/^Alerts can still get through\. kapacitor-2 has been dead for \d s\.$/);
    expect(ring('kapacitor-2, dead')).toBeTruthy();
  });

  test('switching Crash off brings it back', async () => {
    const { pass, user } = await crashed();
    await pass(8_000);
    await user.click(ring('kapacitor-2, dead'));
    await user.click(screen.getByRole('switch', { name: 'Crash' }));
    await pass(2_000);
    expect(ring('kapacitor-2, alive')).toBeTruthy();
    expect(screen.queryByRole('button', { name: 'Heal all faults' })).toBeNull();
  });

  test('Ctrl Z undoes the crash', async () => {
    const { pass, user, asked } = await crashed();
    await user.keyboard('{Control>}z{/Control}');
    await pass(2_000);
    expect(asked()).toContain('faults.undo');
    expect(ring('kapacitor-2, alive')).toBeTruthy();
  });
});

describe('links', () => {
  test('a cut is drawn, named, described and healed', async () => {
    const { pass, user } = await renderLab('topology');
    fireEvent.contextMenu(ring('Link kapacitor-1 to kapacitor-3, healthy'));
    await user.click(screen.getByRole('switch', { name: 'Cut' }));
    await pass(200);
    expect(ring('Link kapacitor-1 to kapacitor-3, cut both ways')).toBeTruthy();
    expect(ownFaults()).toBe('The link between 1 and 3 is cut, so kapacitor-2 relays the probes.');
    await user.click(screen.getByRole('button', { name: 'Heal all faults' }));
    await pass(200);
    expect(ring(/^Link kapacitor-1 to kapacitor-3, (healthy|unanswered)$/)).toBeTruthy();
  });

  test("cuts a single direction, chosen by the member's number", async () => {
    const { pass } = await renderLab('topology');
    fireEvent.contextMenu(ring('Link kapacitor-1 to kapacitor-3, healthy'));
    fireEvent.keyDown(document.activeElement, { key: '3' });
    await pass(200);
    expect(ring('Link kapacitor-1 to kapacitor-3, cut towards kapacitor-3')).toBeTruthy();
  });
});

describe('without a mouse', () => {
  test('arrow keys move between members and links, F goes to the switches, Escape returns, Enter opens Details', async () => {
    const { user } = await renderLab('topology');
    ring('kapacitor-1, alive').focus();
    await user.keyboard('{ArrowDown}');
    expect(document.activeElement).toBe(ring('Link kapacitor-1 to kapacitor-3, healthy'));
    await user.keyboard('{ArrowDown}');
    expect(document.activeElement).toBe(ring('kapacitor-3, alive'));
    await user.keyboard('f');
    expect(screen.getByRole('group', { name: 'Faults for kapacitor-3' }).contains(document.activeElement)).toBe(true);
    await user.keyboard('{Escape}');
    expect(document.activeElement).toBe(ring('kapacitor-3, alive'));
    await user.keyboard('{Enter}');
    expect(screen.getByRole('tabpanel', { name: 'Details' }).textContent).toMatch(/^kapacitor-3/);
  });

  test('Tab reaches the member that was selected in the sidebar', async () => {
    const { user } = await renderLab('topology');
    await user.click(screen.getByRole('link', { name: 'kapacitor-2, alive' }));
    expect(ring('kapacitor-2, alive').getAttribute('tabindex')).toBe('0');
    expect(ring('kapacitor-1, alive').getAttribute('tabindex')).toBe('-1');
  });
});

describe("the cluster's size", () => {
  test('adds a member and removes it again, with the hint about its subscription', async () => {
    const { pass, user } = await renderLab('topology');
    await user.click(screen.getByRole('button', { name: 'Add member' }));
    await pass(1_500);
    expect(ring('kapacitor-4, alive')).toBeTruthy();
    fireEvent.contextMenu(ring('kapacitor-4, alive'));
    await user.keyboard('{Delete}');
    await user.click(screen.getByRole('button', { name: 'Remove kapacitor-4' }));
    await pass(300);
    expect(
      within(screen.getByRole('application', { name: 'Cluster map' })).queryByRole('button', { name: /^kapacitor-4/ }),
    ).toBeNull();
    expect(screen.getByText(/InfluxDB keeps sending to kapacitor-4/)).toBeTruthy();
    fireEvent.click(screen.getByRole('button', { name: 'Drop subscription' }));
    await pass(300);
    expect(screen.getByText('1 subscription for kapacitor-4 dropped.')).toBeTruthy();
  });

  test('explains what a single member lacks', async () => {
    await renderLab('one');
    expect(story()).toBe('Alerts can get through. Only one member is running.');
    expect(screen.getByText('No other member can take over.')).toBeTruthy();
  });
});

describe('the selected topic', () => {
  const shown = () => screen.getByRole('button', { name: /^Topic shown/ }).textContent;

  test('stays selected when another topic with handlers appears before it', async () => {
    const { pass, host } = await renderLab('topology');
    expect(shown()).toContain('cpu-alerts');
    const { cluster } = host;
    cluster.set({ part: 'topics', value: [aTopic({ topic: 'cpu' }), ...cluster.state.topics] });
    await pass(200);
    expect(shown()).toContain('cpu-alerts');
  });

  test('without handlers, has no delivery line, and the map says why', async () => {
    const { pass, user, host } = await renderLab('topology', { inspectorTab: 'details' });
    host.cluster.set({ part: 'topics', value: [aTopic({ handlers: 0 })] });
    await pass(1_000);
    const map = screen.getByRole('application', { name: 'Cluster map' });
    expect(map.textContent).toContain('no handlers');
    expect(map.querySelector('[data-delivers-from]')).toBeNull();
    await user.click(ring(/^kapacitor-2, alive/));
    expect(screen.getByRole('complementary', { name: 'Inspector' }).textContent).toContain('cpu-alertsno handlers');
  });
});

test('a very low map is drawn smaller, and keeps the links of its triangle', async () => {
  const { pass } = await renderLab('topology', { screen: 'alerts' });
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(124);
  act(() => goTo('topology'));
  await pass(50);
  expect(ring('kapacitor-1, alive')).toBeTruthy();
  expect(screen.getAllByRole('button', { name: /^Link / })).toHaveLength(3);
});

test('the status bar does not count members that are known to be down, nor points that nobody reads', async () => {
  const { pass, host } = await renderLab('topology');
  const status = () => screen.getByRole('contentinfo', { name: 'Status' }).textContent;
  host.cluster.setProcess('kapacitor-1', 'crashed', true);
  host.cluster.setProcess('kapacitor-2', 'crashed', true);
  await pass(50);
  expect(status()).toContain('1 of 3 alive');
  host.cluster.setProcess('kapacitor-3', 'crashed', true);
  await pass(50);
  expect(status()).toContain('data rate unknown');
});

test("shows the host's original text when it refuses a request", async () => {
  const { pass, user } = await renderLab('refused');
  await user.keyboard('{Control>}k{/Control}crash 2{Enter}');
  await pass(200);
  const note = screen.getByRole('alert');
  expect(note.textContent).toBe(
    "Could not crash kapacitor-2. See the member's log for the cause.kill ESRCH: no such process 49950",
  );
});

test('when the host is lost, the last state stays and shows its age', async () => {
  const { feed, pass } = await renderLab('topology');
  feed.setConnected(false);
  await pass(3_000);
  expect(screen.getByRole('status', { name: 'What is happening' }).textContent).toMatch(
    /^Connection to the lab lost\. Showing data from \d s ago\./,
  );
  expect(ring('kapacitor-2, was alive')).toBeTruthy();
});

test('a member that is slow to start is named, and can be stopped', async () => {
  const { host, user, pass } = await renderLab('topology');
  const [member] = host.cluster.state.members;
  host.cluster.set({
    part: 'member',
    value: { ...member, process: 'starting', processSince: host.cluster.now - 19_500 },
  });
  await pass(50);
  expect(screen.queryByText(/slow to start/)).toBeNull();
  await pass(1_500);
  await user.click(within(screen.getByText(/^kapacitor-1 is slow to start/)).getByRole('button'));
  expect(host.asked).toContainEqual({ name: 'member.stop', input: { name: 'kapacitor-1' } });
});
