/**
 * Renders a request of any protocol as a request line, headers and a body, for display in the lab's inbox. Secrets are
 * masked.
 */
import type { CaughtRequest } from '../api/caught-request.ts';
import { maskedText } from '../base/secrets/find-secrets.ts';
import { hideSecrets } from '../base/secrets/hide-secrets.ts';
import { isSecret } from '../base/secrets/secret.ts';
import type { HttpRequest, OutgoingRequest } from './ports.ts';

type Described = Pick<CaughtRequest, 'to' | 'line' | 'url' | 'headers' | 'body'>;

export const mask = '••••••••';

/** The `secrets` are always masked. With `isMasked`, so is whatever else is secret in the URL and the headers. */
export function describeRequest(request: OutgoingRequest, secrets: readonly string[], isMasked = true): Described {
  const shown = partsOf(request, isMasked);
  const hide = (text: string): string => hideSecrets(text, secrets, mask);
  // The known secrets go first, because one of which a part is masked is no longer recognized.
  const knownHidden = shown.url === null ? null : `${originOf(shown.url)}${hide(pathOf(shown.url))}`;
  const url = knownHidden !== null && isMasked ? maskedText(knownHidden, mask) : knownHidden;
  return {
    to: shown.to,
    line: url === null ? hide(shown.line) : `${shown.line} ${pathOf(url) || '/'}`,
    url,
    headers: shown.headers.map(([name, value]) => [name, hide(value)]),
    body: hide(shown.body),
  };
}

/** A request's destination hosts, without ports. Empty for a local program or file. */
export function hostsOf(request: OutgoingRequest): readonly string[] {
  switch (request.port) {
    case 'http':
      return [hostOf(addressOf(request.url))];
    case 'mqtt':
      return [hostOf(addressOf(request.server.url))];
    case 'tcp':
      return [hostOf(request.address)];
    case 'snmp':
      return [hostOf(request.server.address)];
    case 'mail':
      return [request.server.host, ...(request.server.tokenRequest ? hostsOf(request.server.tokenRequest) : [])];
    case 'kafka':
      return request.server.brokers.map(hostOf);
    case 'append':
    case 'exec':
      return [];
    default:
      return request satisfies never;
  }
}

function partsOf(request: OutgoingRequest, isMasked: boolean): Described {
  const plain = { url: null, headers: [] };
  switch (request.port) {
    case 'http':
      return httpParts(request, isMasked);
    case 'tcp':
      return { ...plain, to: request.address, line: `CONNECT ${request.address}`, body: request.body };
    case 'append':
      return { ...plain, to: request.path, line: `APPEND TO ${request.path}`, body: request.body };
    case 'exec': {
      const line = ['RUN', request.program, ...request.args].join(' ');
      return { ...plain, to: request.program, line, body: request.input };
    }
    case 'mail': {
      const { from, to, subject, html } = request.message;
      const headers: Described['headers'] = [
        ['From', from],
        ['To', to.join(', ')],
        ['Subject', subject],
        ['Content-Type', 'text/html; charset=UTF-8'],
      ];
      return { to: request.server.host, line: `MAIL FROM ${from}`, url: null, headers, body: html };
    }
    case 'mqtt': {
      const { topic, payload, qos, isRetained } = request.message;
      const headers: Described['headers'] = [
        ['QoS', String(qos)],
        ['Retained', isRetained ? 'yes' : 'no'],
      ];
      const to = addressOf(request.server.url);
      return { to, line: `PUBLISH ${topic}`, url: null, headers, body: payload };
    }
    case 'kafka': {
      const { topic, key, value } = request.message;
      const to = request.server.brokers.join(', ');
      return { to, line: `PRODUCE ${topic}`, url: null, headers: [['Key', key]], body: value };
    }
    case 'snmp': {
      const { oid, variables } = request.message;
      const body = variables.map((one) => `${one.oid} (${one.type}) ${one.value}`).join('\n');
      return { ...plain, to: request.server.address, line: `TRAP ${oid}`, body };
    }
    default:
      return request satisfies never;
  }
}

/** The line gets its path once that has been masked. */
function httpParts({ method, url, headers, body }: HttpRequest, isMasked: boolean): Described {
  const host = addressOf(url);
  return {
    to: host,
    line: method,
    url,
    headers: [
      ['Host', host],
      ['User-Agent', 'Kapacitor'],
      ...headers.map(([name, value]): [string, string] => [
        name,
        isMasked && isSecret(name, value, 'request') ? mask : value,
      ]),
      ['Content-Length', String(new TextEncoder().encode(body).length)],
    ],
    body,
  };
}

/** The part of a URL before the path, without credentials. */
function originOf(url: string): string {
  const [, scheme = ''] = /^(\w+:\/\/)/.exec(url) ?? [];
  return `${scheme}${addressOf(url)}`;
}

/** `host:port`, or only the host if there is no port. */
function addressOf(url: string): string {
  return (/^(?:\w+:\/\/)?([^/?#]*)/.exec(url)?.[1] ?? '').replace(/^.*@/, '');
}

function pathOf(url: string): string {
  return /^\w+:\/\/[^/?#]*([^#]*)/.exec(url)?.[1] ?? '';
}

function hostOf(address: string): string {
  return /^\[([^\]]*)\]/.exec(address)?.[1] ?? address.replace(/:\d+$/, '');
}
