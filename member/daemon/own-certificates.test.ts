import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadConfig } from '../config/load.ts';
import { writeCertificate } from '../io/rpc/certificate.ts';
import { readOwnCertificates } from './own-certificates.ts';

const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
afterAll(() => rmSync(folder, { recursive: true }));

test("the user's certificates are loaded in full, or startup fails with the cause", () => {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const other = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const file = (name: string, text: string | Buffer): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const cert = file(
    'cert.pem',
    writeCertificate({ name: 'm', publicKey, isAuthority: true }, { name: 'm', privateKey }),
  );
  const key = file('key.pem', privateKey.export({ format: 'pem', type: 'pkcs8' }));
  const strange = file('other.pem', other.privateKey.export({ format: 'pem', type: 'pkcs8' }));
  const loaded = loadConfig({ file: 'data_dir = "/d"\n', dataDirWithoutFile: '', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);
  const { rpc } = loaded.value.config;
  const read = (changes: object): unknown => {
    const result = readOwnCertificates({ rpc: { ...rpc, ...changes } });
    return result.ok ? Object.keys(result.value ?? {}) : result.error;
  };
  expect(read({})).toEqual([]);
  expect(read({ 'ssl-ca': cert, 'ssl-cert': cert, 'ssl-key': key })).toEqual(['ca', 'cert', 'key']);
  expect(read({ 'ssl-ca': cert })).toBe('[rpc] ssl-cert, ssl-key: set all of ssl-ca, ssl-cert, ssl-key, or none');
  expect(read({ 'ssl-ca': cert, 'ssl-cert': cert, 'ssl-key': strange })).toBe(
    `[rpc] ssl-key = ${strange}: this key does not match ssl-cert`,
  );
  expect(read({ 'ssl-ca': cert, 'ssl-cert': join(folder, 'none'), 'ssl-key': key })).toContain('ssl-cert = ');
});
