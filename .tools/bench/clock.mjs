export { setTimeout as sleep } from 'node:timers/promises';

/** Milliseconds on a monotonic clock that all threads share. */
export const now = () => Number(process.hrtime.bigint()) / 1e6;
