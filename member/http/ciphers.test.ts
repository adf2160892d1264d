import { expect, test } from 'vitest';
import { openSslCipher } from './ciphers.ts';

test.each([
  ['TLS_RSA_WITH_AES_128_CBC_SHA', 'AES128-SHA'],
  ['tls_ecdhe_rsa_with_aes_256_gcm_sha384', 'ECDHE-RSA-AES256-GCM-SHA384'],
  ['TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305', 'ECDHE-ECDSA-CHACHA20-POLY1305'],
  ['TLS_AES_128_GCM_SHA256', 'TLS_AES_128_GCM_SHA256'],
  ['!aNULL', '!aNULL'],
])('%s becomes %s', (name, expected) => expect(openSslCipher(name)).toBe(expected));
