import { createPrivateKey, X509Certificate } from 'node:crypto';
import { errorText } from '../../../member/base/errors/error-text.ts';
import type { ProbeFailure } from './causes.ts';

/** Finds what is wrong with a client certificate's key, to explain a failed request. Undefined if nothing is. */
export function keyFailure(certificate: string | null, key: string | null | undefined): ProbeFailure | undefined {
  if (certificate === null) return undefined;
  if (typeof key !== 'string') return { step: 'tls', code: 'no-key', text: '' };
  if (/BEGIN ENCRYPTED|Proc-Type: 4,ENCRYPTED/.test(key)) return { step: 'tls', code: 'encrypted-key', text: '' };

  try {
    const fits = new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
    return fits ? undefined : { step: 'tls', code: 'other-key', text: '' };
  } catch (error) {
    return { step: 'tls', code: 'unreadable-key', text: errorText(error) };
  }
}
