/** Reads the chunked response to a query line by line, from the first URL that works. */
import { setTimeout as delay } from 'node:timers/promises';
import {
  hideSentUnlessResults,
  mayBeEmpty,
  seamLength,
  withDocumentLines,
} from '../../base/influx/answer-documents.ts';
import type { AnswerReceiver } from '../../pipeline/environment.ts';
import type { HttpSender, OutgoingRequest } from '../senders/http-sender.ts';

export interface AnswerStreamOptions {
  readonly sender: HttpSender;
  /** How many URLs to try. */
  readonly attempts: number;
  /** Builds the request. Called once for each URL that is tried. */
  readonly request: () => OutgoingRequest;
  readonly nextUrl: () => void;
  readonly lines: AnswerReceiver;
  /** Empty lines are skipped in JSON, but not in CSV, where they may be part of a value. */
  readonly format: 'json' | 'csv';
  readonly errorOf: (status: number, body: string) => string;
}

/** How often to check whether the consumer has room for more data. */
const roomPollMs = 5;

export function streamAnswer(options: AnswerStreamOptions): () => void {
  const { sender, lines } = options;
  const abort = new AbortController();
  const hasRoom = (): boolean => abort.signal.aborted || (lines.hasRoom?.() ?? true);
  const room = async (): Promise<void> => {
    while (!hasRoom()) await delay(roomPollMs);
  };
  const send = (attempt: number): void => {
    const request = options.request();
    const sent = { url: request.url, headers: Object.entries(request.headers) };
    let hasLine = false;
    const cutter = new LineCutter(options.format, (text) => {
      if (options.format === 'json' && text.trim() === '') return;
      hasLine = true;
      lines.line(options.format === 'json' ? hideSentUnlessResults(text, sent) : text);
    });
    const onBody = (piece: string): Promise<void> | undefined => {
      if (abort.signal.aborted) return undefined;
      cutter.add(piece);
      return hasRoom() ? undefined : room();
    };
    sender.send({ ...request, onBody, signal: abort.signal }, (outcome) => {
      if (abort.signal.aborted) return;
      if (outcome.kind === 'failed' || outcome.status >= 500) {
        options.nextUrl();
        if (attempt < options.attempts && !cutter.hasBegun) return send(attempt + 1);

        const error = outcome.kind === 'failed' ? outcome.reason : options.errorOf(outcome.status, outcome.body);
        lines.done(error);
        return;
      }
      if (outcome.status !== 200) {
        lines.done(options.errorOf(outcome.status, outcome.body), outcome.status === 401 || outcome.status === 403);
        return;
      }
      cutter.finish();
      lines.done(hasLine || mayBeEmpty(outcome.headers) ? null : 'failed to decode JSON: EOF');
    });
  };
  send(1);
  return () => abort.abort();
}

class LineCutter {
  hasBegun = false;
  private readonly isJson: boolean;
  private readonly take: (line: string) => void;
  /** The pieces of the current line, buffered until its newline arrives. */
  private pending: string[] = [];
  /** The end of the current line so far. It may be the first half of a seam between two documents. */
  private tail = '';

  constructor(format: AnswerStreamOptions['format'], take: (line: string) => void) {
    this.isJson = format === 'json';
    this.take = take;
  }

  add(piece: string): void {
    this.hasBegun = true;
    const text = this.isJson ? withDocumentLines(this.tail + piece) : this.tail + piece;
    this.tail = '';
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.pending.push(text.slice(start, end));
      this.finish();
      start = end + 1;
    }
    const tailStart = Math.max(start, text.length - seamLength);
    this.pending.push(text.slice(start, tailStart));
    this.tail = text.slice(tailStart);
  }

  finish(): void {
    const line = this.pending.join('') + this.tail;
    this.pending = [];
    this.tail = '';
    this.take(line);
  }
}
