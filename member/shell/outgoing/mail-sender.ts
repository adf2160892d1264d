/** Sends mail over SMTP. The library is loaded when the first message is sent. */
import type { MailRequest } from '../../handlers/ports.ts';
import { systemAuthorities } from './authorities.ts';
import { ConnectionPool, type PooledSender } from './connection-pool.ts';

const implicitTlsPort = 465;
const tooLargeCode = 552;
const dialLimitMs = 30_000;

type Server = Omit<MailRequest['server'], 'idleMs'>;
type Transport = Awaited<ReturnType<typeof open>>;

export function createMailSender(): PooledSender<MailRequest> {
  const connections = new ConnectionPool<Server, Transport>(open, (transport) => transport.close());
  return {
    send: ({ server: { idleMs, ...server }, message }, limitMs) =>
      connections.use(server, { limitMs, idleMs }, async (transport) => {
        const { from, to, subject, html } = message;
        const body = { content: html, contentType: 'text/html; charset=UTF-8' };
        try {
          await transport.sendMail({
            from,
            to: [...to],
            subject,
            html: body,
            // An event's text must not be able to make the mail library read a file or fetch a URL.
            disableFileAccess: true,
            disableUrlAccess: true,
          });
          return { refusal: null };
        } catch (error) {
          if (!isRefusal(error)) throw error;
          const { message: refusal, responseCode: code } = error;
          return { refusal, isTemporary: code < 500, isTooLarge: code === tooLargeCode };
        }
      }),
    close: () => connections.close(),
  };
}

async function open({ host, port, username, password, isInsecure }: Server) {
  const { createTransport } = await import('nodemailer');
  return createTransport({
    pool: true,
    maxConnections: 1,
    host,
    port,
    secure: port === implicitTlsPort,
    // As in 1.5.4, a password is only sent unencrypted if the server is on this machine.
    requireTLS: username !== '' && !/^(?:localhost|127\.[\d.]+|::1)$/.test(host),
    ...(username === '' ? {} : { auth: { user: username, pass: password } }),
    tls: systemAuthorities.listedIn({ rejectUnauthorized: !isInsecure }),
    connectionTimeout: dialLimitMs,
    greetingTimeout: dialLimitMs,
    socketTimeout: dialLimitMs,
  });
}

/** Whether the server itself rejected the message. */
function isRefusal(error: unknown): error is Error & { readonly responseCode: number } {
  return error instanceof Error && typeof Reflect.get(error, 'responseCode') === 'number';
}
