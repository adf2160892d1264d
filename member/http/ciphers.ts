import { createSecureContext } from 'node:tls';

/** Translates the name of a cipher suite in Go, as Kapacitor takes it, to OpenSSL's. Other names stay as they are. */
export function openSslCipher(name: string): string {
  const upper = name.toUpperCase();
  const [, exchange = '', cipher] = /^TLS_(?:RSA|(ECDHE_[A-Z]+))_WITH_(\w+)$/.exec(upper) ?? [];
  if (cipher === undefined) return upper.startsWith('TLS_') ? upper : name;
  const own = cipher.replace('AES_', 'AES').replace('_CBC', '').replace('POLY1305_SHA256', 'POLY1305');
  return (exchange === '' ? own : `${exchange}_${own}`).replaceAll('_', '-');
}

/** The names that select no cipher here: misspelled ones, RC4 and 3DES. OpenSSL would skip them without a word. */
export function unusableCiphers(names: readonly string[]): readonly string[] {
  // These signs begin OpenSSL's rules that remove or sort ciphers.
  return names.filter((name) => !/^[!+@-]/.test(name) && !isUsable(name));
}

function isUsable(name: string): boolean {
  try {
    createSecureContext({ ciphers: openSslCipher(name) });
    return true;
  } catch {
    return false;
  }
}
