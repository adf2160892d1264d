import { describe, expect, it } from 'vitest';
import { withServers } from './member-config.ts';

const listing = (addresses) =>
  `data_dir = "/data"\n[rpc]\n  join-secret = "s" # mine\n  join-addresses = [${addresses}]\n`;

describe('a change of the servers', () => {
  const text = listing('"one:9191", "two:9091", "gateway:9091"');

  it('keeps the addresses and comments that the user has edited', () => {
    const changed = withServers(text, { before: ['one', 'two'], now: ['one', 'three'] });
    expect(changed.value).toBe(listing('"one:9191", "gateway:9091", "three:9091"'));
  });

  it('is the only reason to touch the list', () => {
    const emptied = listing('');
    expect(withServers(emptied, { before: ['one', 'two'], now: ['two', 'one'] }).value).toBe(emptied);
  });

  it('is refused while the file is invalid', () => {
    expect(withServers(`${text}[alert`, { before: ['one'], now: ['one'] }).error).toContain('line 5');
  });
});
