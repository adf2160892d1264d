/**
 * Which names are secret. A header, a parameter or a key of a map is secret if its name has a stem anywhere in it. In
 * scripts and free text, a wrong guess would change what a task does, so there a name must have one of the endings.
 */
const list = [
  { stem: 'auth', endings: ['authorization'] },
  { stem: 'cookie', endings: [] },
  { stem: 'credential', endings: ['credentials?'] },
  { stem: 'key', endings: ['(?:api|service|routing|user|access)[-_]?key'] },
  { stem: 'pass', endings: ['password', 'passwd'] },
  { stem: 'secret', endings: ['secret'] },
  { stem: 'signature', endings: [] },
  { stem: 'token', endings: ['token'] },
];

/** The endings, as part of a regular expression. */
export const secretNames = list.flatMap(({ endings }) => endings).join('|');

const stems = new RegExp(list.map(({ stem }) => stem).join('|'), 'i');

/** For the name of a header, a parameter or a key of a map. */
export function isSecretName(name: string): boolean {
  return stems.test(name);
}
