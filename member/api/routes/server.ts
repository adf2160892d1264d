/** The routes about the server itself (http-api.md#server). */
import { z } from 'zod';
import type { Place } from '../../base/rules/dbrp-statement.ts';
import { loginReport } from '../login.ts';
import { debugVarsPath, loginPath, pingPath, subscriptionsPath, writePath } from '../paths.ts';
import { FieldTable } from './field-table.ts';
import { change, ignoredBody, read, withQuery, type ChangeRequest } from './route.ts';

export const ping = read(pingPath, ignoredBody);
export const getLogin = read(loginPath, loginReport);

/** Makes the server update its subscriptions in InfluxDB now. */
export const syncSubscriptions = change('POST', subscriptionsPath);

/** Writes points in line protocol to this server alone. Their times are in milliseconds. */
export function writePoints({ db, rp }: Place, lines: string): ChangeRequest {
  return { ...change('POST', withQuery(writePath, { db, rp, precision: 'ms' })), text: lines };
}

const count = z.number().default(0);

const statistic = z.object({
  name: z.string(),
  tags: z.record(z.string(), z.string()),
  values: z.object({ points_received: count, collected: count }).prefault({}),
});

export const debugVars = z.object({
  version: z.string(),
  cluster_id: z.string(),
  server_id: z.string(),
  /** The statistics, under keys that mean nothing. */
  kapacitor: z.record(z.string(), statistic),
  /** Go's own figures: the bytes that it has taken from the system, and given back. */
  memstats: z.object({ Sys: count, HeapReleased: count }).optional(),
});

export type DebugVars = z.output<typeof debugVars>;

const varsTable = new FieldTable(debugVars);

/** With thousands of tasks the response has megabytes, whichever fields are read. */
export function getDebugVars<Field extends keyof DebugVars>(fields: readonly Field[]) {
  return read(debugVarsPath, varsTable.pick(fields));
}

/** The whole response, for a reader that paces itself by its size. */
export const getRawDebugVars = read(debugVarsPath, z.unknown());
