/** Lets Electron's main process make calls to the lab host in the same way as a page does, over the same protocol. */
import { socketBridge, type SocketBridge, type SocketLike } from '../contract/client/socket-bridge.ts';
import type { WireServer } from '../host/transport/wire-server.ts';

export function hostLinks(wire: WireServer): SocketBridge {
  const open = (): SocketLike => {
    const socket: SocketLike = {
      send: (text) => void connection.receive(text),
      onopen: null,
      onclose: null,
      onmessage: null,
    };
    const connection = wire.connect(
      (text) => socket.onmessage?.({ data: text }),
      () => socket.onclose?.(undefined as never),
    );
    queueMicrotask(() => socket.onopen?.(undefined as never));
    return socket;
  };
  const links = socketBridge({ open, later: (run, ms) => setTimeout(run, ms) });
  // Act like a hidden page, which gets at most one state update per second.
  links.setVisible(false);
  return links;
}
