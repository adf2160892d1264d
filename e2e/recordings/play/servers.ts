/** The servers and programs that recordings are played against. */

export interface Servers {
  /** The HTTP API's base URL. */
  readonly url: string;
  /** A real InfluxDB 1.x. */
  readonly influx: string | null;
  /** A second Kapacitor server, which requires authentication. */
  readonly auth: { readonly url: string; readonly secret: string } | null;
  /** How to run the CLI and the daemon: the program, followed by any leading arguments. */
  readonly kapacitor: readonly string[];
  readonly kapacitord: readonly string[];
  /**
   * The port of the Kafka broker in the server's configuration file, if any. Kapacitor 1.5.4 can't add a broker through
   * its API.
   */
  readonly kafkaPort?: number;
}

export type Need = 'influx' | 'auth';

/** Plays one kind of recording. */
export interface Player<Recording> {
  needs(recording: Recording): readonly Need[];
  /** Whether it runs a shell or reads the modes of files. */
  needsUnix?(recording: Recording): boolean;
  /** Whether the result depends on timers in the member, which must fire in time. */
  isRealTime?(recording: Recording): boolean;
  /** Returns the first difference from the recording, or null. */
  check(recording: Recording, servers: Servers): Promise<string | null>;
  /**
   * Records these servers' responses and returns the updated recording. Throws if a second run gives different
   * responses.
   */
  record(recording: Recording, servers: Servers): Promise<Recording>;
}
