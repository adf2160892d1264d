/** Checks whether a request to one of the lab's own servers comes from the lab's owner. */
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { isOwnCaller } from '../../../member/base/caller.ts';

/** Checks the caller's user ID with the kernel. This works only on Linux; other systems always return false. */
export function isOwnCall({ socket }: IncomingMessage): Promise<boolean> {
  return isOwnCaller(socket, { read: (path) => readFile(path, 'latin1'), ownUser: process.geteuid?.() });
}
