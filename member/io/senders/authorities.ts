import fs from 'node:fs';
import tls from 'node:tls';
import { Authorities } from '../../base/network/authorities.ts';

export function authoritiesOf(environment: NodeJS.ProcessEnv): Authorities<tls.SecureContext> {
  return new Authorities({ fs, tls, environment, platform: process.platform });
}

export const systemAuthorities = authoritiesOf(process.env);
