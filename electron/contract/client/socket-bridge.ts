/**
 * Implements `HostLinks` over a socket that keeps reconnecting while the page is open. The socket is either the browser
 * host's WebSocket or the preload's wrapper around Electron's IPC. The socket and the timer are injected, so this file
 * has no library dependencies.
 */
import type { HostLinks } from '../bridge.ts';
import { channelText, readChannelText } from '../channels.ts';
import { wireBridge, type WireBridge } from './wire-bridge.ts';

/** The parts of the browser's WebSocket that this file uses. */
export interface SocketLike {
  send(text: string): void;
  onopen: ((event: never) => void) | null;
  onclose: ((event: never) => void) | null;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
}

export interface SocketBridgeOptions {
  readonly open: () => SocketLike;
  readonly later: (run: () => void, ms: number) => unknown;
}

export interface SocketBridge extends HostLinks {
  /** Call this when the page becomes visible or hidden. */
  setVisible(visible: boolean): void;
}

/** The connection to one cluster, and its listeners. */
class Channel {
  readonly wire: WireBridge;
  isConnected = false;
  private readonly listeners = new Set<(isConnected: boolean) => void>();

  constructor(send: (text: string) => void) {
    this.wire = wireBridge(send);
  }

  watch(listener: (isConnected: boolean) => void): () => void {
    this.listeners.add(listener);
    listener(this.isConnected);
    return () => this.listeners.delete(listener);
  }

  turn(isConnected: boolean): void {
    if (isConnected) this.wire.opened();
    else this.wire.closed();
    this.isConnected = isConnected;
    for (const listener of this.listeners) listener(isConnected);
  }
}

const retryMs = 1_000;

export function socketBridge({ open, later }: SocketBridgeOptions): SocketBridge {
  const channels = new Map<string, Channel>();
  let socket: SocketLike | null = null;
  let isPageVisible = true;
  let shown: string | null = null;

  const showVisibility = (): void => {
    for (const [cluster, { wire }] of channels) wire.setVisible(isPageVisible && (shown === null || cluster === shown));
  };
  const channelOf = (cluster: string): Channel => {
    const known = channels.get(cluster);
    if (known !== undefined) return known;
    const channel = new Channel((text) => socket?.send(channelText(cluster, text)));
    channels.set(cluster, channel);
    showVisibility();
    if (socket !== null) channel.turn(true);
    return channel;
  };
  const take = (whole: string): void => {
    const { cluster, text } = readChannelText(whole);
    const channel = channels.get(cluster);
    if (text !== null) return channel?.wire.receive(text);
    // The host process that serves this cluster has disconnected. Keep retrying until it is back.
    channel?.turn(false);
    // A message that has crossed this news has opened another connection, which would refuse our subscriptions as repeats.
    socket?.send(channelText(cluster, null));
    later(() => {
      if (socket !== null && channel?.isConnected === false) channel.turn(true);
    }, retryMs);
  };
  const connect = (): void => {
    const opened = open();
    opened.onopen = () => {
      socket = opened;
      for (const channel of channels.values()) channel.turn(true);
    };
    opened.onmessage = ({ data }) => {
      if (typeof data === 'string') take(data);
    };
    opened.onclose = () => {
      socket = null;
      for (const channel of channels.values()) channel.turn(false);
      later(connect, retryMs);
    };
  };
  connect();
  return {
    request: (cluster, name, input) => channelOf(cluster).wire.bridge.request(name, input),
    subscribe: (cluster, stream, parameter, listener) =>
      channelOf(cluster).wire.bridge.subscribe(stream, parameter, listener),
    watch: (cluster, listener) => channelOf(cluster).watch(listener),
    show(cluster) {
      shown = cluster;
      showVisibility();
    },
    leave(cluster) {
      if (channels.delete(cluster)) socket?.send(channelText(cluster, null));
    },
    setVisible(visible) {
      isPageVisible = visible;
      showVisibility();
    },
  };
}
