import net from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { brokersAt, Kafka, logLevel } from './kafka-library.ts';

test.each([
  ['broker:9093', 'broker', 9093],
  ['broker', 'broker', 9092],
  ['[fd00::1]:9093', 'fd00::1', 9093],
  ['[::1]', '::1', 9092],
])('connects to the broker %s', async (address, host, port) => {
  const connect = vi.spyOn(net, 'connect').mockImplementation(() => {
    throw new Error('not connected');
  });
  onTestFinished(() => connect.mockRestore());
  const kafka = new Kafka({ ...brokersAt([address]), logLevel: logLevel.NOTHING, retry: { retries: 0 } });
  await expect(kafka.admin().connect()).rejects.toThrow('not connected');
  expect(connect.mock.calls[0][0]).toEqual({ host, port });
});
