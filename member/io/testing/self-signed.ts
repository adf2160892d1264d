import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeCertificate } from '../rpc/certificate.ts';

/** Writes a self-signed certificate for `localhost` and its key into the folder, and returns their paths. */
export function selfSigned(folder: string, lastYear?: number): { readonly cert: string; readonly key: string } {
  const name = 'localhost';
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')];
  writeFileSync(cert, writeCertificate({ name, publicKey, isAuthority: true }, { name, privateKey }, lastYear));
  writeFileSync(key, privateKey.export({ format: 'pem', type: 'pkcs8' }));
  return { cert, key };
}
