/** Where Homebrew (on Apple Silicon and on Intel) and MacPorts install programs. */
const packageFolders = ['/opt/homebrew/bin', '/usr/local/bin', '/opt/local/bin'];

/**
 * An app that is started from the Finder gets only the system's folders on its PATH. This adds the package managers'
 * folders, so that terminals, `exec` handlers and UDFs find the programs that the user has installed.
 */
export function withMacPackages(path: string): string {
  const folders = path.split(':').filter((folder) => folder !== '');
  return [...folders, ...packageFolders.filter((folder) => !folders.includes(folder))].join(':');
}
