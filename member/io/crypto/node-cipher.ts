/** The cryptographic functions that a member needs, implemented with OpenSSL. */
import { createHmac } from 'node:crypto';
import { nodeAesGcm } from '../gossip/node-aes-gcm.ts';

export const nodeCipher = {
  mac: (key: string, text: string): string => createHmac('sha256', key).update(text).digest('hex'),
  gossipKey: (clusterKey: string): Uint8Array =>
    new Uint8Array(createHmac('sha256', clusterKey).update('gossip').digest()),
  aesGcm: nodeAesGcm,
};
