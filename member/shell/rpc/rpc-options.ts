import type { ChannelOptions } from '@grpc/grpc-js';

/**
 * Maximum message size. It is high because an invitation to join a cluster contains all of the cluster's handlers, and
 * a single alert event can take several megabytes (see alerts/size.ts).
 */
const maxMessageBytes = 16 * 1024 * 1024;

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
