import { expect, test } from 'vitest';
import { Authorities } from './authorities.ts';

const pem = (name: string) => `-----BEGIN CERTIFICATE-----\n${name}\n-----END CERTIFICATE-----`;
const files = {
  '/etc/pki/tls/certs/ca-bundle.crt': pem('node') + pem('bundle'),
  '/etc/ssl/certs/company.pem': pem('company'),
  '/own.pem': pem('own'),
  '/extra.pem': pem('extra'),
};

function missing(): never {
  throw Object.assign(new Error('no such file'), { code: 'ENOENT' });
}

function authoritiesOn(platform: string, environment = {}) {
  const fs = {
    readFileSync: (path: string) => files[path] ?? missing(),
    readdirSync: (path: string) => (path === '/etc/ssl/certs' ? ['company.pem', 'folder'] : missing()),
  };
  const tls = {
    rootCertificates: [pem('node')],
    getCACertificates: () => [pem('store')],
    createSecureContext: (options) => options,
  };
  return new Authorities({ fs, tls, environment, platform });
}

test.each([
  ['linux', {}, ['node', 'bundle', 'company']],
  [
    'linux',
    { SSL_CERT_FILE: '/own.pem', SSL_CERT_DIR: '/none', NODE_EXTRA_CA_CERTS: '/extra.pem' },
    ['node', 'extra', 'own'],
  ],
  ['win32', {}, ['node', 'store']],
  ['darwin', { SSL_CERT_FILE: '/own.pem' }, ['node', 'store', 'own']],
])('on %s with %j, trusts %j', (platform, environment, names) => {
  expect(authoritiesOn(platform, environment).listedIn({ rejectUnauthorized: true }).ca).toEqual(names.map(pem));
});

test("a client's own authority is the only one it trusts, and its certificate is not lost in a shared context", () => {
  const authorities = authoritiesOn('linux');
  const own = { rejectUnauthorized: true, ca: 'mine' };
  expect(authorities.addedTo(own)).toEqual(own);
  expect(authorities.addedTo({ rejectUnauthorized: true, cert: 'c' })).toEqual({
    rejectUnauthorized: true,
    cert: 'c',
    ca: expect.any(Array),
  });
});
