/** This release keeps a real member of 0.9.0 out, and says how to upgrade it (rule D7). */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { hostsTask, openReceiver } from '../testing/hosts-and-racks.ts';
import { bundleRelease, isInHistory } from '../testing/released-member.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const commit = '11005c42';
const advice = 'It runs 0.9.0: upgrade to 0.11.0 first';
const quick = '[alert]\ndelay-per-member = "1s"\n';

describe.skipIf(!isInHistory(commit))('a member of 0.9.0', () => {
  let release;
  beforeAll(async () => void (release = await bundleRelease(commit)));
  afterAll(() => release.dispose());

  async function startOld() {
    const folder = await members.folder(quick);
    const member = await members.startProgram(release.program, folder);
    await folder.api.define(hostsTask);
    return { folder, member, api: folder.api, rpc: member.listening.rpc };
  }

  async function addPager({ api }) {
    const { url, told } = await openReceiver();
    await api.post('/alerts/topics/hosts/handlers', { id: 'rx', kind: 'post', options: { url: `${url}/cluster` } });
    return told['/cluster'];
  }

  test('is not added, and keeps paging', async () => {
    const [old, { api }] = await Promise.all([startOld(), members.startNew()]);
    const told = await addPager(old);

    const { status, text } = await api.ask('POST', '/cluster/members', { rpc: old.rpc });
    expect([status, text]).toEqual([409, expect.stringContaining(advice)]);
    expect(text).toContain(old.member.listening.memberId);

    await old.api.write('m,host=a,rack=r v=1');
    await expect.poll(() => told).toEqual(['a CRITICAL']);
  });

  test('is named by a member that is upgraded beside it, and keeps its cluster, handler and alert', async () => {
    const [old, other] = await Promise.all([startOld(), startOld()]);
    await old.api.post('/cluster/members', { rpc: other.rpc });
    const told = await addPager(old);
    await old.api.write('m,host=a,rack=r v=1');
    await expect.poll(() => told, { timeout: 30_000 }).toEqual(['a CRITICAL']);

    // An owner that has not yet heard of the delivery would repeat it.
    for (const { api } of [old, other]) {
      const isSettled = ({ topics }) => topics.length > 0 && topics.every(({ pending }) => pending === 0);
      await until(() => api.get('/cluster/topics'), isSettled, 30_000);
    }

    await other.member.end('SIGTERM');
    await members.start(other.folder);
    const warningsOf = async () => (await other.api.get('/cluster')).warnings ?? [];
    const warnings = await until(warningsOf, (all) => all.some((text) => text.includes(advice)), 60_000);
    expect(warnings.join()).toContain(`the member at ${old.rpc} is too old`);

    await old.api.write('m,host=b,rack=r v=1');
    await expect.poll(() => told, { timeout: 30_000 }).toEqual(['a CRITICAL', 'b CRITICAL']);
    const { events } = await old.api.get('/alerts/topics/hosts/events');
    expect(events.map(({ id }) => id).sort()).toEqual(['a', 'b']);
    expect((await old.api.get('/cluster')).members).toHaveLength(2);
  });
});
