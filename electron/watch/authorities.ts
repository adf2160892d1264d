import fs from 'node:fs';
import tls from 'node:tls';
import { Authorities } from '../../member/base/network/authorities.ts';

/** The certificate authorities that this computer trusts, for the host's TLS connections. */
export const systemAuthorities = new Authorities({ fs, tls, environment: process.env, platform: process.platform });
