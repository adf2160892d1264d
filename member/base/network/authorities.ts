/**
 * Finds the certificate authorities that a TLS client trusts unless it is given its own: Node's, and the system's, where
 * companies install theirs. The member and the lab each pass in Node's modules.
 */

export interface TrustSources<Context> {
  readonly fs: { readFileSync(path: string, encoding: 'utf8'): string; readdirSync(path: string): string[] };
  readonly tls: {
    readonly rootCertificates: readonly string[];
    /** Reads the stores of Windows and macOS. */
    readonly getCACertificates: (type: 'system') => string[];
    createSecureContext(options: { ca: string[] }): Context;
  };
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly platform: string;
}

/** A client's own settings, with certificates as PEM text. */
interface OwnTls {
  readonly rejectUnauthorized: boolean;
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
}

/** Where Linux and BSD systems keep their authorities. Go reads the first file that exists, and all folders. */
const usualFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const usualFolders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

/** Reads the authorities once, when the first connection needs them. */
export class Authorities<Context> {
  readonly #sources: TrustSources<Context>;
  #all: string[] | undefined;
  #context: Context | undefined;

  constructor(sources: TrustSources<Context>) {
    this.#sources = sources;
  }

  /** Adds the authorities as `ca`, unless the client has its own or verifies nothing. */
  listedIn<Own extends OwnTls>(own: Own): Own | (Omit<Own, 'ca'> & { readonly ca: string[] }) {
    return needsAuthorities(own) ? { ...own, ca: this.#list() } : own;
  }

  /** Like `listedIn`, for clients that connect often. Node would parse a list again for each connection. */
  addedTo<Own extends OwnTls>(own: Own) {
    if (!needsAuthorities(own) || own.cert !== undefined) return this.listedIn(own);
    this.#context ??= this.#sources.tls.createSecureContext({ ca: this.#list() });
    return { ...own, secureContext: this.#context };
  }

  #list(): string[] {
    this.#all ??= readAuthorities(this.#sources);
    return this.#all;
  }
}

function needsAuthorities({ rejectUnauthorized, ca }: OwnTls): boolean {
  return rejectUnauthorized && ca === undefined;
}

function readAuthorities({ fs, tls, environment, platform }: TrustSources<unknown>): string[] {
  const { SSL_CERT_FILE: file = '', SSL_CERT_DIR: folder = '', NODE_EXTRA_CA_CERTS: extra = '' } = environment;
  const hasStore = platform === 'win32' || platform === 'darwin';
  const read = (path: string): string => ifReadable(() => fs.readFileSync(path, 'utf8')) ?? '';
  const files = file !== '' ? [file] : hasStore ? [] : usualFiles;
  const folders = folder !== '' ? folder.split(platform === 'win32' ? ';' : ':') : hasStore ? [] : usualFolders;
  const texts = [
    ...tls.rootCertificates,
    ...(hasStore ? tls.getCACertificates('system') : []),
    read(extra),
    files.map(read).find((text) => text !== '') ?? '',
    ...folders.flatMap((path) => (ifReadable(() => fs.readdirSync(path)) ?? []).map((name) => read(`${path}/${name}`))),
  ];
  const certificates = texts.join('\n').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  // Most authorities are in several places, with different line lengths.
  return [...new Map(certificates.map((pem) => [pem.replaceAll(/\s/g, ''), pem])).values()];
}

/** Most of the usual places don't exist on any one system. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}
