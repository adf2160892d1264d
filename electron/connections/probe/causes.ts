/** Explains why a step of a connection probe probably failed, and what to do about it. */
import type { ProbeStepName } from '../../contract/connections.ts';
import { protectedRemedy } from '../../contract/member-names.ts';
import type { ProbeError } from './probe.ts';

interface Place {
  readonly host: string;
  readonly port: number;
  readonly protocol: string;
}

/** Without this permission, macOS reports that there is no route to a host in the same network. */
const localNetworkAdvice =
  ' If it is in your own network, allow Kapacitor Lab under System Settings, Privacy & Security, Local Network.';

/** The likely cause of a failed step and its remedy, as sentences for the user. */
export function explainFailure(
  step: ProbeStepName,
  { code, text }: ProbeError,
  place: Place,
  platform = process.platform,
): string {
  const { host, port } = place;
  const advice = platform === 'darwin' ? localNetworkAdvice : '';

  switch (step) {
    case 'tunnel':
      return 'The tunnel is closed. Check the SSH host and the login there.';
    case 'name':
      return code === 'ENOTFOUND'
        ? `The hostname ${host} could not be resolved. Check the spelling. Internal names may need a VPN.`
        : 'The DNS server is not responding. Check your network connection.';
    case 'route':
      return `${host} can't be reached from this computer. It may be down, behind a firewall, or only reachable over a VPN.${advice}`;
    case 'port':
      return `The host is up but nothing is listening on ${port}. Kapacitor may have stopped, or a firewall may be blocking this computer.`;
    case 'tls':
      return tlsCause(code, text, host);
    case 'login':
      if (code === 'protected') return `The member is running, but serves only its own computer. ${protectedRemedy}`;
      if (code === 'no-login') return 'The member asks for a login. Enter a user and a password, or a token.';
      return code === '403'
        ? 'The login is correct, but this user is not allowed to read tasks.'
        : 'The member refused the login. Check the user and the password or token.';
    case 'kapacitor':
      return kapacitorCause(code, text, place);
  }
}

function tlsCause(code: string, text: string, host: string): string {
  if (code === 'CERT_HAS_EXPIRED') return "The member's certificate has expired. It needs a new one.";
  if (code === 'CERT_NOT_YET_VALID') return "The member's certificate is not valid yet. Check this computer's clock.";
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `The certificate is for another name, not for ${host}. Use the name in the certificate.`;
  if (/SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|CERT_UNTRUSTED|CERT_SIGNATURE/.test(code))
    return 'The certificate comes from an authority that this computer does not know. Add the CA file for the cluster.';

  if (/WRONG_VERSION|PACKET_LENGTH|HTTP_REQUEST/.test(`${code} ${text}`.toUpperCase().replaceAll(' ', '_')))
    return 'This port does not use TLS. Try the address with http:// instead of https://.';
  if (/CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE|BAD_CERTIFICATE/.test(code))
    return 'The member requires a client certificate, or does not accept this one.';

  if (code === 'no-answer')
    return 'The member accepts connections but does not respond. It may be frozen or overloaded.';
  return 'No encrypted connection could be made. The port may belong to another program.';
}

function kapacitorCause(code: string, text: string, { port, protocol }: Place): string {
  if (code === 'no-answer')
    return 'The member accepts connections but does not respond. It may be frozen or overloaded.';
  if (/HTTP request to an HTTPS server/i.test(text))
    return `Port ${port} expects TLS. Try the address with https:// instead of http://.`;
  if (code === 'not-kapacitor') return `Another program is responding on port ${port}. Check the port.`;

  return protocol === 'http:'
    ? `The connection was closed without a response. Port ${port} may need https:// instead of http://.`
    : `The connection was closed without a response. Another program may be using port ${port}.`;
}
