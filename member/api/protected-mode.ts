/** What a member without logins tells a caller from another computer (rule D27), and how a client recognizes that. */

const lead = 'this member has no logins, so only its own computer may use its API';

/** `mistypedKeys` are the mistakes in the configuration that keep `allow-without-login` from having an effect. */
export function protectedModeText(mistypedKeys: readonly string[]): string {
  const remedies =
    'add users and set [http] auth-enabled = true, or, if you trust everybody who can reach it, set [http] allow-without-login = true';
  const obstacle = mistypedKeys.length === 0 ? '' : '. First correct the mistyped key that its log names';
  return `${lead}; ${remedies}${obstacle}`;
}

/** Whether the body of a 403 has that text. */
export function isProtectedModeText(body: string): boolean {
  return body.includes(lead);
}
