/**
 * Where log lines are written: standard error, standard output or a file. Lines from one turn of the event loop are
 * written together.
 */
import { closeSync, write, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { makePrivateFolder, openPrivateFile } from '../files/private-files.ts';

export interface LineSink {
  write(line: string): void;
  close(): Promise<void>;
}

export interface OpenedSink extends LineSink {
  /** Switches to a new file with the same name after `logrotate` has moved the old one. */
  reopen(): Result<void, string>;
}

/**
 * `target` is `STDERR`, `STDOUT` or a file path, whose folder is created if needed. The file is opened immediately, so
 * that an invalid path prevents startup.
 */
export function openLineSink(target: string): Result<OpenedSink, string> {
  if (target === 'STDERR' || target === 'STDOUT') {
    const stream = target === 'STDERR' ? process.stderr : process.stdout;
    // A closed pipe must not crash the member. It keeps running even if nobody reads its log.
    stream.on('error', () => undefined);
    return ok({
      ...batched({ append: (text, done) => void stream.write(text, () => done()), release: () => undefined }),
      reopen: () => ok(undefined),
    });
  }
  const opened = openFile(target);
  if (!opened.ok) return opened;
  let fd = opened.value;
  const sink = batched({
    append: (text, done) => write(fd, text, done),
    appendNow: (text) => void writeSync(fd, text),
    release: () => closeSync(fd),
  });
  return ok({
    ...sink,
    reopen() {
      const next = openFile(target);
      if (!next.ok) return next;
      sink.whenIdle(() => {
        closeSync(fd);
        fd = next.value;
      });
      return ok(undefined);
    },
  });
}

function openFile(path: string): Result<number, string> {
  try {
    makePrivateFolder(dirname(path));
    return ok(openPrivateFile(path));
  } catch (error) {
    return err(`cannot open the log file ${path}: ${errorText(error)}`);
  }
}

interface Target {
  append(text: string, done: (error?: Error | null) => void): void;
  /** Flushes the remaining text when the process exits. */
  appendNow?(text: string): void;
  release(): void;
}

interface Batched extends LineSink {
  /** Calls `run` when no write is in progress, which is the only safe time to close a file. */
  whenIdle(run: () => void): void;
}

function batched(target: Target): Batched {
  let waiting = '';
  let isWriting = false;
  let isScheduled = false;
  let closed: Promise<void> | undefined;
  let onIdle: (() => void)[] = [];

  const flush = (): void => {
    isScheduled = false;
    if (isWriting) return;
    // Run the `whenIdle` callbacks. They may close the file, so if this sink is closing, postpone them until its
    // buffered text has been written.
    if (waiting === '' || closed === undefined) {
      const runs = onIdle;
      onIdle = [];
      for (const run of runs) run();
    }
    if (waiting === '') return;
    const text = waiting;
    waiting = '';
    isWriting = true;
    target.append(text, () => {
      isWriting = false;
      flush();
    });
  };
  const onExit = (): void => {
    try {
      if (waiting !== '') target.appendNow?.(waiting);
    } catch {
      // The write failed, probably because the disk is full. There is nowhere to report that, and throwing would change
      // the exit code.
    }
  };
  process.once('exit', onExit);

  return {
    write(line) {
      if (closed !== undefined) return;
      waiting += line;
      if (isScheduled || isWriting) return;
      isScheduled = true;
      setImmediate(flush);
    },
    whenIdle(run) {
      onIdle.push(run);
      flush();
    },
    close() {
      closed ??= new Promise<void>((resolve) => {
        onIdle.push(() => {
          process.off('exit', onExit);
          target.release();
          resolve();
        });
      });
      flush();
      return closed;
    },
  };
}
