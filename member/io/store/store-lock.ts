/**
 * Prevents a second member from using the same store. Both would have the same member ID and overwrite each other's
 * data. The lock is a separate, empty LMDB environment next to the store. The process using the store keeps a read
 * transaction open there, which LMDB ties to an operating system lock. The system releases that lock when the process
 * exits for any reason, but not while it is frozen. A later process with the same process ID does not inherit the lock.
 */
import { open, type RootDatabase, type Transaction } from 'lmdb';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { preparePrivateFile } from '../files/private-files.ts';

export interface StoreLock {
  release(): Promise<void>;
}

/**
 * Locks the store. If it is already in use, the error value is the other process's ID. Throws on file system errors.
 */
export function lockStore(path: string): Result<StoreLock, number> {
  preparePrivateFile(`${path}.owner`);
  preparePrivateFile(`${path}.owner-lock`);
  const lock = open<null, string>(`${path}.owner`, {
    noSubdir: true,
    compression: false,
    // No data is ever written to the lock's database, so there is nothing to sync to disk.
    noSync: true,
    mapSize: 64 * 1024,
    maxReaders: 16,
  });
  // Only one write transaction runs at a time across all processes, so if two members start simultaneously, exactly one
  // wins.
  const taken = lock.transactionSync((): Result<Transaction, number> => {
    lock.readerCheck();
    const [owner] = processesReading(lock);
    return owner === undefined ? ok(lock.useReadTransaction()) : err(owner);
  });
  if (!taken.ok) {
    void lock.close();
    return taken;
  }
  const transaction = taken.value;
  return ok({
    async release() {
      transaction.done();
      await lock.close();
    },
  });
}

/** Parses the process IDs from LMDB's reader table, whose columns are process ID, thread and transaction. */
function processesReading(lock: RootDatabase): readonly number[] {
  return [...lock.readerList().matchAll(/^ *(\d+)\s/gm)].map(([, id]) => Number(id));
}
