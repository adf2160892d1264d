/** Implements just enough SMTP for an unauthenticated sender. */
import { createServer, type Server, type Socket } from 'node:net';

export interface Mail {
  readonly mailFrom: string | undefined;
  readonly rcptTo: readonly string[];
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** The body, decoded from its transfer encoding. */
  readonly body: string;
}

export function mailServer(receive: (mail: Mail) => void): Server {
  return createServer((socket) => {
    socket.write('220 inbox ESMTP\r\n');
    const session = new Session(socket, receive);
    socket.setEncoding('utf8').on('data', (chunk: string) => session.read(chunk));
  });
}

class Session {
  readonly #socket: Socket;
  readonly #receive: (mail: Mail) => void;
  #unread = '';
  #isInMail = false;
  #from: string | undefined;
  #to: string[] = [];

  constructor(socket: Socket, receive: (mail: Mail) => void) {
    this.#socket = socket;
    this.#receive = receive;
  }

  read(chunk: string): void {
    this.#unread += chunk;
    for (;;) {
      const end = this.#isInMail ? '\r\n.\r\n' : '\r\n';
      const at = this.#unread.indexOf(end);
      if (at < 0) return;
      const text = this.#unread.slice(0, at);
      this.#unread = this.#unread.slice(at + end.length);
      this.#socket.write(`${this.#isInMail ? this.#takeMail(text) : this.#obey(text)}\r\n`);
    }
  }

  #obey(command: string): string {
    const address = /<(.*?)>/.exec(command)?.[1];
    if (/^MAIL FROM:/i.test(command)) this.#from = address;
    if (/^RCPT TO:/i.test(command)) this.#to.push(address ?? '');
    this.#isInMail = /^DATA/i.test(command);
    if (/^QUIT/i.test(command)) return '221 bye';
    return this.#isInMail ? '354 go on' : '250 ok';
  }

  #takeMail(text: string): string {
    const [head = '', ...rest] = text.replaceAll(/^\.\./gm, '.').split('\r\n\r\n');
    const lines = head.replaceAll(/\r\n[ \t]+/g, ' ').split('\r\n');
    const headers = new Map(
      lines.map((line) => [line.split(':', 1)[0]?.toLowerCase(), line.slice(line.indexOf(':') + 1).trim()]),
    );
    this.#receive({
      mailFrom: this.#from,
      rcptTo: this.#to,
      headers: {
        from: headers.get('from'),
        to: headers.get('to'),
        subject: decodedWords(headers.get('subject') ?? ''),
        'content-type': headers.get('content-type'),
      },
      body: decoded(rest.join('\r\n\r\n'), headers.get('content-transfer-encoding') ?? '').replaceAll('\r\n', '\n'),
    });
    this.#isInMail = false;
    this.#to = [];
    return '250 queued';
  }
}

function decoded(text: string, encoding: string): string {
  if (/^base64$/i.test(encoding)) return Buffer.from(text, 'base64').toString('utf8');
  return /^quoted-printable$/i.test(encoding) ? unquoted(text.replaceAll('=\r\n', '')) : text;
}

/** Decodes headers with non-ASCII characters: `=?utf-8?q?…?=`. */
function decodedWords(text: string): string {
  return text.replaceAll(/=\?utf-8\?([qb])\?([^?]*)\?=\s*/gi, (_, kind: string, word: string) =>
    kind.toLowerCase() === 'b' ? Buffer.from(word, 'base64').toString('utf8') : unquoted(word.replaceAll('_', ' ')),
  );
}

function unquoted(text: string): string {
  const bytes = text.replaceAll(/=([0-9A-F]{2})/gi, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
  return Buffer.from(bytes, 'latin1').toString('utf8');
}
