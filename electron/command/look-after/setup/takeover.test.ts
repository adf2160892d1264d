import { describe, expect, it } from 'vitest';
import { printConfig } from '../../../../member/config/config.ts';
import { configText, parseConfig } from './member-config.ts';
import { readTakeover } from './takeover.ts';

const old = `
hostname = "old-1"
data_dir = "/data"
default-retention-policy = "week"
[HTTP]
  bind-address = ":9999"
[deadman]
  global = true
  threshold = 2.0
[[influxdb]]
  enabled = true
  name = "archive"
  urls = ["https://archive:8086"]
  ssl-ca = "/etc/ssl/archive.pem"
[[influxdb]]
  enabled = true
  default = true
  name = "main"
  urls = ["http://influxdb:8086"]
  subscription-protocol = "udp"
  kapacitor-hostname = "old-1"
  http-port = 9999
  [influxdb.subscriptions]
    "my db" = ["week"]
[slack]
  enabled = true
  url = "https://chat.invalid/hook"
[smtp]
  enabled = true
  from = "kapacitor@example.com"
[telegram]
  token = "unused"
[[httppost]]
  endpoint = "tickets"
  url = "https://tickets.invalid"
  headers = { "X-Key" = "a\\"b" }
  alert-template-file = "/etc/kapacitor/ticket.json"
[[udp]]
  enabled = true
  bind-address = ":9100"
  database = "udp"
[collectd]
  enabled = false
[udf.functions.average]
  prog = "/usr/bin/python3"
  args = ["-u", "/opt/average.py"]
  timeout = "10s"
  [udf.functions.average.env]
    PYTHONPATH = "/opt/agent"
`;

/** What a member makes of the file that a takeover leads to. */
function membersConfig(text) {
  const takeover = readTakeover(text).value;
  const blocks = [...takeover.influxes.map((options) => ({ section: 'influxdb', options })), ...takeover.blocks];
  return parseConfig(configText({ ...takeover, blocks, servers: ['one', 'two'], joinSecret: 'secret' })).value.config;
}

describe("taking over another Kapacitor's configuration", () => {
  const before = parseConfig(old).value.config;

  it.each([
    ['its file', old],
    ['what kapacitord config prints', printConfig(before)],
  ])('keeps every value of the services, the deadman and the UDFs in %s', (_source, text) => {
    const config = membersConfig(text);
    for (const section of ['slack', 'smtp', 'httppost', 'deadman', 'udf', 'default-retention-policy'])
      expect(config[section]).toEqual(before[section]);
  });

  it("gives each member its own subscription, and nothing of the old server's address", () => {
    const [archive, main] = before.influxdb;
    const own = {
      'subscription-mode': 'server',
      'subscription-protocol': '',
      'kapacitor-hostname': '',
      'http-port': 0,
    };
    expect(membersConfig(old)).toMatchObject({
      influxdb: [
        { ...main, ...own },
        { ...archive, ...own },
      ],
      hostname: 'localhost',
      http: { 'bind-address': ':9092' },
      telegram: { token: '' },
      udp: [],
    });
  });

  it('lists what it leaves out, and what the servers need', () => {
    expect(readTakeover(old).value).toMatchObject({
      omitted: ['http', 'udp'],
      neededFiles: ['/etc/ssl/archive.pem', '/etc/kapacitor/ticket.json', '/usr/bin/python3', '/opt/average.py'],
      localOptions: ['[smtp] host'],
    });
  });

  it('takes a file without data_dir', () => {
    expect(readTakeover('[slack]\nenabled = true\nurl = "https://chat.invalid"').value.blocks).toHaveLength(1);
  });

  it('warns only of what the members get, or may have needed', () => {
    const off =
      '[smtp]\nenabled = false\nodd = 1\n[[later]]\nenabled = false\n[[influxdb]]\nenabled = false\nodd = 1\n';
    const leftOut = '[http]\nodd = 1\n[logging]\nlevel = "LOUD"\n';
    const on = '[slack]\nenabled = true\nurl = "https://chat.invalid"\nodd = 1\n[newpager]\nenabled = true\n';
    expect(readTakeover(off + leftOut + on).value.warnings).toEqual([
      expect.stringContaining('"newpager"'),
      expect.stringContaining('"odd" in [[slack]]'),
    ]);
  });

  it('refuses an empty file, as a failed copy leaves', () => {
    expect(readTakeover('# nothing\n').error).toContain('it has no settings');
  });

  it('takes no service from the defaults', () => {
    expect(readTakeover(printConfig(parseConfig('').value.config)).value.blocks).toEqual([]);
  });
});
