/** The recordings folder, which holds `ID.srpl` and `ID.brpl` files in Kapacitor 1.5.4's format. */
import { createReadStream, createWriteStream, existsSync, readdirSync, statSync } from 'node:fs';
import { rm, stat, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import type { TaskType } from '../../pipeline/task-types.ts';
import { makePrivateFolder, privateFileMode } from '../../io/files/private-files.ts';
import { readZip } from './zip-reader.ts';
import { ZipWriter } from './zip-writer.ts';

const extensions: Readonly<Record<TaskType, string>> = { stream: '.srpl', batch: '.brpl' };

export interface FoundRecording {
  readonly id: string;
  readonly type: TaskType;
  readonly size: number;
  readonly modifiedNs: bigint;
}

/** A stream recording that is being written. */
export interface StreamWriter {
  write(text: string): void;
  /** Resolves when the file is complete. Rejects if it could not be written. */
  close(): Promise<void>;
}

export class RecordingFiles {
  private readonly dir: string;

  /** The folder is created when the first recording is made, because many members never need it. */
  constructor(dir: string) {
    this.dir = dir;
  }

  /** The recordings in the folder, and the names of other files. Throws if the folder can't be read. */
  find(): { readonly recordings: readonly FoundRecording[]; readonly others: readonly string[] } {
    const recordings: FoundRecording[] = [];
    const others: string[] = [];
    if (!existsSync(this.dir)) return { recordings, others };
    for (const entry of readdirSync(this.dir, { withFileTypes: true })) {
      if (entry.isDirectory()) continue;
      const dot = entry.name.lastIndexOf('.');
      const extension = dot < 0 ? '' : entry.name.slice(dot);
      const type = extension === extensions.stream ? 'stream' : extension === extensions.batch ? 'batch' : undefined;
      if (type === undefined) {
        others.push(entry.name);
        continue;
      }
      const info = statSync(join(this.dir, entry.name), { bigint: true });
      recordings.push({ id: entry.name.slice(0, dot), type, size: Number(info.size), modifiedNs: info.mtimeNs });
    }
    return { recordings, others };
  }

  path(id: string, type: TaskType): string {
    return join(this.dir, id + extensions[type]);
  }

  /** Returns the file's size, or −1 if the file does not exist. */
  async size(id: string, type: TaskType): Promise<number> {
    try {
      return (await stat(this.path(id, type))).size;
    } catch {
      return -1;
    }
  }

  /** Rejects if there is no such file. */
  remove(id: string, type: TaskType): Promise<void> {
    return unlink(this.path(id, type));
  }

  /** Removes the partial file left by a failed recording. */
  removeRemains(id: string, type: TaskType): Promise<void> {
    return rm(this.path(id, type), { force: true });
  }

  openStream(id: string): StreamWriter {
    makePrivateFolder(this.dir);
    const gzip = createGzip();
    const done = pipeline(gzip, createWriteStream(this.path(id, 'stream'), { mode: privateFileMode }));
    // `close` reports this error later. Avoid an unhandled rejection in the meantime.
    done.catch(() => undefined);
    return {
      write: (text) => {
        if (!gzip.destroyed) gzip.write(text);
      },
      async close() {
        gzip.end();
        await done;
      },
    };
  }

  async writeStream(id: string, texts: Iterable<string>): Promise<void> {
    makePrivateFolder(this.dir);
    await pipeline(texts, createGzip(), createWriteStream(this.path(id, 'stream'), { mode: privateFileMode }));
  }

  async writeBatches(id: string, queries: readonly AsyncIterable<string>[]): Promise<void> {
    makePrivateFolder(this.dir);
    const writer = await ZipWriter.create(this.path(id, 'batch'));
    try {
      for (const [index, lines] of queries.entries()) await writer.entry(String(index), lines);
      await writer.finish();
    } finally {
      await writer.close();
    }
  }

  streamLines(id: string): AsyncIterable<string> {
    const raw = createReadStream(this.path(id, 'stream'));
    const gunzip = createGunzip();
    raw.on('error', (error) => gunzip.destroy(error));
    return linesOf(raw.pipe(gunzip));
  }

  async batchLines(id: string): Promise<readonly AsyncIterable<string>[]> {
    return (await readZip(this.path(id, 'batch'))).map(linesOf);
  }
}

/**
 * Yields the stream's lines, including empty ones. Those matter, because a recording stores each point's retention
 * policy on its own line, which is empty if the point has none.
 */
async function* linesOf(stream: Readable): AsyncGenerator<string> {
  stream.setEncoding('utf8');
  let pending = '';
  for await (const piece of stream) {
    const lines = (pending + String(piece)).split('\n');
    pending = lines.pop() ?? '';
    yield* lines;
  }
  if (pending !== '') yield pending;
}
