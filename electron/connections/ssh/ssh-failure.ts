/** Explains ssh's error messages to the user. */
export interface SshFailure {
  /** The original error message from ssh. */
  readonly text: string;
  readonly cause: string;
  /** The fingerprint of an unknown host's key, for the user to confirm. */
  readonly hostKey: string | null;
}

const refusedLogin = /Permission denied|Too many authentication failures/;

export const noTunnelsOnWindows: SshFailure = {
  text: '',
  cause:
    "SSH tunnels don't work on Windows, because its ssh can't share a connection (ControlMaster). " +
    'Forward a port to each member with ssh -L, and connect to those ports.',
  hostKey: null,
};

/** Whether retrying is pointless until the user intervenes. Retrying a failed login could also lock the account. */
export function needsUser(failure: SshFailure): boolean {
  return (
    failure === noTunnelsOnWindows ||
    refusedLogin.test(failure.text) ||
    failure.text.includes('Host key verification failed')
  );
}

const causes: readonly (readonly [RegExp, string])[] = [
  [
    /IDENTIFICATION HAS CHANGED/,
    'The key of the SSH host has changed. Somebody may be intercepting the connection, or the host was reinstalled. ' +
      'Ask its administrator, then remove the old key with ssh-keygen -R.',
  ],
  [/unknown host key/, 'This SSH host is unknown here. Verify its fingerprint with its administrator.'],
  [
    /Could not resolve hostname/,
    'The SSH hostname could not be resolved. Check the spelling. Internal names may need a VPN.',
  ],
  [refusedLogin, 'The SSH host refused the login. Check the user, and the key, agent or password, then try again.'],
  [/Connection refused/, 'The SSH host is up but accepts no SSH connections on this port.'],
  [/timed out|No route to host|Network is unreachable/, "The SSH host can't be reached from this computer."],
  [/administratively prohibited|open failed/, 'The SSH host does not allow connections to the member.'],
  [/No such file|invalid format/, 'The key file is missing or does not contain a readable key.'],
  [/ENOENT/, 'This computer has no ssh program.'],
];

/** Explains what ssh has printed before it ended. */
export function sshFailure(text: string): SshFailure {
  const cause = causes.find(([pattern]) => pattern.test(text))?.[1] ?? 'The SSH connection ended.';
  const isUnknown = text.includes('unknown host key') && !text.includes('IDENTIFICATION HAS CHANGED');
  const hostKey = isUnknown ? (/SHA256:[\w+/]+/.exec(text)?.[0] ?? null) : null;
  return { text: text.trim().slice(-2_000), cause, hostKey };
}
