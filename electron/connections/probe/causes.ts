/** Explains why a step of a connection probe probably failed, and what to do about it. */
import { portOf, withoutBrackets } from '../../../member/base/network/proxy-rule.ts';
import type { ProbeStepName } from '../../contract/connections.ts';
import { protectedRemedy } from '../../contract/member-names.ts';

export interface ProbeFailure {
  readonly step: ProbeStepName;
  /** The system's error code, an HTTP status, or a code of our own. */
  readonly code: string;
  readonly text: string;
}

/** Without this permission, macOS reports that there is no route to a host in the same network. */
const localNetworkAdvice =
  ' If it is in your own network, allow Kapacitor Lab under System Settings, Privacy & Security, Local Network.';

/** The likely cause of a failed step and its remedy, as sentences for the user. */
export function explainFailure(
  failure: ProbeFailure,
  url: URL,
  proxy: string | null,
  platform = process.platform,
): string {
  if (proxy === null) return stepCause(failure, url, platform);

  const { step, code } = failure;
  const isProxys = step === 'tunnel' || ['403', '407', '502', '503', '504'].includes(step === 'login' ? '' : code);
  const refusal = step === 'tunnel' ? code : `status ${code}`;
  const cause = isProxys
    ? `The proxy ${proxy} gives no connection to ${url.host}: ${refusal}.`
    : `${stepCause(failure, url, platform)} The request went through the proxy ${proxy}.`;
  return `${cause} To connect directly, add the member to NO_PROXY.`;
}

function stepCause({ step, code, text }: ProbeFailure, url: URL, platform: NodeJS.Platform): string {
  const host = withoutBrackets(url.hostname);
  const port = portOf(url);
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
      if (code === 'forbidden') return 'The member refuses to list its tasks, with status 403. It may want a login.';
      return code === '403'
        ? 'The login is correct, but this user is not allowed to read tasks.'
        : 'The member refused the login. Check the user and the password or token.';
    case 'kapacitor':
      return kapacitorCause(code, text, port, url.protocol);
  }
}

const keyCauses: Readonly<Record<string, string>> = {
  'no-key': 'The client certificate has no key. Add its key file.',
  'encrypted-key':
    'The client key is encrypted with a passphrase. Decrypt it with openssl pkey -in KEY -out PLAIN, and use that file.',
  'other-key': 'The client key does not belong to the client certificate. Choose the matching pair.',
  'unreadable-key': "The client certificate or its key can't be read. Check that each is the right file.",
};

function tlsCause(code: string, text: string, host: string): string {
  const keyCause = keyCauses[code];
  if (keyCause !== undefined) return keyCause;

  if (code === 'CERT_HAS_EXPIRED') return "The member's certificate has expired. It needs a new one.";
  if (code === 'CERT_NOT_YET_VALID') return "The member's certificate is not valid yet. Check this computer's clock.";
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `The certificate is for another name, not for ${host}. Use the name in the certificate.`;
  if (/SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|CERT_UNTRUSTED|CERT_SIGNATURE/.test(code))
    return 'The certificate comes from an authority that this computer does not know. Add the CA file for the cluster.';

  if (/WRONG_VERSION|PACKET_LENGTH|HTTP_REQUEST/.test(`${code} ${text}`.toUpperCase().replaceAll(' ', '_')))
    return 'This port does not use TLS. Try the address with http:// instead of https://.';
  if (/CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE|BAD_CERTIFICATE|UNKNOWN_CA|ALERT_CERTIFICATE/.test(code))
    return 'The member requires a client certificate, or does not accept this one.';

  if (code === 'no-answer')
    return 'The member accepts connections but does not respond. It may be frozen or overloaded.';
  return `No encrypted connection could be made: ${text}.`;
}

function kapacitorCause(code: string, text: string, port: number, protocol: string): string {
  if (code === 'no-answer')
    return 'The member accepts connections but does not respond. It may be frozen or overloaded.';
  if (code === 'needs-tls') return `Port ${port} expects TLS. Try the address with https:// instead of http://.`;
  if (code === 'refused-name')
    return `The member does not accept the name ${text}, which a reverse proxy may have set. Add it to [http] allowed-origins in kapacitor.conf.`;
  if (code === 'redirect')
    return `This address redirects to ${text}. If that is the member, use that address. A login page in front of it must let the API through.`;
  if (['502', '503', '504'].includes(code))
    return `A reverse proxy responds with status ${code}, so it can't reach the member. Kapacitor may have stopped.`;
  if (code === '403')
    return 'A server in front of the member refuses this computer, with status 403. It may want a client certificate or a login.';
  if (/^\d+$|^HPE_/.test(code))
    return `Another program is responding on port ${port}. Check the port, and the path if there is a reverse proxy.`;

  return protocol === 'http:'
    ? `The connection was closed without a response. Port ${port} may need https:// instead of http://.`
    : 'The connection was closed without a response. The server may require a client certificate, or may have stopped.';
}
