/** A private certificate authority and the certificates that it signs, for tests. */
import { generateKeyPairSync } from 'node:crypto';
import { writeCertificate } from '../../../member/io/rpc/certificate.ts';

export interface Signed {
  readonly cert: string;
  readonly key: string;
}

export interface TestAuthority {
  /** The CA certificate in PEM format, which is how users supply it in a connection's settings. */
  readonly ca: string;
  sign(name: string, lastYear?: number): Signed;
}

const newKey = () => generateKeyPairSync('ec', { namedCurve: 'P-256' });

export function testAuthority(name: string): TestAuthority {
  const own = newKey();
  const issuer = { name, privateKey: own.privateKey };
  return {
    ca: writeCertificate({ name, publicKey: own.publicKey, isAuthority: true }, issuer),
    sign(subject, lastYear) {
      const { publicKey, privateKey } = newKey();
      return {
        cert: writeCertificate({ name: subject, publicKey, isAuthority: false }, issuer, lastYear),
        key: privateKey.export({ type: 'pkcs8', format: 'pem' }),
      };
    },
  };
}
