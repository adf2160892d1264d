import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { testAuthority } from '../../../connections/testing/certificates.contract.ts';
import { newCertificates, renewCertificates } from './certificates.ts';

const dayMs = 86_400_000;
const servers = ['one', 'two.example.com', '192.0.2.3'];
// OpenSSL judges the dates by the real clock.
const nowMs = Date.now();

const madeDaysAgo = (days) => {
  const { warnings: _none, ...files } = newCertificates(servers, nowMs - days * dayMs);
  return files;
};
const lifeInDays = (pem) => {
  const { validFrom, validTo } = new X509Certificate(pem);
  return Math.round((Date.parse(validTo) - Date.parse(validFrom)) / dayMs);
};

describe("a cluster's certificates", () => {
  it('name every server, and last ten years and 825 days', () => {
    const { ca, cert } = madeDaysAgo(0);
    expect(new X509Certificate(cert).subjectAltName).toBe('DNS:one, DNS:two.example.com, IP Address:192.0.2.3');
    expect([lifeInDays(ca), lifeInDays(cert)]).toEqual([3_653, 825]);
  });

  it('stay while 90 days remain, in whatever order the servers are named', async () => {
    const files = madeDaysAgo(733);
    expect(await renewCertificates(files, servers.toReversed(), nowMs)).toEqual({
      ok: true,
      value: { ...files, warnings: [] },
    });
  });

  it.each([
    ['under 90 days remain', 735, servers],
    ['it has expired', 900, servers],
    ['a server is added', 0, [...servers, 'four']],
    ['a server is removed', 0, servers.slice(1)],
  ])('get a new cert.pem, and nothing else, if %s', async (_case, ageDays, names) => {
    const files = madeDaysAgo(ageDays);
    const { value } = await renewCertificates(files, names, nowMs);
    expect(value).toEqual({ ...files, cert: expect.not.stringContaining(files.cert), warnings: [] });
    expect(await renewCertificates(value, names, nowMs)).toEqual({ ok: true, value });
  });

  it("only warn of the end while the CA's key is somewhere else", async () => {
    const files = { ...madeDaysAgo(800), caKey: null };
    const { value } = await renewCertificates(files, servers, nowMs);
    expect(value).toEqual({ ...files, warnings: [expect.stringContaining('put back ca-key.pem')] });
  });

  it('begin anew once all four files are gone', async () => {
    const { value } = await renewCertificates({ caKey: null, ca: null, cert: null, key: null }, servers, nowMs);
    expect(new X509Certificate(value.cert).checkIssued(new X509Certificate(value.ca))).toBe(true);
  });

  const company = testAuthority('company');
  it.each([
    ['of another CA than ca.pem', company.sign('one'), 'a client that trusts ca.pem would refuse cert.pem'],
    ['for another server', { ca: company.ca, ...company.sign('two') }, 'cert.pem is not for one'],
    ['that has expired', { ca: company.ca, ...company.sign('one', 2_020) }, 'cert.pem has expired'],
    ['with the wrong key', { key: company.sign('one').key }, 'key.pem is not the key of cert.pem'],
    ['that is no PEM', { cert: 'MIIB' }, 'cert.pem must be a certificate in PEM format'],
    ['with its key inside', { cert: Object.values(company.sign('one')).join('') }, 'holds a private key'],
    ['that is missing', { cert: null }, 'is missing'],
  ])('are refused, and not replaced, with a certificate %s', async (_case, replaced, error) => {
    const renewed = await renewCertificates({ ...madeDaysAgo(0), ...replaced }, ['one'], nowMs);
    expect(renewed).toEqual({ ok: false, error: expect.stringContaining(error) });
  });
});
