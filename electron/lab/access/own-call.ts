/** Checks whether a request to one of the lab's own servers comes from the lab's owner. */
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { isOwnCaller } from '../../../member/base/network/caller.ts';

/**
 * Asks the kernel for the caller's user ID and compares it with ours. On systems other than Linux, always returns
 * false.
 */
export function isOwnCall({ socket }: IncomingMessage): Promise<boolean> {
  return isOwnCaller(socket, { read: (path) => readFile(path, 'latin1'), ownUser: process.geteuid?.() });
}
