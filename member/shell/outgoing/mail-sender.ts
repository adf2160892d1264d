/** Sends mail over SMTP. The library is loaded when the first message is sent. */
import { hideSecrets } from '../../base/hide-secrets.ts';
import type { DeliveryAnswer, HandlerPorts, MailRequest } from '../../handlers/ports.ts';
import { describeRefused } from '../../handlers/smtp/partial-mails.ts';
import { AccessToken } from './access-token.ts';
import { systemAuthorities } from './authorities.ts';
import { ConnectionPool, type PooledSender } from './connection-pool.ts';

const implicitTlsPort = 465;
const tooLargeCode = 552;
/** The replies that demand a login or refuse one (RFC 4954). */
const loginCodes: ReadonlySet<number> = new Set([530, 534, 535]);
const dialLimitMs = 30_000;

type Server = Omit<MailRequest['server'], 'idleMs' | 'tokenRequest'> & { readonly accessToken?: string };
type Transport = Awaited<ReturnType<typeof open>>;

interface MailAnswer extends DeliveryAnswer {
  /** Set if the server has refused the login or the sender, and not this particular mail. */
  readonly isAboutLogin?: true;
}

export function createMailSender(http: HandlerPorts['http']): PooledSender<MailRequest> {
  const connections = new ConnectionPool<Server, Transport>(open, (transport) => transport.close());
  const tokens = new AccessToken(http);
  /** The settings of the last connection that has logged in with a token. */
  let lastSession: Server | undefined;

  async function sendWithToken(request: MailRequest, accessToken: string, limitMs: number): Promise<MailAnswer> {
    const { idleMs, tokenRequest: _, ...server } = request.server;
    const session = { ...server, accessToken };
    // A session ends with its token, and Microsoft allows a mailbox only three connections.
    if (lastSession !== undefined && lastSession.accessToken !== accessToken) connections.retire(lastSession);
    lastSession = session;

    const answer = await connections.use(session, { limitMs, idleMs }, (transport) => sendMail(transport, request));
    // Servers have no common reply for a session that has ended early. The next login shows whether the token still works.
    if (answer.isAboutLogin) connections.retire(session);
    return withoutLogin(answer, session);
  }

  async function send(request: MailRequest, limitMs: number): Promise<DeliveryAnswer> {
    const { idleMs, tokenRequest, ...server } = request.server;
    if (tokenRequest === undefined) {
      const answer = await connections.use(server, { limitMs, idleMs }, (transport) => sendMail(transport, request));
      return withoutLogin(answer, server);
    }

    const endMs = performance.now() + limitMs;
    const leftMs = (): number => Math.max(1, Math.ceil(endMs - performance.now()));

    const keptToken = tokens.kept(tokenRequest);
    if (keptToken !== undefined) {
      const answer = await sendWithToken(request, keptToken, leftMs());
      if (!answer.isAboutLogin || answer.isTemporary === true) return answer;
      // Nobody has got the mail, so it is safe to send it again.
      tokens.discard(keptToken);
    }

    const newToken = await tokens.obtain(tokenRequest, leftMs());
    if (!newToken.ok) return newToken.error;
    return sendWithToken(request, newToken.value, leftMs());
  }

  return { send, close: () => connections.close() };
}

async function sendMail(transport: Transport, { message, without = [] }: MailRequest): Promise<MailAnswer> {
  const { from, to, subject, html } = message;
  const left = without.length === 0 ? undefined : (await addressesOf(to)).filter((one) => !without.includes(one));
  if (left?.length === 0) return recipientsAnswer([], []);
  // The library fails on an empty body.
  const body = { content: html || ' ', contentType: 'text/html; charset=UTF-8' };
  try {
    const { accepted, rejectedErrors = [] } = await transport.sendMail({
      from,
      to: [...to],
      ...(left === undefined ? {} : { envelope: { from, to: left } }),
      subject,
      html: body,
      // An event's text must not be able to make the mail library read a file or fetch a URL.
      disableFileAccess: true,
      disableUrlAccess: true,
    });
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
  return createTransport({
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
    socketTimeout: dialLimitMs,
  });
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
