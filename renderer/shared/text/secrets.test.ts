import { expect, test } from 'vitest';
import { configSecrets, optionSecrets, secretsIn } from './secrets.ts';

test('finds the secrets of a configuration by option, by name and in URLs', () => {
  const file = `[http]
  owner-secret = "one"
  shared-secret = ""
[smtp]
  username = "lab"
  # password = "two"
[[slack]]
  url = "https://hooks.example.com/three"
[[influxdb]]
  urls = ["http://lab:four@db:8086"]
[[httppost]]
  endpoint = "pager"
  headers = { Authorization = "five" }
  [httppost.basic-auth]
    password = "six"`;
  const found = configSecrets(file).map(({ from, to }) => file.slice(from, to));
  expect(found).toEqual(['one', 'two', 'https://hooks.example.com/three', 'four', 'five', 'six']);
});

test('finds the secrets of a definition', () => {
  const text = `.token('one') "api-key": "t\\"wo" .header('Authorization', 'three') .id('{{ .Name }}') // monkey: "no"`;
  expect(secretsIn(text).map(({ from, to }) => text.slice(from, to))).toEqual(['one', 't\\"wo', 'three']);
  expect(optionSecrets('alert.redundancy', '2')).toEqual([]);
});
