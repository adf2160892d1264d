/** Tests members on separate hosts, where a port may be blocked and a name may resolve to the wrong address. */
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { canMakeHosts, makeHosts, type Host } from '../testing/hosts.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
/** Members sync with each other every 30 s. This timeout is three times that, to allow for busy machines. */
const patienceMs = 90_000;
const timeout = 4 * patienceMs;

async function pair(): Promise<readonly [Host, Host]> {
  const network = makeHosts(members.program, ['k1', 'k2']);
  onTestFinished(() => network.dispose());
  const [one, two] = network.hosts;
  if (one === undefined || two === undefined) throw new Error('two hosts');
  await Promise.all([one.start(), two.start()]);
  await one.api.post('/cluster/members', { rpc: 'k2:9091' });
  return [one, two];
}

const warningsOf = async ({ api }: Host): Promise<string> => JSON.stringify((await api.get('/cluster'))['warnings']);

test.runIf(canMakeHosts)(
  'a member whose RPC port is blocked for others causes a warning and a line in their logs',
  { timeout },
  async () => {
    const [one, two] = await pair();
    await two.end('SIGTERM');
    const behindFirewall = { KAPACITOR_RPC_BIND_ADDRESS: '127.0.0.1:9091', KAPACITOR_RPC_ADVERTISE_ADDRESS: 'k2:9091' };
    await two.start(behindFirewall);
    const warning = "the RPC service at k2:9091 can't be reached from here";
    expect(
      await until(
        () => warningsOf(one),
        (text) => text !== '[]',
        patienceMs,
      ),
    ).toContain(warning);
    expect(one.log()).toContain(warning);
    await two.end('SIGTERM');
    await two.start();
    await until(() => one.log().includes('msg="warning cleared"'), Boolean, patienceMs);
    expect(await warningsOf(one)).toBe('[]');
  },
);

test.runIf(canMakeHosts)(
  'a name that resolves to the wrong member on one host does no harm, because members know their IP addresses',
  { timeout },
  async () => {
    const [one, two] = await pair();
    await one.end('SIGTERM');
    one.resolve({ k1: one.address, k2: one.address });
    await one.start();
    // A comparison needs an answer from the other member's RPC service.
    await until(
      () => one.api.get('/cluster'),
      ({ members: listed, comparison }) =>
        listed.filter(({ status }) => status === 'alive').length === 2 &&
        comparison.result === 'same' &&
        comparison.unknown.length === 0,
      patienceMs,
    );
    expect([await warningsOf(one), await warningsOf(two)]).toEqual(['[]', '[]']);
  },
);

test.runIf(canMakeHosts)("a host whose own name resolves to loopback says that others can't reach it", async () => {
  const network = makeHosts(members.program, ['k1']);
  onTestFinished(() => network.dispose());
  const [one] = network.hosts;
  if (one === undefined) throw new Error('one host');
  one.resolve({ k1: '127.0.1.1' });
  await one.start({ KAPACITOR_RPC_JOIN_SECRET: 'f00' });
  expect(one.log()).toContain("k1 resolves to 127.0.1.1 on this host, so the other members can't reach this one");
});
