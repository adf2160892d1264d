/**
 * Builds the environment for a child process. It copies this process's environment, removes variables meant only for
 * the parent, and makes Electron run as plain Node.
 */
export function childEnvironment(extra: Readonly<Record<string, string>> = {}): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const [name, value] of Object.entries(process.env)) {
    // KAPACITOR_* would override the configuration files that the lab generates. NODE_* would change how members run.
    if (value === undefined || /^(KAPACITOR_|NODE_OPTIONS$|NODE_CHANNEL_|NODE_UNIQUE_ID$|ELECTRON_)/.test(name))
      continue;
    // On Windows, environment variable names are case-insensitive, so an inherited `Path` would hide the `PATH` in
    // `extra`.
    if (process.platform === 'win32' && name.toUpperCase() in extra) continue;
    environment[name] = value;
  }
  // Under Electron this makes the same binary run children as plain Node. Elsewhere it has no effect.
  return { ...environment, ELECTRON_RUN_AS_NODE: '1', ...extra };
}
