/**
 * What the views may read from a production InfluxDB. A heavy read needs the user's consent, and a failure halts all
 * reading until the user tries again. `server` and `rule` are keys that the caller makes up.
 */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { ViewFailure } from './view-trouble.ts';

interface Permits {
  /** By rule: the reads that the user has agreed to. */
  readonly consents: Readonly<Record<string, readonly string[]>>;
  /** By server, or by server and rule: the failure that has halted reading. */
  readonly halts: Readonly<Record<string, ViewFailure | undefined>>;
}

const usePermits = create<Permits>(() => ({ consents: {}, halts: {} }));
const openViews = new Map<string, number>();
const noConsents: readonly string[] = [];
const mostConsents = 50;

/** The reads that the user has agreed to for this rule. They end when its last view closes. */
export function useConsents(rule: string): readonly string[] {
  useEffect(() => {
    openViews.set(rule, (openViews.get(rule) ?? 0) + 1);

    return () => {
      const remaining = (openViews.get(rule) ?? 1) - 1;
      openViews.set(rule, remaining);
      if (remaining === 0) usePermits.setState(({ consents }) => ({ consents: { ...consents, [rule]: noConsents } }));
    };
  }, [rule]);

  return usePermits(({ consents }) => consents[rule] ?? noConsents);
}

/** The failure after which nothing may be read for this rule, if there is one. */
export function useHalt(server: string, rule: string): ViewFailure | undefined {
  return usePermits(({ halts }) => halts[server] ?? halts[server + rule]);
}

/** A refused query halts only its rule. A missing login or answer halts every rule on that server. */
export function haltAfter(failure: ViewFailure, server: string, rule: string): void {
  if (!['login', 'unreachable', 'refused'].includes(failure.cause)) return;

  const key = failure.cause === 'refused' ? server + rule : server;
  usePermits.setState(({ halts }) => ({ halts: { ...halts, [key]: failure } }));
}

/** Lifts the halts of this rule, and adds the consent if there is one. */
export function permitReading(server: string, rule: string, consent: string | null): void {
  usePermits.setState(({ halts, consents }) => {
    const agreed = [...(consents[rule] ?? [])];
    if (consent !== null) agreed.push(consent);

    return {
      halts: { ...halts, [server]: undefined, [server + rule]: undefined },
      consents: { ...consents, [rule]: agreed.slice(-mostConsents) },
    };
  });
}
