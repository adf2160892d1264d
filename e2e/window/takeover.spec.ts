/**
 * The test crashes the first owner and raises an alert, and the second owner takes over. The UI must show the takeover
 * immediately, while the first owner is still down. The delay is measured with real members. `TAKEOVERS=20` runs more
 * rounds.
 */
import { clusterTopics, observed } from '../fixtures/member-api.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

const rounds = Number(process.env['TAKEOVERS'] ?? 2);
const limitMs = 500;
const topic = 'cpu-alerts';

test(`${rounds} takeovers in a row: each is announced within ${limitMs} ms, and the line starts at the member that delivers`, async ({
  lab,
}) => {
  test.setTimeout(60_000 + rounds * 60_000);
  const delays: number[] = [];
  const measured = { type: 'ms from takeover to announcement', description: '' };
  test.info().annotations.push(measured);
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
    delays.push((await lab.saidAt(new RegExp(`^${second.name} has taken over\\.`), at, 30_000)) - at);
    measured.description = delays.join(', ');

    await expect(lab.topology.member(second.name)).toHaveAccessibleName(/, alive, has taken over web-03$/);
    await expect(lab.topology.map.locator(`[data-delivers-from="${second.name}"]`)).toHaveCount(1);
    await expect(lab.topology.map.locator('[data-delivers-from]')).toHaveCount(1);
    await labCommand(lab.home, 'fault', 'heal');
    await expect(lab.memberLink(first.name)).toHaveAccessibleName(`${first.name}, alive`, { timeout: 40_000 });
  }
  expect(Math.max(...delays), `delays in ms: ${delays.join(', ')}`).toBeLessThan(limitMs);
});
