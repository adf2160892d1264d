/**
 * Windows refuses to rename a file while another program has it open. Virus scanners and search indexers open every new
 * file for a moment, so such a rename is retried.
 */

/** The pauses between attempts, about 5 s in all. */
const pausesMs = [10, 20, 40, 80, 160, 320, 500, 1_000, 1_000, 2_000];

/** Whether the error may mean that another program has the file open. On other systems, these errors are final. */
export function isHeld(error: unknown, platform: string): boolean {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  return platform === 'win32' && (code === 'EPERM' || code === 'EACCES' || code === 'EBUSY');
}

/** Repeats `attempt` while the file is held. Rejects with the last error if the file is not released in time. */
export async function retryWhileHeld(
  attempt: () => Promise<void>,
  pause: (ms: number) => Promise<unknown>,
  platform: string,
): Promise<void> {
  for (const ms of pausesMs) {
    try {
      return await attempt();
    } catch (error) {
      if (!isHeld(error, platform)) throw error;
    }
    await pause(ms);
  }
  return attempt();
}
