/**
 * Multiplexes several cluster connections over a single connection. Each frame consists of a cluster name, a line break
 * and a message. Messages never contain line breaks. A frame with only a name means that the cluster's connection has
 * closed.
 */
export interface ChannelText {
  readonly cluster: string;
  /** Null means that the connection has closed. */
  readonly text: string | null;
}

export function channelText(cluster: string, text: string | null): string {
  return text === null ? cluster : `${cluster}\n${text}`;
}

export function readChannelText(whole: string): ChannelText {
  const end = whole.indexOf('\n');
  return end < 0 ? { cluster: whole, text: null } : { cluster: whole.slice(0, end), text: whole.slice(end + 1) };
}
