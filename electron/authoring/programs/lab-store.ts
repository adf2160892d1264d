/**
 * Keeps a lab's points, and answers its queries. It is a process of its own, so that no query holds up the window.
 * It begins the calls on its IPC channel in their order. If it replaces a process that has died, its argument is the
 * time before which points are missing, in milliseconds.
 */
import type { StoreCancellation, StoreMessage } from '../../../member/api/lab-store.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { LabStore } from '../io/lab-store/lab-store.ts';

const lostBeforeMs = process.argv[2];
const store = new LabStore(Date.now, lostBeforeMs === undefined ? undefined : Number(lostBeforeMs));
const running = new Map<number, AbortController>();

async function answer({ id, name, input }: StoreMessage): Promise<Result<unknown, string>> {
  const call = new AbortController();
  running.set(id, call);
  try {
    // The lab is our own program, and the type of its call pairs each name with its input.
    return ok(await store[name](input as never, call.signal));
  } catch (error) {
    return err(errorText(error));
  } finally {
    running.delete(id);
  }
}

process.on('message', (message: StoreMessage | StoreCancellation) => {
  if ('cancel' in message) running.get(message.cancel)?.abort();
  else void answer(message).then((result) => process.send?.({ id: message.id, result }));
});
process.on('disconnect', () => process.exit());
// Ctrl C reaches this process too, but the members still write to it while they stop.
process.on('SIGINT', () => undefined);
