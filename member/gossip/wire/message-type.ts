/**
 * The type byte that begins every message, and every wrapper around a message (such as compression or a checksum). Only
 * encrypted UDP packets don't begin with one.
 */
export const typeByte = {
  ping: 0,
  'indirect-ping': 1,
  ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  pushPull: 6,
  compound: 7,
  user: 8,
  compress: 9,
  encrypt: 10,
  nack: 11,
  crc: 12,
  error: 13,
  label: 244,
} as const;
