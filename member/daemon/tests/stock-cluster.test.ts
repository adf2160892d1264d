/** Sets up three servers as Kapacitor Enterprise's manual does, from the file of `kapacitord config`. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { canMakeHosts, makeHosts, type Host } from '../testing/hosts.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const patienceMs = 90_000;

async function startReceiver(address: string) {
  const pages: string[] = [];
  const server = createServer((request, response) => {
    void json(request).then(({ id, level }) => {
      pages.push(`${id} ${level}`);
      response.end();
    });
  });
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => void server.close());
  return { pages, url: `http://${address}:${server.address().port}` };
}

/** InfluxDB runs outside the hosts, where their names are unknown. */
const start = (host: Host) => host.start({ KAPACITOR_INFLUXDB_0_KAPACITOR_HOSTNAME: host.address });

/** Changes only the host's name and InfluxDB's address. */
async function startStock(host: Host, influxUrl: string): Promise<void> {
  const stock = await host.run('kapacitord config');
  const named = stock.replace('hostname = "localhost"', `hostname = "${host.name}"`);
  writeFileSync(host.config, named.replace('http://localhost:8086', influxUrl));
  await start(host);
}

async function defineRule(host: Host, receiverUrl: string): Promise<void> {
  const file = `${host.config}.tick`;
  const alert = `alert().id('{{ index .Tags "host" }}').crit(lambda: "used" > 90).stateChangesOnly()`;
  writeFileSync(file, `stream|from().groupBy('host')|${alert}.post('${receiverUrl}')`);
  await host.run(`kapacitor define mem -tick ${file} -dbrp telegraf.autogen`);
  await host.run('kapacitor enable mem');
}

async function haveReceived(hosts: readonly Host[], measurement: string): Promise<boolean> {
  const statistics = await Promise.all(hosts.map(({ api }) => api.text('/debug/vars')));
  return statistics.every((text) => text.includes(`"${measurement}"`));
}

test.runIf(canMakeHosts && hasInfluxd)(
  "three stock members page once for a script's handler, also with any one of them stopped",
  { timeout: 6 * patienceMs },
  async () => {
    const network = makeHosts(members.program, ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']);
    onTestFinished(() => network.dispose());
    const { hosts, gateway } = network;
    const influxd = await startInfluxd(undefined, undefined, gateway);
    onTestFinished(() => influxd.dispose());
    await influxd.query('CREATE DATABASE telegraf');
    const { pages, url } = await startReceiver(gateway);

    await Promise.all(hosts.map((host) => startStock(host, influxd.url)));
    await hosts[0].run('kapacitorctl member add kapacitor-2:9091');
    await hosts[0].run('kapacitorctl member add kapacitor-3:9091');
    await Promise.all(hosts.map((host) => defineRule(host, url)));

    const ready = async (host: Host): Promise<void> => {
      const readiness = async () => (await fetch(new URL('/ready', host.api.url))).json();
      await until(readiness, ({ status }) => status === 'pass', patienceMs);
    };
    // InfluxDB can swap writes that are under way together. So each point has its own measurement, and is waited for.
    const incident = async (id: string, running: readonly Host[]): Promise<void> => {
      for (const [level, used] of Object.entries({ CRITICAL: 99, OK: 10 })) {
        await influxd.write('telegraf', `${id}-${level},host=${id} used=${used}`);
        await until(() => haveReceived(running, `${id}-${level}`), Boolean, patienceMs);
        await until(() => pages.includes(`${id} ${level}`), Boolean, patienceMs);
      }
    };
    const probe = async (): Promise<boolean> => {
      await influxd.write('telegraf', 'probe,host=probe used=0');
      return haveReceived(hosts, 'probe');
    };

    await until(probe, Boolean, patienceMs);
    await Promise.all(hosts.map(ready));
    await incident('all-up', hosts);
    for (const host of hosts) {
      await host.end('SIGTERM');
      const others = hosts.filter((other) => other !== host);
      await incident(`without-${host.name}`, others);
      await start(host);
      await ready(host);
    }
    await incident('all-back', hosts);

    const ids = ['all-up', ...hosts.map(({ name }) => `without-${name}`), 'all-back'];
    expect(pages).toEqual(ids.flatMap((id) => [`${id} CRITICAL`, `${id} OK`]));
    const [{ series }] = JSON.parse(await influxd.query('SHOW SUBSCRIPTIONS')).results;
    const destinations = series[0].values.flatMap((row) => row.at(-1));
    expect(destinations.sort()).toEqual(hosts.map(({ address }) => `http://${address}:9092`));
  },
);
