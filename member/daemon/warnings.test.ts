import { join } from 'node:path';
import { expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { readConfig } from './config-file.ts';
import { setUpMistakes } from './warnings.ts';

const shipped = join(import.meta.dirname, '../../resources/server/kapacitor.conf');

function mistakes({ secret, host = '10.0.0.1', name = 'kapacitor-1', isInCluster = false }: Example): string {
  const loaded = readConfig({ flags: new Map([['config', shipped]]), environment: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  const { rpc } = loaded.value.config;
  const setUp = {
    config: { rpc: { ...rpc, 'join-secret': secret ?? rpc['join-secret'] } },
    addresses: { gossip: `${name}:9090` },
    gossip: { advertise: { host, port: 9090 } },
  };
  return warningTexts(setUpMistakes(setUp, isInCluster)).join();
}

interface Example {
  /** Default: the join secret in the shipped configuration. */
  readonly secret?: string;
  readonly host?: string;
  readonly name?: string;
  readonly isInCluster?: boolean;
}

test('warns while the join secret is still the placeholder from the shipped configuration', () => {
  expect(mistakes({})).toContain('join-secret is still "CHANGE ME"');
  expect(mistakes({ secret: 'f00' })).toBe('');
});

test("warns if a cluster member can't be reached because its own name resolves to loopback", () => {
  const warning = "kapacitor-1 resolves to 127.0.1.1 on this host, so the other members can't reach this one";
  expect(mistakes({ secret: 'f00', host: '127.0.1.1' })).toContain(warning);
  expect(mistakes({ secret: '', host: '127.0.1.1', isInCluster: true })).toContain(warning);
});

test('does not warn about loopback for a standalone member, or one that is meant to use loopback', () => {
  expect(mistakes({ secret: '', host: '127.0.1.1' })).toBe('');
  expect(mistakes({ secret: 'f00', host: '127.0.0.1', name: 'localhost' })).toBe('');
});
