/**
 * An original writes its log stream under a lock and without a timeout, so a reader that stalls stops all its alerts.
 * Its log is therefore read only on request, and within these limits.
 *
 * Two other answers hold a lock while they are sent, so the app never asks for them by itself. A backup holds up all
 * that the server stores once its database file has to grow. A large result of `httpOut` holds up its task, and then
 * the writes that feed it.
 */
import { z } from 'zod';

export const logReadingLimits = { ms: 60_000, lines: 5_000 };

/** `level` is the lowest one to read. An original takes any other name for `debug`. */
export const logReading = z.object({ member: z.string(), level: z.enum(['error', 'info', 'debug']) });

export const logReadingEnd = z.enum(['time-limit', 'line-limit', 'cancelled', 'disconnected', 'refused']);

export type LogReading = z.infer<typeof logReading>;
export type LogReadingEnd = z.infer<typeof logReadingEnd>;
