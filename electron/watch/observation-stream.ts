/**
 * Reads one member process's observations as numbered JSON lines. After a disconnect, it resumes from the last sequence
 * number. If the member has restarted, the numbers start over.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { LineStream } from './line-stream.ts';

export interface ReadObservation {
  readonly observation: StampedObservation;
  /** The line of JSON that the member sent. */
  readonly text: string;
}

export interface ObservationStreamOptions {
  /** Requests all observations after this sequence number. */
  readonly ask: (after: number, answer: (response: IncomingMessage) => void) => ClientRequest;
  /** Called with each batch of observations. A busy member sends many at once. */
  readonly onObservations: (read: readonly ReadObservation[]) => void;
  readonly onConnected: (isConnected: boolean) => void;
}

/** Passes on each of a member's observations once, across disconnects. */
export class ObservationStream {
  private readonly lines: LineStream;
  private run = '';
  private seq = 0;

  constructor({ ask, onObservations, onConnected }: ObservationStreamOptions) {
    this.lines = new LineStream({
      ask: (answer) => ask(this.seq, answer),
      onLines: (lines) => {
        const read = lines.flatMap((text) => this.parseIfNew(text));
        if (read.length > 0) onObservations(read);
      },
      onConnected,
    });
  }

  close(): void {
    this.lines.close();
  }

  reconnect(): void {
    this.lines.reconnect();
  }

  private parseIfNew(text: string): ReadObservation[] {
    const observation = parseObservation(text);
    if (observation === null) return [];

    // A different `run` means that the member has restarted, so its sequence numbers start over.
    if (observation.run !== this.run) {
      this.run = observation.run;
      this.seq = 0;
    }

    if (observation.seq <= this.seq) return [];
    this.seq = observation.seq;
    return [{ observation, text }];
  }
}

/** Null for a line without an observation, such as the empty lines that keep the connection alive. */
function parseObservation(line: string): StampedObservation | null {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    return null;
  }

  if (typeof json !== 'object' || json === null || !('seq' in json) || !('run' in json) || !('kind' in json))
    return null;

  // Members of other versions have other kinds and fields, so only those needed to follow the stream are checked.
  return typeof json.seq === 'number' && typeof json.run === 'string' ? (json as StampedObservation) : null;
}
