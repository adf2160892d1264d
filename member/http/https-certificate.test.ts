import { generateKeyPairSync } from 'node:crypto';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { selfSigned } from '../io/testing/self-signed.ts';
import { HttpsCertificate } from './https-certificate.ts';

const now = Date.parse('2030-06-01T00:00:00Z');
const endOf = (year: number): number => Date.parse(`${year}-12-31T23:59:59Z`);

function open() {
  const folder = mkdtempSync(join(tmpdir(), 'certificate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { cert, key } = selfSigned(folder, 2030);
  const logger = { info: vi.fn(), error: vi.fn() };
  const opened = HttpsCertificate.open({ certFile: cert, keyFile: key, settings: { minVersion: 'TLSv1.3' } }, logger);
  if (!opened.ok) throw new Error(opened.error);
  return { folder, cert, key, logger, certificate: opened.value };
}

type Files = ReturnType<typeof open>;
const keyOfAnotherType = generateKeyPairSync('ed25519').privateKey.export({ format: 'pem', type: 'pkcs8' });

test('takes a renewed certificate once, with the same settings', () => {
  const { folder, cert, certificate } = open();
  expect(certificate.renew(now)).toBe(false);
  selfSigned(folder, 2031);
  expect([certificate.renew(now), certificate.renew(now), certificate.expiresMs]).toEqual([true, false, endOf(2031)]);
  expect(certificate.tlsOptions).toMatchObject({ cert: readFileSync(cert, 'utf8'), minVersion: 'TLSv1.3' });
});

test.each<[string, (files: Files) => void, RegExp]>([
  ['is missing', ({ cert }) => rmSync(cert), /cert\.pem: /],
  ['is empty', ({ cert }) => writeFileSync(cert, ''), /cert\.pem: /],
  ['has half a chain', ({ cert }) => appendFileSync(cert, readFileSync(cert).subarray(0, 200)), /cert\.pem: /],
  ['has no key', ({ key }) => writeFileSync(key, 'no key'), /key\.pem: /],
  ['has a key of another type', ({ key }) => writeFileSync(key, keyOfAnotherType), /belongs to another certificate/],
  ['has expired', ({ folder }) => selfSigned(folder, 2029), /it expired at 2029-12-31T23:59:59Z/],
])('keeps the old certificate and warns while the new one %s', (_what, spoil, cause) => {
  const files = open();
  const { certificate, logger } = files;
  const before = certificate.tlsOptions;
  spoil(files);
  for (let look = 0; look < 3; look++) expect(certificate.renew(now)).toBe(false);
  expect([certificate.tlsOptions, certificate.expiresMs]).toEqual([before, endOf(2030)]);
  expect(warningTexts(certificate.warnings(now))).toEqual([expect.stringMatching(cause)]);
  expect(logger.error).toHaveBeenCalledOnce();
  selfSigned(files.folder, 2031);
  expect([certificate.renew(now), warningTexts(certificate.warnings(now))]).toEqual([true, []]);
});

test('does not warn if it looks between the writing of the certificate and of its key', () => {
  const { folder, key, certificate } = open();
  const oldKey = readFileSync(key);
  selfSigned(folder, 2031);
  const newKey = readFileSync(key);
  writeFileSync(key, oldKey);
  expect([certificate.renew(now), warningTexts(certificate.warnings(now))]).toEqual([false, []]);
  writeFileSync(key, newKey);
  expect(certificate.renew(now)).toBe(true);
});

test('waits with a certificate until it is valid', () => {
  const { folder, certificate } = open();
  selfSigned(folder, 2031);
  expect([certificate.renew(Date.parse('1999-12-31T00:00:00Z')), certificate.renew(now)]).toEqual([false, true]);
});

test('warns from 14 days before the certificate expires', () => {
  const { cert, certificate } = open();
  const warningsAt = (days: number) => warningTexts(certificate.warnings(endOf(2030) + days * 86_400_000));
  const advice = `it is valid until 2030-12-31T23:59:59Z; renew ${cert}`;
  expect(warningsAt(-14.1)).toEqual([]);
  expect(warningsAt(-13.9)).toEqual([`the HTTPS certificate expires soon: ${advice}`]);
  expect(warningsAt(0.1)).toEqual([`the HTTPS certificate has expired, so points may be lost: ${advice}`]);
});
