/** How many versions of a rule are kept, including the present one. */
export const keptVersions = 20;

/** The User-Agent with which the app and `kapacitor-lab` change definitions. */
export const labAgent = 'KapacitorLab';

const programs = new Map([
  [labAgent, 'Kapacitor Lab'],
  ['KapacitorClient', 'the kapacitor command'],
]);

/** Who has saved a version, in words that follow "by". Without logins, only the program is known. */
export function saverText({ user, client }: { readonly user: string; readonly client: string }): string {
  const program = programs.get(client) ?? client;
  if (user === '') return program || 'somebody unknown';
  return program === '' ? user : `${user}, with ${program}`;
}
