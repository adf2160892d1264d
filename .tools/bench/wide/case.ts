/** What a case of the wide suite is, and what it may do with a server. */
import type { Figures } from './table.ts';

export interface Subject {
  /** Throws unless the status is a success. Returns the answer, parsed if it is JSON. */
  call(method: string, path: string, body?: object): Promise<unknown>;
  /** Returns the status. */
  write(body: Buffer, headers?: Readonly<Record<string, string>>): Promise<number>;
  /** Resolves when the server has nothing left to do. */
  rest(): Promise<void>;
  /** Runs this server's own `kapacitor`, and returns what it prints. Its CPU time counts with the server's. */
  command(words: readonly string[]): Promise<string>;
  /** The same for a line of Bash, which finds that `kapacitor`, our other commands and `$KAPACITOR_URL`. */
  shell(line: string): Promise<string>;
  /** Starts the server again on its data, and returns its CPU time until the first answer. */
  restart(): Promise<number>;
  residentMiB(): number;
}

export interface Setting {
  readonly subject: Subject;
  /** 1 for the usual size, and 10 for ten times that. */
  readonly scale: number;
  readonly seed: number;
  /** The address of a stand-in for InfluxDB and for receivers. */
  readonly standIn: string;
  /** A folder that the servers can read. */
  readonly folder: string;
  /** A free port, for a listener in the case's `config`. */
  readonly port: number;
}

export interface Work {
  /** Only this is timed, until the server rests. */
  perform(): Promise<void>;
  /** What must be the same on both servers. Throws if the work has failed. */
  result(): Promise<unknown>;
  /** For work that measures itself. */
  figures?(): Figures;
}

export interface WideCase {
  readonly name: string;
  /** True if the original lacks the feature. */
  readonly isOursOnly?: boolean;
  /** True if the work is a program's own, which starts anew each time. One warm-up of the server is then enough. */
  readonly isProgram?: boolean;
  /** Sections that are added to the server's configuration file. */
  readonly config?: ((setting: Pick<Setting, 'standIn' | 'port'>) => string) | undefined;
  /** It is called on one server for a warm-up, and then for each size. */
  prepare(setting: Setting): Promise<Work>;
}

export const dbrps = [{ db: 'bench', rp: 'autogen' }];
