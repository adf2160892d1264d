import { expect, test } from 'vitest';
import { loadConfig } from '../config/config.ts';
import { idleOptions } from './idle-options.ts';

function warningsOf(file: string): readonly string[] {
  const loaded = loadConfig({
    file: `data_dir = "/tmp"\n${file}`,
    dataDirWithoutFile: '/tmp',
    environment: {},
    flags: {},
  });
  if (!loaded.ok) throw new Error(loaded.error);
  return idleOptions(loaded.value.config);
}

test.each([
  ['[opentsdb]', 'write points in line protocol over HTTP or UDP'],
  ['[collectd]', 'write points in line protocol over HTTP or UDP'],
  ['[fluxtask]', 'queryFlux()'],
  ['[[scraper]]', 'let Telegraf scrape the targets'],
  ['[[static-discovery]]', 'let Telegraf scrape the targets'],
])('says that an enabled %s has no effect, and what to use instead', (section, instead) => {
  const [warning, ...others] = warningsOf(
    `${section}\nenabled = true\nid = "x"\nname = "x"\nurl = "http://x"\ntype = "prometheus"\ndb = "d"\nrp = "r"`,
  );
  expect(warning).toContain(`${section} is enabled but has no effect: `);
  expect(warning).toContain(instead);
  expect(others).toEqual([]);
});

test('does not mention options that are off or that work', () => {
  expect(
    warningsOf(
      '[[graphite]]\nenabled = true\n[collectd]\nenabled = false\n[load]\nenabled = true\ndir = "/load"\n[reporting]\nenabled = true',
    ),
  ).toEqual([]);
});

test('names the ciphers and the version of TLS that are never used', () => {
  const ciphers = '["TLS_RSA_WITH_RC4_128_SHA", "TLS_RSA_WITH_AES_256_CBC_SHA", "typo", "HIGH", "!aNULL"]';
  expect(warningsOf(`[tls]\nmin-version = "ssl3.0"\nciphers = ${ciphers}`)).toEqual([
    expect.stringContaining('min-version has no effect below 1.2'),
    expect.stringContaining('"TLS_RSA_WITH_RC4_128_SHA" has no effect'),
    expect.stringContaining('"typo" has no effect'),
  ]);
});

test('says so if the file keeps a recovery from closing an alert in OpsGenie', () => {
  const enabled = '[opsgenie2]\nenabled = true\napi-key = "k"';
  expect(warningsOf(enabled)).toEqual([]);
  expect(warningsOf(`${enabled}\nrecovery_action = "notes"`)).toEqual([
    expect.stringContaining('leaves a recovered alert open'),
  ]);
});

test('names a client certificate without its key, and a key without its certificate', () => {
  const slack = '[[slack]]\nenabled = true\nurl = "https://s"\nssl-cert = "/c.pem"';
  const influx = '[[influxdb]]\nenabled = true\nssl-key = "/k.pem"';
  expect(warningsOf(`${slack}\n${influx}`)).toEqual([
    '[[influxdb]] ssl-key has no effect without ssl-cert',
    '[[slack]] ssl-cert has no effect without ssl-key',
  ]);
  expect(warningsOf(`${slack}\nssl-key = "/k.pem"`)).toEqual([]);
});
