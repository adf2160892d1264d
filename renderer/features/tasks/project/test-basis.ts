/** Tells whether a test's last result still holds. This module has no side effects. */
import type { ProjectState } from '../../../../electron/contract/project.ts';

export const testNameOf = (path: string): string => path.replaceAll('\\', '/').replace(/\.test\.ya?ml$/i, '');

/**
 * For each test by name, a text that changes whenever something changes that its result depends on: the test, its
 * data, and the files of the tested task or project. `drafts` has the unsaved texts by path.
 */
export function testBases(
  { files }: ProjectState,
  drafts: Readonly<Record<string, string>>,
): ReadonlyMap<string, string> {
  const stemOf = (path: string): string => path.replace(/\.[^./]*$/, '');
  const bases = files
    .filter(({ kind }) => kind === 'test')
    .map((test) => {
      const tested = files.filter(({ kind, path }) =>
        test.testsProject === true ? kind !== 'test' : stemOf(path) === stemOf(test.uses[0] ?? ''),
      );
      const templates = tested.map(({ definition }) => definition?.body['template-id']);
      const usedTemplates = files.filter(
        ({ kind, path }) => kind === 'template' && templates.includes(stemOf(path).split('/').at(-1)),
      );
      const texts = [test, ...tested, ...usedTemplates].map(({ path, text }) => drafts[path] ?? text);
      return [testNameOf(test.path), JSON.stringify([test.stamp, texts])] as const;
    });

  return new Map(bases);
}
