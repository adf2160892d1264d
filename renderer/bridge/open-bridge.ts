/** Connects the page to its host: through `window.lab` if the preload defined it, otherwise through a WebSocket. */
import type { HostLinks } from '../../electron/contract/bridge.ts';
import { socketBridge, type SocketLike } from '../../electron/contract/client/socket-bridge.ts';
import { openSession, takeToken, type OpenedSession } from './page-session.ts';

export function openBridge(): HostLinks {
  if (window.lab !== undefined) return window.lab;
  const token = takeToken(window);
  const bridge = socketBridge({
    open: () => pageSocket(token),
    later: (run, ms) => setTimeout(run, ms),
  });
  document.addEventListener('visibilitychange', () => bridge.setVisible(document.visibilityState === 'visible'));
  return bridge;
}

export function wireAddress(location: Pick<Location, 'protocol' | 'host'>): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/wire`;
}

/** Adapts the browser's socket to the interface that the bridge uses. The bridge reads only each message's data. */
function pageSocket(token: string): SocketLike {
  let socket: WebSocket | null = null;
  const like: SocketLike = { send: (text) => socket?.send(text), onopen: null, onclose: null, onmessage: null };
  const connect = (session: OpenedSession): void => {
    if ('refusal' in session) {
      // The host refused to open a session. Replace the page with the host's message, which explains how to get access.
      document.body.textContent = session.refusal;
      return;
    }
    socket = new WebSocket(`${wireAddress(window.location)}?${session.secret}`);
    // The bridge types these events as `never` because it does not read them, so the casts are safe.
    socket.addEventListener('open', (event) => like.onopen?.(event as never));
    socket.addEventListener('close', (event) => like.onclose?.(event as never));
    socket.addEventListener('message', (event: MessageEvent<unknown>) => like.onmessage?.({ data: event.data }));
  };
  // If the host doesn't respond, report a closed socket so that the bridge retries.
  openSession(token, window.localStorage).then(connect, () => like.onclose?.(undefined as never));
  return like;
}
