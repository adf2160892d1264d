/**
 * Connects a single page to several hosts. Each message is prefixed with its cluster's name (`contract/channels.ts`).
 */
import { channelText, readChannelText } from '../../contract/channels.ts';
import type { WireConnection, WireServer } from './wire-server.ts';

/** A page has only a few tabs, so exceeding this limit indicates a bug or an attack. */
const channelLimit = 100;

/** `serverOf` returns undefined if there is no such cluster. */
export function channelServer(serverOf: (cluster: string) => WireServer | undefined): WireServer {
  return {
    connect(send) {
      const connections = new Map<string, WireConnection>();
      const end = (cluster: string): void => {
        connections.get(cluster)?.close();
        connections.delete(cluster);
      };
      const open = (cluster: string): WireConnection | undefined => {
        const opened = connections.size < channelLimit ? serverOf(cluster) : undefined;
        const connection = opened?.connect(
          (text) => send(channelText(cluster, text)),
          () => {
            connections.delete(cluster);
            send(channelText(cluster, null));
          },
        );
        if (connection === undefined) send(channelText(cluster, null));
        else connections.set(cluster, connection);
        return connection;
      };
      return {
        receive(whole) {
          const { cluster, text } = readChannelText(whole);
          if (text !== null) return (connections.get(cluster) ?? open(cluster))?.receive(text) ?? true;
          end(cluster);
          return true;
        },
        close() {
          for (const cluster of connections.keys()) end(cluster);
        },
      };
    },
  };
}
