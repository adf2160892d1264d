/**
 * The local storage key for the session secret, which the page needs to open a WebSocket to the host. The page gets the
 * secret by sending either the token from the URL that the lab printed, or the secret from its last visit. It needs
 * neither if the operating system confirms that the request comes from the user who runs the lab. Local storage is used
 * because only this origin can read it. A cookie would be sent to every port on this computer.
 */
const key = 'kapacitor-lab-session';

/** Removes the token from the URL, to keep it out of the browser's history. */
export function takeToken({ location, history }: Pick<Window, 'location' | 'history'>): string {
  const token = /^#([\w-]{43})$/.exec(location.hash)?.[1] ?? '';
  if (token !== '') history.replaceState(history.state, '', location.pathname + location.search);
  return token;
}

export type OpenedSession = { readonly secret: string } | { readonly refusal: string };

/** Requests a session from the host. Rejects if the host doesn't respond. */
export async function openSession(token: string, kept: Pick<Storage, 'getItem' | 'setItem'>): Promise<OpenedSession> {
  let refusal = '';
  for (const held of new Set([token, kept.getItem(key) ?? ''])) {
    const answer = await fetch('/session', { method: 'POST', body: held });
    const text = (await answer.text()).trim();
    if (answer.ok) {
      kept.setItem(key, text);
      return { secret: text };
    }
    refusal = text;
  }
  return { refusal };
}
