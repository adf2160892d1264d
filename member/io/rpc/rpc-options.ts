import type { ChannelOptions, Server } from '@grpc/grpc-js';
import type { Http2Server } from 'node:http2';

/**
 * Maximum message size. It is high because an invitation to join a cluster contains all of the cluster's handlers, and
 * a single alert event can take several megabytes (see alerts/model/size.ts).
 */
const maxMessageBytes = 16 * 1024 * 1024;

/**
 * How much may be on its way before the sender must wait. HTTP/2's default of 64 kB costs a turn of both event loops for
 * each part. On a busy member, a large call then takes many seconds, and all other calls wait behind it.
 */
const windowBytes = 4 * 1024 * 1024;

/** grpc-js has an option for the window of a client, but none for that of a server. Call this before any connection. */
export function widenWindows(server: Server): void {
  const inner: ReadonlyMap<Http2Server, unknown> = server['http2Servers'];
  for (const http2 of inner.keys()) {
    http2.updateSettings({ initialWindowSize: windowBytes });
    http2.on('session', (session) => session.setLocalWindowSize(windowBytes));
  }
}

export const serverOptions: ChannelOptions = {
  'grpc.max_receive_message_length': maxMessageBytes,
  'grpc.max_send_message_length': maxMessageBytes,
  // Nothing reads gRPC's own statistics, and keeping them makes every call slower.
  'grpc.enable_channelz': 0,
  // Keepalive pings on idle connections detect members that have disappeared without disconnecting.
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': 5_000,
};

export const channelOptions: ChannelOptions = {
  ...serverOptions,
  'grpc-node.flow_control_window': windowBytes,
  'grpc.keepalive_permit_without_calls': 1,
  // A restarted member must be reachable again within a second.
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.min_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 500,
  // A replaced machine may have a new IP address. By default, gRPC keeps trying the old one for 30 s.
  'grpc.dns_min_time_between_resolutions_ms': 2_000,
  // gRPC must not retry calls, because the member itself decides which ones to retry.
  'grpc.enable_retries': 0,
  'grpc.enable_http_proxy': 0,
  'grpc.service_config_disable_resolution': 1,
  'grpc.use_local_subchannel_pool': 1,
};
