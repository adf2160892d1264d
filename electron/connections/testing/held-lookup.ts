import dns, { type LookupAddress } from 'node:dns';
import { onTestFinished, vi } from 'vitest';

/** Answers the test's name lookups with `addresses`, once they have resolved. An error fails the lookups. */
export function answerLookups(addresses: () => Promise<readonly string[]>): void {
  const lookup = (_name: string, _options: unknown, done: (error: unknown, all?: LookupAddress[]) => void): void =>
    void addresses().then(
      (all) =>
        done(
          null,
          all.map((address) => ({ address, family: address.includes(':') ? 6 : 4 })),
        ),
      done,
    );
  // Sockets only use this one of the function's many forms.
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(lookup as never);
  onTestFinished(() => spy.mockRestore());
}

/** Holds back all name lookups. The returned function answers them with 127.0.0.1. */
export function holdLookups(): () => void {
  const held = Promise.withResolvers<readonly string[]>();
  answerLookups(() => held.promise);
  return () => held.resolve(['127.0.0.1']);
}
