import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import { keptAlerts } from '../../../../electron/contract/apply-change.ts';
import { healthyLink } from '../../../../member/api/link-settings.ts';
import { present } from '../../../../member/base/errors/assert.ts';
import { renderLab } from '../../../testing/render-lab.tsx';

// The app lazy-loads this map. Importing it here makes it open immediately.
import '../servers/server-map.tsx';

const map = () => screen.getByRole('application', { name: 'Cluster map' });
const story = () => screen.getByRole('status', { name: 'What is happening' }).textContent;
const onDetails = { inspectorTab: 'details' } as const;
const inspector = () => screen.getByRole('complementary', { name: 'Inspector' });
const members = () =>
  within(screen.getByRole('navigation', { name: 'Main' }))
    .getAllByRole('link', { name: /^kapacitor-/ })
    .map((link) => link.getAttribute('href')?.replace('#member=', '') ?? '');

describe('when all members have crashed', () => {
  test('does not claim that members agree: sentence, sidebar, status bar and inspector say that none runs', async () => {
    await renderLab('down', onDetails);
    expect(story()).toBe('No member is running. No alerts are raised or delivered until a member starts.');
    expect(screen.getByRole('link', { name: 'kapacitor-1, not running, crashed' })).toBeTruthy();
    expect(within(map()).getByRole('button', { name: 'kapacitor-1, not running' })).toBeTruthy();
    expect(screen.getByText('0 of 3 running')).toBeTruthy();
    expect(within(inspector()).getByText('none running')).toBeTruthy();
    expect(inspector().textContent).toContain('web-05 was raised but not delivered.');
  });

  test('one button starts them all', async () => {
    const { user, pass } = await renderLab('down');
    await user.click(screen.getByRole('button', { name: 'Start all three' }));
    await pass(3_000);
    expect(within(map()).getByRole('button', { name: 'kapacitor-1, alive' })).toBeTruthy();
    expect(screen.queryByRole('button', { name: 'Start all three' })).toBeNull();
  });
});

describe('when kapacitor-2 is cut off from the other two', () => {
  test('all three stay alive, on two sides', async () => {
    await renderLab('split-3');
    expect(
      within(map())
        .getAllByRole('group', { name: /^Side of / })
        .map((side) => side.getAttribute('aria-label')),
    ).toEqual(['Side of kapacitor-1 and kapacitor-3', 'Side of kapacitor-2']);
    expect(within(map()).getAllByRole('button', { name: /^kapacitor-\d, alive$/ })).toHaveLength(3);
    expect(members()).toEqual(['kapacitor-1', 'kapacitor-3', 'kapacitor-2']);
    expect(screen.getByRole('link', { name: 'kapacitor-2, alive, alone' })).toBeTruthy();
    expect(screen.getByText('partition, 2 and 1 of 3')).toBeTruthy();
  });

  test('the inspector explains why the alert came twice, and heals the cut', async () => {
    const { user, pass, host } = await renderLab('split-3', onDetails);
    expect(inspector().textContent).toContain(
      'kapacitor-3 does not hear that 2 sent it, so it takes over and delivers the alert as well.',
    );
    // Also cut a link between two members on the larger side of the split. Healing must restore that link too.
    const inside = { links: [{ from: 'kapacitor-1', to: 'kapacitor-3' }], fault: { ...healthyLink, cut: true } };
    await host.bridge.request('link.fault', inside);
    await pass(300);
    await user.click(screen.getByRole('tab', { name: 'Faults' }));
    await user.click(screen.getByRole('switch', { name: 'Network partition' }));
    await pass(300);
    expect(host.cluster.state.links).toEqual([]);
  });

  test('the sample shows both cuts, fresh views and a second delivery without a wait', async () => {
    const { host } = await renderLab('split-3', onDetails);
    expect(host.cluster.state.faults).toHaveLength(2);
    expect(map().textContent).not.toContain('as of');
    expect(inspector().textContent).toContain('0.05 skapacitor-3');
  });

  test('Tab reaches each side', async () => {
    await renderLab('split-3');
    const stops = within(map())
      .getAllByRole('button', { name: /^kapacitor-/ })
      .filter((ring) => ring.tabIndex === 0);
    expect(stops.map((ring) => ring.getAttribute('aria-label'))).toEqual(['kapacitor-1, alive', 'kapacitor-2, alive']);
  });
});

describe('when the first owner is silent', () => {
  test('the second owner shows which event it holds and for how much longer', async () => {
    await renderLab('takeover-waiting', { ...onDetails, selection: { kind: 'member', name: 'kapacitor-2' } });
    expect(within(map()).getByRole('button', { name: /^kapacitor-2, alive, holds web-03 for 0\.\d s$/ })).toBeTruthy();
    expect(map().textContent).toMatch(/delivers web-03 in 0\.\d s/);
    expect(inspector().textContent).toContain('Topic cpu-alerts1stkapacitor-1silent2ndkapacitor-2waits 2 s');
    expect(
      within(inspector()).getByRole('progressbar', { name: 'Time until the second owner takes over' }),
    ).toBeTruthy();
  });

  test('announces the takeover while the first owner is still gone, and draws the line from the member that delivers', async () => {
    const { pass } = await renderLab('takeover-waiting');
    await pass(900);
    expect(story()).toMatch(
      /^Alerts are getting through: kapacitor-2 took over and delivered \S+ \S+web-03 once, 2\.0\d s after the event\./,
    );
    expect(within(map()).getByRole('button', { name: 'kapacitor-2, alive, has taken over web-03' })).toBeTruthy();
    expect(map().querySelector('[data-delivers-from]')?.getAttribute('data-delivers-from')).toBe('kapacitor-2');
    expect(map().textContent).toContain('web-03once, from 2');
  });
});

test('with four or more members, the topic is in the middle and says who delivers it', async () => {
  await renderLab('many-4');
  expect(within(map()).getByRole('button', { name: 'Topic cpu-alerts, delivered by kapacitor-3' })).toBeTruthy();
  expect(within(map()).getByRole('button', { name: 'kapacitor-3, alive, 1st owner of cpu-alerts' })).toBeTruthy();
  expect(within(map()).queryAllByRole('button', { name: /^Link / })).toEqual([]);
});

test('the inbox names the member that made the last delivery, not the current first owner', async () => {
  await renderLab('many-4');
  expect(within(map()).getByRole('button', { name: /^Inbox/ }).textContent).toBe(
    'Inbox16 deliveriesOKweb-03once, from 2',
  );
});

test('the inspector sums up the links of a large cluster', async () => {
  await renderLab('many-7', onDetails);
  const details = present(within(inspector()).getByText('Gossip and cluster ID').closest('details'), 'the details');
  expect(details.textContent).toBe('Gossip and cluster ID');
  details.open = true;
  fireEvent(details, new Event('toggle'));
  expect(inspector().textContent).toMatch(/Links20 of 21 healthy.*\. 1 delay 200 ms\./);
});

test('a low, narrow map marks a faulty link and offers the switches', async () => {
  await renderLab('many-7', {}, { width: 1000, height: 240 });
  expect(map().querySelector('[data-faulty-link="kapacitor-4~kapacitor-6"]')).not.toBeNull();
  expect(screen.getByRole('button', { name: 'Faults' })).toBeTruthy();
});

test('does not claim that an unreachable cluster has stopped, and shows where each probe fails', async () => {
  await renderLab('remote-down');
  expect(document.body.textContent).not.toMatch(/none running|0 of 3 running|Start only/);
  expect(inspector().textContent.match(/port failed/g)).toHaveLength(3);
  expect(screen.getByText('Not connected')).toBeTruthy();
});

test('the map says for how long an unreachable member has not responded, and does not draw it as left', async () => {
  await renderLab('remote-down', { isTopicOnMap: true });
  expect(within(map()).getAllByText(/^no response for 4\smin/)).toHaveLength(3);
  expect(map().querySelector('[data-member] [stroke-dasharray]')).toBeNull();
  expect(within(inspector()).getByRole('button', { name: 'Copy report' })).toBeTruthy();
});

test.each(['down', 'remote-down'])('the legend does not call the dotted lines lossy in the scene %s', async (scene) => {
  const { user } = await renderLab(scene, { isTopicOnMap: true });
  expect(map().textContent).not.toContain('no traffic seen');
  await user.click(screen.getByRole('button', { name: 'Legend' }));
  expect(map().textContent).toContain('no traffic seen');
  expect(map().textContent).not.toContain('loss');
});

test('the inspector of a link calls the measured time a round trip', async () => {
  const { pass } = await renderLab('links', {
    ...onDetails,
    selection: { kind: 'link', a: 'kapacitor-1', b: 'kapacitor-2' },
  });
  await pass(3_000);
  expect(inspector().textContent).toMatch(/200\sms set, 40\d\sms round trip/);
});

test('a connection with a single, silent member offers neither to add nor to start one', async () => {
  const { host, pass } = await renderLab('remote');
  for (const name of ['kapacitor-1', 'kapacitor-2']) host.cluster.set({ part: 'member-gone', name });
  await pass(200);
  expect(screen.queryByText('No other member can take over.')).toBeNull();
  expect(screen.getByText('Connection checks')).toBeTruthy();
  expect(screen.queryAllByText(/^(Add member|Start only)/)).toEqual([]);
});

const timeline = () => within(screen.getByRole('img', { name: /^Timeline/ }));

test('the status bar does not say that nobody is alive while the last two members suspect each other', async () => {
  await renderLab('last-two-suspect');
  expect(screen.getByRole('contentinfo').textContent).toContain('2 of 3 responding, all marked suspect');
});

test('the timeline marks both members as alone if neither side is larger', async () => {
  await renderLab('crashed-and-isolated');
  expect(timeline().getAllByText('alone')).toHaveLength(2);
});

test('the timeline is not live while no member of a remote cluster responds', async () => {
  const { user } = await renderLab('remote-down');
  await user.click(screen.getByText('2 min'));
  expect(timeline().getByText(/^(Live|Now)$/).textContent).toBe('Now');
});

test('the matrix numbers its columns in a large cluster', async () => {
  await renderLab('many-12', onDetails);
  expect(screen.getByRole('columnheader', { name: 'kapacitor-12' }).textContent).toBe('kapacitor-1212');
});

test('during a flood, the counts do not claim to cover 15 minutes', async () => {
  const { feed, host } = await renderLab('topology', onDetails);
  expect(within(inspector()).getByRole('heading', { name: 'Last 15 minutes' })).toBeTruthy();
  const world = feed.live.getState();
  const { state } = host.cluster;
  const newest = present(state.alerts[0], 'the scene has no alert');
  const alerts = Array.from({ length: keptAlerts }, (_, index) => ({ ...newest, key: String(index) }));
  act(() => feed.live.setState({ ...world, host: { ...state, alerts } }));
  expect(within(inspector()).getByRole('heading', { name: /^Last 1\s000 events$/ })).toBeTruthy();
});

test('a member’s switch cuts off its data, and the map says who still gets some', async () => {
  const { user, pass } = await renderLab('topology');
  await user.pointer({
    keys: '[MouseRight]',
    target: within(map()).getByRole('button', { name: 'kapacitor-2, alive' }),
  });
  await user.click(screen.getByRole('switch', { name: 'No data' }));
  await pass(200);
  expect(within(map()).getByRole('button', { name: 'kapacitor-2, alive, no data' })).toBeTruthy();
  expect(screen.getByRole('group', { name: 'Data source' }).textContent).toContain('to 2 of 3');
});

test('a connection opens on all topics and its problems, and a topic or a member leads to the details', async () => {
  const { user, pass } = await renderLab('topics-read-only');
  await pass(500);
  expect(screen.getByRole('list', { name: 'Receivers' }).textContent).toMatch(/Slack +\d\+? task/);
  expect(within(inspector()).getByRole('tab', { selected: true }).textContent).toMatch(/^Problems/);

  await user.click(within(map()).getByRole('button', { name: /^kapacitor-1/ }));
  expect(within(inspector()).getByText('What if it fails?')).toBeTruthy();

  await user.click(screen.getByRole('button', { name: 'Topic shown' }));
  await user.click(screen.getByRole('menuitem', { name: 'cpu-alerts' }));
  expect(map().textContent).toContain('1st');
});
