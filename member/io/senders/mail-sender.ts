/** Sends mail over SMTP. The library is loaded when the first message is sent. */
import { randomUUID } from 'node:crypto';
import type { SendMailOptions } from 'nodemailer';
import { hideSecrets } from '../../base/secrets/hide-secrets.ts';
import { attemptTimeoutMs, type DeliveryAnswer, type HandlerPorts, type MailRequest } from '../../handlers/ports.ts';
import { describeRefused } from '../../handlers/smtp/partial-mails.ts';
import { AccessToken } from './access-token.ts';
import { systemAuthorities } from './authorities.ts';
import { ConnectionPool, type TimeLimit } from './connection-pool.ts';

const implicitTlsPort = 465;
const tooLargeCode = 552;
/** The replies that demand a login or refuse one (RFC 4954). */
const loginCodes: ReadonlySet<number> = new Set([530, 534, 535]);
const dialLimitMs = 30_000;
/** A server may scan a mail before it confirms it. Giving up sooner would send the mail twice (RFC 5321, 4.5.3.2.6). */
const confirmLimitMs = 10 * 60_000;

type Server = Omit<MailRequest['server'], 'idleMs' | 'tokenRequest'> & { readonly accessToken?: string };
type Transport = Awaited<ReturnType<typeof open>>;

interface MailAnswer extends DeliveryAnswer {
  /** Set if the server has refused the login or the sender, and not this particular mail. */
  readonly isAboutLogin?: true;
}

interface Outgoing extends SendMailOptions {
  /** Called when the server has been given the whole mail. */
  readonly onWritten?: () => void;
}

/** One attempt to send a mail. */
interface Attempt {
  readonly request: MailRequest;
  /** Undefined leaves it to the library. */
  readonly messageId: string | undefined;
  readonly waitsForConfirmation: boolean;
}

export interface MailSender {
  /** Rejects if the server can't be reached. Without `limitMs`, the server gets extra time to confirm the mail. */
  send(request: MailRequest, limitMs: number | null): Promise<DeliveryAnswer>;
  close(): void;
}

export function createMailSender(http: HandlerPorts['http']): MailSender {
  const senderId = randomUUID();
  const connections = new ConnectionPool<Server, Transport>(open, (transport) => transport.close());
  const tokens = new AccessToken(http);
  /** The settings of the last connection that has logged in with a token. */
  let lastSession: Server | undefined;

  async function sendWithToken(attempt: Attempt, accessToken: string, limitMs: number): Promise<MailAnswer> {
    const { idleMs, tokenRequest: _, ...server } = attempt.request.server;
    const session = { ...server, accessToken };
    // A session ends with its token, and Microsoft allows a mailbox only three connections.
    if (lastSession !== undefined && lastSession.accessToken !== accessToken) connections.retire(lastSession);
    lastSession = session;

    const answer = await connections.use(session, { limitMs, idleMs }, (transport, limit) =>
      sendMail(transport, limit, attempt),
    );
    // Servers have no common reply for a session that has ended early. The next login shows whether the token still works.
    if (answer.isAboutLogin) connections.retire(session);
    return withoutLogin(answer, session);
  }

  async function send(request: MailRequest, ownLimitMs: number | null): Promise<DeliveryAnswer> {
    const attempt = { request, messageId: messageIdOf(request, senderId), waitsForConfirmation: ownLimitMs === null };
    const limitMs = ownLimitMs ?? attemptTimeoutMs;
    const { idleMs, tokenRequest, ...server } = request.server;
    if (tokenRequest === undefined) {
      const answer = await connections.use(server, { limitMs, idleMs }, (transport, limit) =>
        sendMail(transport, limit, attempt),
      );
      return withoutLogin(answer, server);
    }

    const endMs = performance.now() + limitMs;
    const leftMs = (): number => Math.max(1, Math.ceil(endMs - performance.now()));

    const keptToken = tokens.kept(tokenRequest);
    if (keptToken !== undefined) {
      const answer = await sendWithToken(attempt, keptToken, leftMs());
      if (!answer.isAboutLogin || answer.isTemporary === true) return answer;
      // Nobody has got the mail, so it is safe to send it again.
      tokens.discard(keptToken);
    }

    const newToken = await tokens.obtain(tokenRequest, leftMs());
    if (!newToken.ok) return newToken.error;
    return sendWithToken(attempt, newToken.value, leftMs());
  }

  return { send, close: () => connections.close() };
}

/** Mailboxes show mails with the same ID only once, so a retry keeps it and any other mail gets its own. */
function messageIdOf({ serial, message }: MailRequest, senderId: string): string | undefined {
  const domain = /@([\w.-]+)/.exec(message.from.slice(message.from.lastIndexOf('@')))?.[1] ?? 'localhost';
  return serial === undefined ? undefined : `<${senderId}.${serial}@${domain}>`;
}

async function sendMail(transport: Transport, limit: TimeLimit, attempt: Attempt): Promise<MailAnswer> {
  const { message, without = [] } = attempt.request;
  const { from, to, subject, html } = message;
  const left = without.length === 0 ? undefined : (await addressesOf(to)).filter((one) => !without.includes(one));
  if (left?.length === 0) return recipientsAnswer([], []);
  // The library fails on an empty body.
  const body = { content: html || ' ', contentType: 'text/html; charset=UTF-8' };
  const mail: Outgoing = {
    from,
    to: [...to],
    ...(left === undefined ? {} : { envelope: { from, to: left } }),
    subject,
    html: body,
    messageId: attempt.messageId,
    // An event's text must not be able to make the mail library read a file or fetch a URL.
    disableFileAccess: true,
    disableUrlAccess: true,
    signal: limit.signal,
    ...(attempt.waitsForConfirmation ? { onWritten: () => limit.restart(confirmLimitMs) } : {}),
  };
  try {
    const { accepted, rejectedErrors = [] } = await transport.sendMail(mail);
    return recipientsAnswer(accepted, rejectedErrors);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    const { message: refusal, responseCode: code, rejectedErrors } = error;
    if (rejectedErrors !== undefined) return recipientsAnswer([], rejectedErrors);

    const answer = { refusal, isTemporary: code < 500, isTooLarge: code === tooLargeCode };
    return concernsLogin(code, error.command) ? { ...answer, isAboutLogin: true } : answer;
  }
}

/** A server may quote the command that it refuses. The mechanisms LOGIN, PLAIN and XOAUTH2 send the login in Base64. */
function withoutLogin(answer: MailAnswer, { username, password, accessToken = '' }: Server): MailAnswer {
  if (typeof answer.refusal !== 'string') return answer;

  const logins = [password, `\0${username}\0${password}`, `user=${username}\x01auth=Bearer ${accessToken}\x01\x01`];
  const encoded = logins.map((login) => Buffer.from(login).toString('base64'));
  return { ...answer, refusal: hideSecrets(answer.refusal, [accessToken, ...encoded], '***') };
}

function concernsLogin(code: number, command = ''): boolean {
  if (code === tooLargeCode) return false;
  return loginCodes.has(code) || command.startsWith('AUTH') || command === 'MAIL FROM';
}

async function open({ host, port, username, password, accessToken, isInsecure }: Server) {
  const proof = accessToken === undefined ? { pass: password } : { type: 'OAuth2' as const, accessToken };
  const { createTransport } = await import('nodemailer');
  const transport = createTransport({
    pool: true,
    maxConnections: 1,
    host,
    port,
    secure: port === implicitTlsPort,
    // As in 1.5.4, a password is only sent unencrypted if the server is on this machine.
    requireTLS: username !== '' && !/^(?:localhost|127\.[\d.]+|::1)$/.test(host),
    ...(username === '' ? {} : { auth: { user: username, ...proof } }),
    tls: systemAuthorities.listedIn({ rejectUnauthorized: !isInsecure }),
    connectionTimeout: dialLimitMs,
    greetingTimeout: dialLimitMs,
    // Each mail's own limit comes first.
    socketTimeout: confirmLimitMs + dialLimitMs,
  });

  // The library reads a mail's text only once the server has asked for it, and then adds the final dot.
  transport.use('stream', ({ data, message }, done) => {
    const { onWritten }: Outgoing = data;
    if (onWritten !== undefined) message.processFunc((text) => text.once('end', onWritten));
    done();
  });
  return transport;
}

/** The bare addresses, as the library gives them to the server. */
async function addressesOf(to: readonly string[]): Promise<string[]> {
  const { createTransport } = await import('nodemailer');
  // This transport only composes the mail.
  const { envelope } = await createTransport({ jsonTransport: true }).sendMail({ to: [...to] });
  return envelope.to;
}

interface ServerError extends Error {
  readonly responseCode?: number | undefined;
  /** The command that the server has refused, such as `MAIL FROM`. */
  readonly command?: string | undefined;
  readonly response?: string | undefined;
  readonly recipient?: string | undefined;
  /** Set if the server has refused every recipient. */
  readonly rejectedErrors?: readonly ServerError[] | undefined;
}

function recipientsAnswer(accepted: readonly string[], errors: readonly ServerError[]): DeliveryAnswer {
  const refused = errors.map(({ recipient = '', message, response = message, responseCode = 0 }) => ({
    address: recipient,
    reply: response,
    isTemporary: responseCode < 500,
  }));
  const isTemporary = refused.some((one) => one.isTemporary);
  return {
    refusal: refused.length === 0 ? null : describeRefused(refused),
    isTemporary,
    recipients: { accepted, refused },
  };
}

/** Whether the server itself rejected the message. */
function isRefusal(error: unknown): error is ServerError & { readonly responseCode: number } {
  return error instanceof Error && typeof Reflect.get(error, 'responseCode') === 'number';
}
