/** Reads a streaming HTTP response line by line. Resends the request after a disconnect. */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { StringDecoder } from 'node:string_decoder';

export interface LineStreamOptions {
  /** Creates the request. The stream ends it, and handles its errors. */
  readonly ask: (answer: (response: IncomingMessage) => void) => ClientRequest;
  /** Called with each batch of lines. */
  readonly onLines: (lines: readonly string[]) => void;
  readonly onConnected?: (isConnected: boolean) => void;
  /** Called if the response status is not 200, in which case no lines are read. */
  readonly onRefused?: (status: number) => void;
  /** If this is given, it is called after a disconnect, and the request is not sent again. */
  readonly onEnded?: () => void;
}

const retryMs = 500;
const lineLimit = 1 << 20;

/** A stream of lines that connects at once, and stays connected until it is closed. */
export class LineStream {
  private readonly options: LineStreamOptions;
  private request: ClientRequest | null = null;
  private timer: NodeJS.Timeout | null = null;
  private isClosed = false;
  private isConnected = false;

  constructor(options: LineStreamOptions) {
    this.options = options;
    this.connect();
  }

  close(): void {
    this.isClosed = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.request?.destroy();
    this.setConnected(false);
  }

  /** Sends the request again, for example because its parameters have changed. */
  reconnect(): void {
    this.request?.destroy();
  }

  private connect(): void {
    const request = this.options.ask((response) => this.read(response));
    this.request = request;
    request.on('error', () => this.handleDisconnect());
    request.on('close', () => this.handleDisconnect());
    request.end();
  }

  private read(response: IncomingMessage): void {
    if (response.statusCode !== 200) {
      // Other Kapacitor implementations may not have this route. Retrying is cheap, and the next process at this
      // address may support it.
      response.resume();
      this.options.onRefused?.(response.statusCode ?? 0);
      return;
    }

    this.setConnected(true);
    const decoder = new StringDecoder('utf8');
    let text = '';
    let isEmitQueued = false;

    const emitLines = (): void => {
      isEmitQueued = false;
      const lines = text.split('\n');
      text = lines.pop() ?? '';
      if (text.length > lineLimit) response.destroy();
      if (lines.length > 0) this.options.onLines(lines);
    };

    response.on('data', (chunk: Buffer) => {
      text += decoder.write(chunk);
      // Servers often send each line as a separate chunk. Node emits chunks that arrive together back to back, so
      // deferring `emitLines` to a microtask lets it process all of them in one call.
      if (!isEmitQueued) queueMicrotask(emitLines);
      isEmitQueued = true;
    });
  }

  /** Schedules a single retry, whether the error or the close event came first. */
  private handleDisconnect(): void {
    this.setConnected(false);
    if (this.isClosed || this.timer !== null) return;

    if (this.options.onEnded !== undefined) {
      this.close();
      return this.options.onEnded();
    }

    this.timer = setTimeout(() => {
      this.timer = null;
      this.connect();
    }, retryMs);
  }

  private setConnected(isConnected: boolean): void {
    if (this.isConnected === isConnected) return;
    this.isConnected = isConnected;
    this.options.onConnected?.(isConnected);
  }
}
