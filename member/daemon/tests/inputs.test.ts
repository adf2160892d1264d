import { createSocket } from 'node:dgram';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, test } from 'vitest';
import { freePorts } from '../../io/testing/free-ports.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

const settings = [
  'templates = ["servers.* .host.measurement.field region=eu,dc=1", "servers.localhost .x.measurement",',
  '  "join.* .host.measurement.host", "fields.* .measurement.field*", "deep.*.x .a.b.measurement", "measurement*"]',
  'tags = ["dc=0", "env=x"]',
  'separator = "_"',
].join('\n');

const lines = `servers.h1.cpu.load 2 1700000000
servers.localhost.cpu 3 1700000000
servers.localhost.cpu.extra.parts 3.5 1700000000
servers 4 1700000000
join.a.cpu.b 5 1700000000.25
fields.x.cpu.load.avg 6 1700000000
deep.q.y.z 7 1700000000
deep.q.x.m.n 8 1700000000
a.b 1e3 1700000001
a.nan NaN 1700000001
a.inf +Inf 1700000001
a..b 1 1700000001
.lead 1 1700000001
bad line here now
odd,name=x 2 1700000001
`;

/**
 * The points that Kapacitor 1.5.4 produces from the lines above with the same settings, sorted. Each lists its
 * measurement, tags and field. Invalid lines produce no point.
 */
const recorded = [
  '_lead dc=0 env=x value=1',
  'a__b dc=0 env=x value=1',
  'a_b dc=0 env=x value=1000',
  'cpu dc=0 env=x host=a_b value=5',
  'cpu dc=0 env=x x=localhost value=3.5',
  'cpu dc=1 env=x host=h1 region=eu load=2',
  'deep_q_y_z dc=0 env=x value=7',
  'm a=q b=x dc=0 env=x value=8',
  'odd,name=x dc=0 env=x value=2',
  'servers dc=0 env=x value=4',
  'x dc=0 env=x cpu_load_avg=6',
];

interface Series {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly columns: readonly string[];
  readonly values: readonly (readonly (string | number)[])[];
}

const sendBy = {
  tcp: (port: number) =>
    new Promise<void>((resolve, reject) => {
      const socket = connect(port, '127.0.0.1', () => socket.end(`${lines}without.newline 1 1700000001`, resolve));
      socket.once('error', reject);
    }),
  udp: (port: number) =>
    new Promise<void>((resolve, reject) => {
      const socket = createSocket('udp4');
      socket.send(lines, port, '127.0.0.1', (error) => {
        socket.close();
        if (error === null) resolve();
        else reject(error);
      });
    }),
};

test.each(['tcp', 'udp'] as const)('Graphite lines over %s give the same points as in 1.5.4', async (protocol) => {
  const [port = 0] = await freePorts(1);
  const section = `[[graphite]]\nenabled = true\nbind-address = "127.0.0.1:${port}"\nprotocol = "${protocol}"\n${settings}`;
  const folder = await members.folder(section);
  writeFileSync(folder.config, `default-retention-policy = "r"\n${readFileSync(folder.config, 'utf8')}`);
  const member = await members.start(folder);
  const { api } = folder;
  const script = "stream\n    |from()\n        .groupByMeasurement()\n        .groupBy(*)\n    |httpOut('out')\n";
  await api.define({ id: 't', script, dbrps: [{ db: 'graphite', rp: 'r' }] });
  await sendBy[protocol](port);
  await api.shows('/tasks/t/out', /odd,name=x/);
  const { series } = await api.get<{ series: readonly Series[] }>('/tasks/t/out');
  const shown = series.map(({ name, tags, columns, values }) =>
    [name, ...Object.entries(tags).map(([tag, value]) => `${tag}=${value}`), `${columns[1]}=${values[0]?.[1]}`].join(
      ' ',
    ),
  );
  expect(shown.sort()).toEqual(recorded);
  expect(member.log()).toContain(
    'msg="cannot read Graphite lines" service=graphite count=2 first="a.inf +Inf 1700000001:',
  );
});

test('an invalid template stops the start, and the error names it', async () => {
  const folder = await members.folder(
    '[[graphite]]\nenabled = true\nbind-address = "127.0.0.1:0"\ntemplates = ["host.cpu"]',
  );
  await expect(members.start(folder)).rejects.toThrow(
    '[[graphite]] template "host.cpu": must have a "measurement" part',
  );
});

test('a UDP read buffer that the system refuses is logged, and the member starts', async () => {
  const [port = 0] = await freePorts(1);
  const { member } = await members.startNew(
    `[[udp]]\nenabled = true\nbind-address = "127.0.0.1:${port}"\ndatabase = "d"\nread-buffer = 4294967296`,
  );
  await expect.poll(() => member.log()).toContain('the UDP read buffer is too large');
});
