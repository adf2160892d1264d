/** Sends mail over SMTP. The library is loaded when the first message is sent. */
import { hideSecrets } from '../../base/hide-secrets.ts';
import type { DeliveryAnswer, HandlerPorts, MailRequest } from '../../handlers/ports.ts';
import { describeRefused } from '../../handlers/smtp/partial-mails.ts';
import { AccessToken } from './access-token.ts';
import { systemAuthorities } from './authorities.ts';
import { ConnectionPool, type PooledSender } from './connection-pool.ts';

const implicitTlsPort = 465;
const tooLargeCode = 552;
const dialLimitMs = 30_000;

type Server = Omit<MailRequest['server'], 'idleMs' | 'tokenRequest'> & { readonly accessToken?: string };
type Transport = Awaited<ReturnType<typeof open>>;

export function createMailSender(http: HandlerPorts['http']): PooledSender<MailRequest> {
  const connections = new ConnectionPool<Server, Transport>(open, (transport) => transport.close());
  const token = new AccessToken(http);
  return {
    async send(request, limitMs) {
      const { idleMs, tokenRequest, ...server } = request.server;
      const work = (transport: Transport) => sendMail(transport, request);
      if (tokenRequest === undefined) return connections.use(server, { limitMs, idleMs }, work);
      const endMs = performance.now() + limitMs;
      const leftMs = (): number => Math.max(1, Math.ceil(endMs - performance.now()));
      // A session ends with its token, so each token gets its own connection.
      const sendWith = async (accessToken: string): Promise<DeliveryAnswer> => {
        const answer = await connections.use({ ...server, accessToken }, { limitMs: leftMs(), idleMs }, work);
        return { ...answer, refusal: answer.refusal && hideSecrets(answer.refusal, [accessToken], '***') };
      };
      const kept = token.kept(tokenRequest);
      const first = kept === undefined ? undefined : await sendWith(kept);
      if (first !== undefined && !mayBlameLogin(first)) return first;
      const renewed = await token.renew(tokenRequest, leftMs());
      return renewed.ok ? sendWith(renewed.value) : renewed.error;
    },
    close: () => connections.close(),
  };
}

/** Servers have no common reply for a token that has ended early. Nobody has got such a mail, so a repeat is safe. */
function mayBlameLogin({ refusal, recipients, isTooLarge }: DeliveryAnswer): boolean {
  return refusal !== null && recipients === undefined && isTooLarge !== true;
}

async function sendMail(transport: Transport, { message, without = [] }: MailRequest): Promise<DeliveryAnswer> {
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
    return { refusal, isTemporary: code < 500, isTooLarge: code === tooLargeCode };
  }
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
