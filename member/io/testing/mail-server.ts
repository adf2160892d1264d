import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';

/** Replies to the commands of one session that concern its login. A token that expires ends the session's login too. */
function tokenGate(isValid: (login: string) => boolean): (line: string) => string | undefined {
  let login = '';
  return (line) => {
    const [verb, mechanism, given = ''] = line.split(' ');
    if (verb === 'EHLO') return '250-hello\r\n250 AUTH LOGIN XOAUTH2';
    if (verb === 'MAIL' && !isValid(login)) return '530 5.7.57 Client not authenticated';
    if (verb !== 'AUTH') return undefined;
    if (mechanism !== 'XOAUTH2') return '535 5.7.139 Basic authentication is disabled';
    login = Buffer.from(given, 'base64').toString();
    return isValid(login) ? '235 2.7.0 Welcome' : `535 5.7.3 Authentication unsuccessful for ${JSON.stringify(login)}`;
  };
}

/**
 * A mail server for one test. `replies` has the next replies for each recipient's local part, and for the commands
 * `MAIL` and `DATA`. Later ones accept. `.` is the end of a mail, and an empty reply is none at all. With `isValid`, it demands an XOAUTH2 login.
 */
export async function mailServer(replies: Record<string, string[]>, isValid?: (login: string) => boolean) {
  /** The recipients of the accepted mails, and the subjects that each has got. */
  const got: string[] = [];
  const subjects: Record<string, string[]> = {};
  const messageIds: string[] = [];
  const sockets: Socket[] = [];
  const connections = { total: 0, open: 0 };
  const server = createServer((socket) => {
    sockets.push(socket);
    connections.total++;
    connections.open++;
    socket.on('close', () => connections.open--);

    const to: string[] = [];
    const gate = isValid && tokenGate(isValid);
    let [subject, isInMail] = ['', false];
    const reply = (line: string): string => {
      const name = /^RCPT TO:<(\w+)@/.exec(line)?.[1];
      const own = replies[name ?? line.slice(0, 4)]?.shift();
      if (line === 'RSET') to.length = 0;
      if (name !== undefined && own === undefined) to.push(name);
      for (const one of line === '.' ? to.splice(0) : []) {
        got.push(one);
        (subjects[one] ??= []).push(subject);
      }
      isInMail = line === 'DATA' && own === undefined;
      return own ?? (isInMail ? '354 go on' : '250 ok');
    };
    socket.write('220 ready\r\n');
    createInterface(socket)
      .on('error', () => socket.destroy())
      .on('line', (line) => {
        if (isInMail && line.startsWith('Message-ID: ')) messageIds.push(line.slice('Message-ID: '.length));
        if (isInMail && line !== '.') subject = /^Subject: (.*)/.exec(line)?.[1] ?? subject;
        else say(socket, gate?.(line) ?? reply(line));
      });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const sayLate = (reply: string): void => say(sockets.at(-1), reply);
  return { port: (server.address() as AddressInfo).port, got, subjects, messageIds, connections, sayLate };
}

function say(socket: Socket | undefined, reply: string): void {
  if (reply !== '') socket?.write(`${reply}\r\n`);
}
