import { expect, test } from 'vitest';
import { parseCommand } from '../../testing/parse-command.ts';

const plan = ['plan', '.', '--to', 'http://localhost:9092'];
const backtest = ['backtest', '.', '--env', 'prod'];

test.each([
  ['influxdb:8086', 'http://influxdb:8086'],
  ['10.0.0.1:8086/db\n', 'http://10.0.0.1:8086/db'],
  ['[::1]:8086', 'http://[::1]:8086'],
  ['influx.example.com', 'https://influx.example.com'],
  ['influx.example.com:443', 'https://influx.example.com:443'],
  ['https://influxdb:8086', 'https://influxdb:8086'],
])('reads the INFLUX_URL %j', (INFLUX_URL, influx) => {
  for (const line of [plan, backtest]) expect(parseCommand(line, { INFLUX_URL }).value).toMatchObject({ influx });
});

test('an unusable INFLUX_URL stops only a backtest', () => {
  expect([plan, backtest].map((line) => parseCommand(line, { INFLUX_URL: 'udp://db:8089' }).ok)).toEqual([true, false]);
});

test.each([[plan], [backtest], [['export', 'rules']]])('%j follows KAPACITOR_UNSAFE_SSL', (line) => {
  const skips = (word: string) => parseCommand(line, { KAPACITOR_UNSAFE_SSL: word }).value.skipVerify;
  expect([skips('true'), skips('false')]).toEqual([true, false]);
});
