import { expect, test } from 'vitest';
import { loadConfig } from './load.ts';
import { printConfig } from './print.ts';

function load(text: string, environment = {}) {
  return loadConfig({ file: `data_dir = "/d"\n${text}`, dataDirWithoutFile: '', environment, flags: {} }).value;
}

test.for([
  ['[http]\nauth_enabled = true', '"auth_enabled" in [http]; did you mean "auth-enabled"?'],
  ['[http]\nauthEnable = true', '"authEnable" in [http]; did you mean "auth-enabled"?'],
  ['[http]\nauth = true', '"auth" in [http]; did you mean "auth-enabled"?'],
  ['[http]\nenable-auth = true', '"enable-auth" in [http]; did you mean "auth-enabled"?'],
  ['[http]\ntls-enabled = true', '"tls-enabled" in [http]; did you mean "https-enabled"?'],
  ['[http]\nhttps-cert = "a.pem"', '"https-cert" in [http]; did you mean "https-certificate"?'],
  ['[http]\nallow_without_login = true', '"allow_without_login" in [http]; did you mean "allow-without-login"?'],
  ['[rpc]\njoin_secret = "s"', '"join_secret" in [rpc]; did you mean "join-secret"?'],
  ['[tls]\nmin_version = "1.3"', '"min_version" in [tls]; did you mean "min-version"?'],
  ['[smtp]\npasword = "s"', '"pasword" in [smtp]; did you mean "password"?'],
  ['[[kafka]]\nid = "k"\nuse_ssl = true', '"use_ssl" in [[kafka]]; did you mean "use-ssl"?'],
  ['auth-enabled = true', '"auth-enabled"; did you mean "auth-enabled" in [http]?'],
  ['[auth]\nauth-enabled = true', '"auth-enabled" in [auth]; did you mean "auth-enabled" in [http]?'],
  ['[htpp]\nauth-enabled = true', '"auth-enabled" in [htpp]; did you mean "auth-enabled" in [http]?'],
])('D3: %j is a mistyped key for logins, TLS or secrets', ([text, mistake]) => {
  expect(load(text).mistyped).toEqual([`unknown key ${mistake}`]);
});

test.for([
  '[http]\nlog_enabled = true',
  '[http]\ngzip-enabled = true',
  '[HTTP]\nAuth-Enabled = true',
  '[alert]\nredundansy = 2',
  '[smtp]\nhots = "mail"',
  '[[kafka]]\nid = "k"\nsasl-gssapi-service-name = "kafka"',
  '[some-later-service]\nenabled = true\npassword = "s"\nssl-ca = "a.pem"',
])('%j is none', (text) => {
  expect(load(text).mistyped).toEqual([]);
});

test('a printed configuration has none', () => {
  expect(load(printConfig(load('').config).replace(/^data_dir.*/m, '')).mistyped).toEqual([]);
});

test('a variable counts like a key, unless only its element is missing', () => {
  const environment = {
    KAPACITOR_HTTP_AUTH_ENABLE: 'true',
    KAPACITOR_INFLUXDB_PASSWORD: 's',
    KAPACITOR_INFLUXDB_1_PASSWORD: 's',
    KAPACITOR_HTTP_LOG_ENABLE: 'true',
    KAPACITOR_USERNAME: 'for Chronograf',
    KAPACITOR_AUTH: 'for a script',
  };
  expect(load('', environment).mistyped).toEqual([
    'unknown environment variable KAPACITOR_HTTP_AUTH_ENABLE; did you mean KAPACITOR_HTTP_AUTH_ENABLED?',
    'unknown environment variable KAPACITOR_INFLUXDB_PASSWORD; did you mean KAPACITOR_INFLUXDB_0_PASSWORD?',
  ]);
});
