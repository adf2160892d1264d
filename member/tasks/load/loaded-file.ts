/** Determines which files in the `[load]` folder are loaded, in what order, and what each one defines. */
import { loadFolders, queryDataEnding, testEnding } from '../../base/files/project-files.ts';

export { loadFolders };

export type LoadFolder = (typeof loadFolders)[number];

export interface LoadedFile {
  readonly folder: LoadFolder;
  readonly name: string;
  /** The ID of a task or template, which is the file name without its extension. A handler's ID is inside its file. */
  readonly id: string;
  /** `script` is TICKscript. `definition` is a document that describes what to create. */
  readonly content: 'script' | 'definition';
  readonly format: 'tick' | 'yaml' | 'json';
}

/**
 * Selects the files to load: first the TICKscripts, then the YAML and JSON definitions, each sorted by name in byte
 * order. Only TICKscripts are loaded from `templates`, and only definitions from `handlers`. All other files are
 * skipped.
 */
export function filesToLoad(folder: LoadFolder, names: readonly string[]): readonly LoadedFile[] {
  const files = names.toSorted().flatMap((name) => fileOf(folder, name) ?? []);
  return [
    ...files.filter(({ content }) => content === 'script'),
    ...files.filter(({ content }) => content === 'definition'),
  ];
}

const endings: Readonly<Record<LoadFolder, string>> = {
  templates: '.tick',
  tasks: '.tick, .yaml, .yml or .json',
  handlers: '.yaml, .yml or .json',
};

/**
 * Why a file is not loaded, or undefined if it is. A name such as `cpu.TICK` is skipped as in 1.5.4, because an upgrade
 * must not start a task that has never run.
 */
export function skipReason(folder: LoadFolder, name: string): string | undefined {
  if (queryDataEnding.test(name)) return 'it is the data of a script test';
  return fileOf(folder, name) === undefined ? `its name must end in ${endings[folder]}, in lower case` : undefined;
}

function fileOf(folder: LoadFolder, name: string): LoadedFile | undefined {
  const [, id = '', extension = ''] = /^(.*)\.([^.]*)$/s.exec(name) ?? [];
  if (extension === 'tick')
    return folder === 'handlers' ? undefined : { folder, name, id, content: 'script', format: 'tick' };
  if (folder === 'templates' || queryDataEnding.test(name)) return undefined;
  if (extension === 'yaml' || extension === 'yml') return { folder, name, id, content: 'definition', format: 'yaml' };
  return extension === 'json' ? { folder, name, id, content: 'definition', format: 'json' } : undefined;
}

/** Tests may lie beside their scripts. A definition that merely has such a name is still loaded. */
export function isTestFile(name: string, text: string): boolean {
  return testEnding.test(name) && !/^["']?(template-id|topic)["']?\s*:/im.test(text);
}
