declare const BUILD_COMMIT: string | undefined;
declare const BUILD_DOWNLOADS: string | undefined;

/** Describes this build. `compatible` is the Kapacitor version whose API and behaviour it follows. */
export const version = {
  product: '1.0.0',
  compatible: '1.5.4',
  branch: 'main',
  /** The commit is injected at build time, so there is none when the program runs from source. */
  commit: typeof BUILD_COMMIT === 'string' ? BUILD_COMMIT : 'unbuilt',
  /** The URL under which this release's files are published. It is empty unless the release workflow made this build. */
  downloads: typeof BUILD_DOWNLOADS === 'string' ? BUILD_DOWNLOADS : '',
} as const;

export const versionLine = `Kapacitor Lab ${version.product}, as ${version.compatible} (git: ${version.branch} ${version.commit})\n`;
