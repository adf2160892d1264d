/** What a case of the wide suite is, and what it may do with a server. */

export interface Subject {
  /** Throws unless the status is a success. Returns the answer, parsed if it is JSON. */
  call(method: string, path: string, body?: object): Promise<unknown>;
  /** Returns the status. */
  write(body: Buffer, headers?: Readonly<Record<string, string>>): Promise<number>;
  /** Resolves when the server has nothing left to do. */
  rest(): Promise<void>;
  /** Runs this server's own `kapacitor`, and returns what it prints. Its CPU time counts with the server's. */
  command(words: readonly string[]): Promise<string>;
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
}

export interface WideCase {
  readonly name: string;
  /** True if the original lacks the feature. */
  readonly isOursOnly?: boolean;
  /** Sections that are added to the server's configuration file. */
  readonly config?: ((setting: Pick<Setting, 'standIn' | 'port'>) => string) | undefined;
  /** It is called on one server for a warm-up, and then for each size. */
  prepare(setting: Setting): Promise<Work>;
}

export const dbrps = [{ db: 'bench', rp: 'autogen' }];
