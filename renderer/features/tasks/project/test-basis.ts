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
  const tests = files.filter(({ kind }) => kind === 'test');

  const bases = tests.map((test) => {
    const tested = testedFiles(test, files);
    const texts = [test, ...tested, ...usedTemplates(tested, files)].map(({ path, text }) => drafts[path] ?? text);

    // The stamp changes with the test's data and the project's `sideload` files.
    return [testNameOf(test.path), JSON.stringify([test.stamp, texts])] as const;
  });

  return new Map(bases);
}

type Files = ProjectState['files'];

const withoutEnding = (path: string): string => path.replace(/\.[^./]*$/, '');

/** All but the tests for a test of the whole project. Otherwise the tested script, and the task's file beside it. */
function testedFiles({ testsProject, uses }: Files[number], files: Files): Files {
  if (testsProject === true) return files.filter(({ kind }) => kind !== 'test');

  const [script = ''] = uses;
  return files.filter(({ path }) => withoutEnding(path) === withoutEnding(script));
}

/** A template's ID is the name of its file. */
function usedTemplates(tested: Files, files: Files): Files {
  const ids = tested.map(({ definition }) => definition?.body['template-id']);
  return files.filter(({ kind, path }) => kind === 'template' && ids.includes(withoutEnding(path).split('/').at(-1)));
}
