import { describe, expect, test } from 'vitest';
import { loadConfig, printConfig, type ConfigSources } from './config.ts';
import { nearest } from '../base/text/nearest.ts';

function load(file: string | null, more: Partial<ConfigSources> = {}): ReturnType<typeof loadConfig> {
  return loadConfig({ file, environment: {}, flags: {}, dataDirWithoutFile: '/home/x/.kapacitor', ...more });
}

function loaded(file: string | null, more: Partial<ConfigSources> = {}) {
  const result = load(file, more);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function refusal(file: string, more: Partial<ConfigSources> = {}): string {
  const result = load(file, more);
  return result.ok ? 'accepted' : result.error;
}

describe('the configuration that a member uses', () => {
  test("without a file, all data is stored in the caller's data folder", () => {
    const { config } = loaded(null);
    expect([config.data_dir, config.storage.boltdb, config.replay.dir]).toEqual([
      '/home/x/.kapacitor',
      '/home/x/.kapacitor/kapacitor.db',
      '/home/x/.kapacitor/replay',
    ]);
  });

  test('the file overrides defaults, the environment overrides the file, and flags override the environment', () => {
    const { config } = loaded('data_dir = "/d"\nhostname = "a"\n[logging]\nlevel = "INFO"\n[alert]\nredundancy = 2\n', {
      environment: {
        KAPACITOR_HOSTNAME: 'b',
        KAPACITOR_ALERT_DELAY_PER_MEMBER: '2s',
        KAPACITOR_LOGGING_LEVEL: 'DEBUG',
      },
      flags: { logLevel: 'ERROR' },
    });
    expect([config.hostname, config.alert.redundancy, config.alert['delay-per-member'], config.logging.level]).toEqual([
      'b',
      2,
      2_000_000_000n,
      'ERROR',
    ]);
  });

  test('environment variables change and add the items of a list, but add no section', () => {
    const { config } = loaded('data_dir = "/d"\n[[influxdb]]\nname = "one"\nurls = ["http://a:1", "http://b:1"]\n', {
      environment: {
        KAPACITOR_INFLUXDB_0_URLS_1: 'http://c:1',
        KAPACITOR_INFLUXDB_1_NAME: 'two',
        KAPACITOR_INFLUXDB_0_URLS_2: 'http://d:1',
      },
    });
    expect(config.influxdb.map(({ name, urls }) => [name, urls])).toEqual([
      ['one', ['http://a:1', 'http://c:1', 'http://d:1']],
    ]);
    const environment = { KAPACITOR_SMTP_TO: 'A B <a@x>, b@x', KAPACITOR_SMTP_TO_2: 'c@x' };
    expect(loaded('', { environment }).config.smtp.to).toEqual(['A B <a@x>', 'b@x', 'c@x']);
  });

  test('an environment variable adds to a table, and gets a warning if it has no effect', () => {
    const others = {
      KAPACITOR_URL: 'x',
      KAPACITOR_SERVICE_HOST: 'x',
      KAPACITOR_PORT: 'tcp://x:1',
      KAPACITOR_PORT_9092_TCP_ADDR: 'x',
    };
    const { config, warnings } = loaded('data_dir = "/d"', {
      environment: {
        ...others,
        KAPACITOR_HTTPPOST_0_HEADERS_Added: 'yes',
        KAPACITOR_HTTP_BIND_ADRESS: ':1',
        KAPACITOR_INFLUXDB_1_NAME: 'two',
        KAPACITOR_INFLUXDB_0_SUBSCRIPTIONS_db: 'rp, week',
        KAPACITOR_INFLUXDB_0_SUBSCRIPTIONS_SYNC_INTERVAL: '5m',
      },
    });
    expect(config.httppost[0].headers).toEqual({ Added: 'yes' });
    expect(config.influxdb[0].subscriptions).toEqual({ db: ['rp', 'week'] });
    expect(warnings).toEqual([
      'environment variable KAPACITOR_HTTP_BIND_ADRESS has no effect; did you mean KAPACITOR_HTTP_BIND_ADDRESS?',
      expect.stringContaining("KAPACITOR_INFLUXDB_1_NAME has no effect, because variables can't add a section"),
    ]);
  });

  test('declines the keys for Kerberos and OAuth by name', () => {
    const { warnings } = loaded('data_dir = "/d"\n[[kafka]]\nsasl-gssapi-realm = "r"\nsasl-oauth-scopes = []');
    expect(warnings).toEqual([
      expect.stringContaining('Kerberos is not supported: use'),
      expect.stringContaining('OAuth is not supported: use'),
    ]);
  });

  test('prints [auth] enabled only if it switches the meta service off', () => {
    const auth = (line) => /^\[auth\]\n(.*)/m.exec(printConfig(loaded(`data_dir = "/d"\n[auth]\n${line}`).config))[1];
    expect([auth('enabled = false'), auth('')]).toEqual(['  enabled = false', expect.not.stringContaining('enabled')]);
  });

  test('a plain [slack] is the only element of the repeating section', () => {
    expect(loaded('data_dir = "/d"\n[slack]\nchannel = "#ops"\n').config.slack.map(({ channel }) => channel)).toEqual([
      '#ops',
    ]);
  });

  test('printed output can be read back as the same configuration', () => {
    const { config } = loaded(
      'data_dir = "/d \\"q\\""\n[[influxdb]]\nname="x"\n[influxdb.subscriptions]\n"my db" = ["a", "b"]\n[udf.functions.f]\nprog = "/p"\nargs = ["-u"]\ntimeout = "10s"\n[udf.functions.f.env]\nA = "b"\n',
    );
    // An unset protocol is printed as the original's default.
    const influxdb = [{ ...config.influxdb[0], 'subscription-protocol': 'http' }];
    expect(loaded(printConfig(config))).toEqual({
      config: { ...config, influxdb },
      hasHostname: true,
      hasInfluxdb: true,
      warnings: [],
      mistyped: [],
    });
  });
});

describe('a file for 1.5.4 has the same meaning here', () => {
  const elements = (file: string) => loaded(`data_dir = "/d"\n${file}`).config;

  test('a duration may be the number 0, and an empty one keeps the default', () => {
    const { influxdb, smtp } = elements('[[influxdb]]\ntimeout = 0\nstartup-timeout = 0\n[smtp]\nidle-timeout = ""\n');
    expect([influxdb[0]?.timeout, influxdb[0]?.['startup-timeout'], smtp['idle-timeout']]).toEqual([
      0n,
      300_000_000_000n,
      30_000_000_000n,
    ]);
  });

  test('configured excluded subscriptions are added to the built-in ones', () => {
    const excluded = (file: string) => elements(file).influxdb[0]?.['excluded-subscriptions'];
    const own = { _kapacitor: ['autogen'] };
    expect(excluded('[[influxdb]]\n[influxdb.excluded-subscriptions]\n')).toEqual(own);
    expect(excluded('[[influxdb]]\n[influxdb.excluded-subscriptions]\na = ["b"]\n')).toEqual({ ...own, a: ['b'] });
  });

  test('a list element is merged with the built-in one only if it is the only element', () => {
    const enabled = (file: string) => elements(file).influxdb.map((element) => element.enabled);
    const named = (name: string) => `[[influxdb]]\nname = "${name}"\nurls = ["http://a"]\n`;
    expect([enabled(named('a')), enabled(named('a') + named('b'))]).toEqual([[true], [false, false]]);
    expect(elements('[[slack]]\n').slack.map((element) => [element.default, element.username])).toEqual([[false, '']]);
    expect(elements('').slack.map((element) => [element.default, element.username])).toEqual([[true, 'kapacitor']]);
  });

  test('an empty option keeps its default in a list element', () => {
    expect(elements('[[influxdb]]\nsubscription-protocol = ""\nudp-buffer = 0\n').influxdb).toMatchObject([
      { 'subscription-protocol': '', 'udp-buffer': 1000 },
    ]);
  });

  test('section and key names ignore case', () => {
    expect(
      loaded('data_dir = "/d"\n[SMTP]\nPort = 26\n[udf.functions.f]\nProg = "/p"\nTimeout = "1s"\n'),
    ).toMatchObject({
      config: { smtp: { port: 26 } },
      warnings: [],
    });
  });

  test('an empty file counts as missing, a bcrypt-cost of 0 means the default, and any log level is accepted', () => {
    expect(loaded('# nothing\n').config.data_dir).toBe('/home/x/.kapacitor');
    expect(elements('[auth]\nbcrypt-cost = 0\n').auth['bcrypt-cost']).toBe(0);
    expect(loaded('data_dir = "/d"\n[logging]\nlevel = "WARN"\n').warnings).toEqual([
      '[logging] level = "WARN" is not one of "DEBUG", "INFO", "ERROR": everything is logged',
    ]);
  });

  test('environment variables do not carry over to the next configuration that is loaded', () => {
    const file = 'data_dir = "/d"';
    const before = printConfig(loaded(file).config);
    loaded(file, { environment: { KAPACITOR_INFLUXDB_0_USERNAME: 'alice' } });
    expect(printConfig(loaded(file).config)).toBe(before);
  });

  test('environment variables can set keys inside tables', () => {
    const { config } = loaded('data_dir = "/d"\n[[httppost]]\n[httppost.headers]\nx = "file"\n', {
      environment: { KAPACITOR_HTTPPOST_0_HEADERS_x: 'env', KAPACITOR_HTTPPOST_0_BASIC_AUTH_USERNAME: 'u' },
    });
    expect(config.httppost).toMatchObject([{ headers: { x: 'env' }, 'basic-auth': { username: 'u' } }]);
  });
});

describe('D3: an unknown key gives a warning with the nearest known key', () => {
  test('at the top level and in a section', () => {
    expect(loaded('data_dir = "/d"\nhostnam = "a"\n[alert]\nredundansy = 2\n').warnings).toEqual([
      'unknown key "hostnam" is ignored; did you mean "hostname"?',
      'unknown key "redundansy" in [alert] is ignored; did you mean "redundancy"?',
    ]);
  });

  test("in a function's table", () => {
    const { warnings } = loaded('data_dir = "/d"\n[udf.functions.f]\nprogg = "/p"\nprog = "/p"\ntimeout = "1s"\n');
    expect(warnings).toEqual(['unknown key "progg" in [udf.functions.f] is ignored; did you mean "prog"?']);
  });

  test('a word that resembles no key gets no suggestion', () => {
    expect(nearest('zzzzzz', ['hostname', 'data_dir'])).toBeNull();
  });
});

describe('a bad value stops the start with one line that names the key, the value and what is allowed', () => {
  test.each([
    ['[cluster]\nroles = ["master"]', '[cluster] roles = ["master"]: must be ["worker"], the only role there is'],
    ['[cluster]\ngossip-members = -1', '[cluster] gossip-members = -1: must be 0 or more'],
    ['[alert]\nredundancy = "two"', '[alert] redundancy = "two": must be a whole number'],
    [
      '[alert]\ndelay-per-member = "10"',
      '[alert] delay-per-member = "10": must be a duration such as "10s" or "1m30s"',
    ],
    [
      '[http]\nbind-address = "9092"',
      '[http] bind-address = "9092": must be host:port or :port with a port from 0 to 65535',
    ],
    [
      '[enterprise]\nlicense-key = "a"\nlicense-path = "b"',
      '[enterprise] license-key and license-path are both set: only one of the two is allowed',
    ],
    [
      '[[influxdb]]\nsubscription-mode = "member"',
      '[[influxdb]] number 1 subscription-mode = "member": must be one of "auto", "cluster", "server"',
    ],
    [
      '[[kubernetes]]\nenabled = true\nid = "k"',
      '[[kubernetes]] "k" api-servers = []: must be a list of at least one URL',
    ],
    [
      '[kubernetes]\nenabled = true\nin-cluster = true\ntoken = "t"',
      '[[kubernetes]] "" token: must be empty when in-cluster = true',
    ],
    ['[[swarm]]\nenabled = true\nid = "s"', '[[swarm]] "s" servers: must be set when enabled'],
    ['[[ec2]]\nid = "e"', '[[ec2]] number 1 region = "": must be set'],
    ['[telegram]\nenabled = true', '[telegram] token: must be set when enabled'],
    ['[[slack]]\nenabled = true\nworkspace = "w"', '[[slack]] "w" url: must be set when enabled'],
    ['[[dns]]\nid = "d"\ntype = "A"', '[[dns]] "d" port: must be set for records of type A'],
    [
      '[[mqtt]]\nname = "a"\n[[mqtt]]\nname = "b"',
      '[[mqtt]] default: must be true for one element when there are several',
    ],
    ['[alerta]\nurl = "http://a b"', '[alerta] url = "http://a b": must be a URL such as "http://host:8086"'],
    ['[influxdb]\nname = "a"', '[influxdb]: must be written as [[influxdb]]'],
    ['[[influxdb]]\ntimeout = 10', '[[influxdb]] number 1 timeout = 10: must be a duration such as "10s" or "1m30s"'],
    ['[deadman]\nglobal = true\ninterval = "0s"', '[deadman] interval = "0s": must be longer than 0s when global'],
    [
      '[udf.functions.f]\nprog = "/p"',
      '[udf.functions.f] timeout = "0s": timeout is too small, it must be longer than 1ms',
    ],
    ['[udf.functions.f]\ntimeout = "1s"', '[udf.functions.f] must set either prog or socket'],
    [
      '[udf.functions.f]\ntimeout = "1s"\nsocket = "/s"\nprog = "/p"',
      '[udf.functions.f] both socket and process config provided: must be socket alone, or prog with args and env',
    ],
    [
      '[udf.functions.f]\ntimeout = "1s"\nprog = "/p"\nargs = [1]',
      '[udf.functions.f] args = [1]: must be a list of strings',
    ],
    ['[cluster\n', 'line 2, column 9: not valid TOML: Unexpected character, expected whitespace, . or ]'],
  ])('%s', (section, message) => {
    expect(refusal(`data_dir = "/d"\n${section}`)).toBe(message);
  });

  test('the message never contains a secret', () => {
    expect(refusal('data_dir = "/d"\n[http]\nshared-secret = 5')).toBe(
      '[http] shared-secret = (a secret): must be a string in quotes',
    );
  });

  test('refuses both licence variables in the environment, like both keys in the file', () => {
    expect(
      refusal('data_dir = "/d"', { environment: { KAPACITOR_LICENSE_KEY: 'a', KAPACITOR_LICENSE_PATH: 'b' } }),
    ).toMatch(/only one of the two/);
  });

  test('an error in the environment names its variable', () => {
    expect(refusal('data_dir = "/d"', { environment: { KAPACITOR_STATS_ENABLED: 'maybe' } })).toBe(
      'environment variable KAPACITOR_STATS_ENABLED: "maybe" cannot be used for a bool',
    );
  });
});

test('join-addresses may come from one variable, and need ports and a join secret', () => {
  const variables = (addresses: string, secret: string) => ({
    environment: { KAPACITOR_RPC_JOIN_ADDRESSES: addresses, KAPACITOR_RPC_JOIN_SECRET: secret },
  });
  expect(loaded('', variables('a:9091, [::1]:9091', 's')).config.rpc['join-addresses']).toEqual([
    'a:9091',
    '[::1]:9091',
  ]);
  expect(refusal('', variables('a', 's'))).toContain('a list of addresses with ports');
  expect(refusal('', variables('a:9091', ''))).toContain('join-secret: must be set with join-addresses');
});
