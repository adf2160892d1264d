/**
 * The test crashes the first owner and raises an alert, and the second owner takes over. The UI must show the takeover
 * immediately, while the first owner is still down. The delay is measured with real members. `TAKEOVERS=20` runs more
 * rounds.
 */
import { clusterTopics, observed } from '../fixtures/member-api.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { reportTime } from '../fixtures/timing.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

const rounds = Number(process.env['TAKEOVERS'] ?? 2);
const topic = 'cpu-alerts';

test(`${rounds} takeovers in a row: each is announced while the first owner is down, and the line starts at the member that delivers`, async ({
  fresh,
}) => {
  test.setTimeout(60_000 + rounds * 60_000);
  // The headline speaks of the newest alert, which in the shared lab may come from another test's task.
  const app = await fresh();
  await new FirstStart(app.page).startLab();
  const lab = new LabWindow(app.page, app.home);
  await lab.beCalm();
  for (let round = 0; round < rounds; round += 1) {
    const members = await runningMembers(lab.home);
    const { topics } = await clusterTopics(members[0]?.api ?? '');
    const [first, second] = (topics.find((each) => each.topic === topic)?.owners ?? []).map(({ id }) =>
      members.find((member) => member.id === id),
    );
    if (first === undefined || second === undefined) throw new Error(`${topic} has no two owners in the lab`);

    await lab.keepStory();
    await labCommand(lab.home, 'fault', 'crash', first.name);
    // Accept either observation. If the second owner (rank 1) checks with the other owners before it sends the alert,
    // it reports only `handled`, not `owner-took-over`.
    const takeover = observed(
      second.api,
      ({ kind, rank }) => kind === 'owner-took-over' || (kind === 'handled' && rank === 1),
      40_000,
    );
    // An alert is raised only when the level changes. So the rounds alternate between high and normal CPU usage on the
    // sample host web-03.
    await labCommand(lab.home, 'fault', 'incident', 'web-03', round % 2 === 0 ? 'hot' : 'none');
    const { at } = await takeover;
    const saidAt = await lab.saidAt(new RegExp(`^Alerts are getting through: ${second.name} took over `), at, 30_000);
    reportTime('the window announces the takeover', saidAt - at, 500);

    await expect(lab.topology.member(second.name)).toHaveAccessibleName(/, alive, has taken over web-03$/);
    await expect(lab.topology.map.locator(`[data-delivers-from="${second.name}"]`)).toHaveCount(1);
    await expect(lab.topology.map.locator('[data-delivers-from]')).toHaveCount(1);
    await labCommand(lab.home, 'fault', 'heal');
    await expect(lab.memberLink(first.name)).toHaveAccessibleName(`${first.name}, alive`, { timeout: 40_000 });
  }
});
