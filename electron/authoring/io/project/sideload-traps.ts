/** Finds the values in a project's sideload files that a task can't use. A member then takes the default. */
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { fitsPieces, templateAction } from '../../../../member/base/text/text-search.ts';
import { defaultsOf } from '../../../../member/pipeline/nodes/default.ts';
import type { SideloadFiles } from '../../../../member/pipeline/ports/node-ports.ts';
import { converted } from '../../../../member/pipeline/nodes/sideload/convert.ts';
import { cleanPath } from '../../../../member/pipeline/nodes/sideload/lookup.ts';
import type { SideloadNode } from '../../../../member/pipeline/nodes/sideload/sideload.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import type { ValueType } from '../../../../member/tick/lambda/column.ts';
import { projectSideload, sideloadNodes } from './project-sideload.ts';
import { withFindings, type CheckedFile, type FileFinding } from './source-file.ts';

/** `dir` is the project's folder. */
export function withSideloadTraps(dir: string, file: CheckedFile): CheckedFile {
  const { script, vars = {}, 'template-id': template } = file.definition?.body ?? {};
  // A script and the file beside it are one task.
  if (typeof script !== 'string' || !script.includes('sideload') || (file.text !== script && template === ''))
    return file;
  const findings = problemsOf(dir, script, vars as object).map(({ word, message }): FileFinding => {
    const from = Math.max(0, file.text.indexOf(word));
    return { severity: 'warning', rule: 'sideload-value', from, to: from === 0 ? 0 : from + word.length, message };
  });
  return withFindings(file, findings);
}

interface Problem {
  /** Where it is shown in the script. */
  readonly word: string;
  readonly message: string;
}

function problemsOf(dir: string, script: string, vars: object): readonly Problem[] {
  let folders: SideloadFolders;
  try {
    ({ folders } = projectSideload(dir, script, vars));
  } catch (error) {
    return [
      { word: 'sideload', message: `The task can't start with the project's sideload files: ${errorText(error)}` },
    ];
  }
  return sideloadNodes(script, vars).flatMap((node) => [
    ...unusableValues(node, folders.get(node.source) ?? new Map()),
  ]);
}

const typeWords: Partial<Record<ValueType, string>> = {
  float: 'a number',
  int: 'a whole number',
  bool: 'true or false',
  string: 'a string',
  duration: 'a duration, which sideload never reads from a file',
};

function* unusableValues(node: SideloadNode, files: SideloadFiles): Generator<Problem> {
  const wanted = [
    ...defaultsOf(node.fields),
    ...[...node.tags.keys()].map((name) => ({ name, type: 'string' as const })),
  ];
  const searched = node.order.map(piecesOf);
  for (const [path, values] of files) {
    if (!searched.some((pieces) => fitsPieces(path, pieces))) continue;
    for (const { name, type } of wanted) {
      const value = values.get(cleanPath(name)) ?? null;
      if (value === null || converted(value, type).ok) continue;
      const shown = typeof value === 'object' ? `a ${value.kind}` : JSON.stringify(value);
      const message = `In the sideload file ${path}, "${name}" is ${shown}, but it must be ${typeWords[type] ?? type}. The default is used instead.`;
      yield { word: `'${name}'`, message };
    }
  }
}

/** The fixed pieces of the paths that a template in `.order()` can give. */
function piecesOf(template: string): readonly string[] {
  if (/\{\{-?\s*(?:if|with|range)\b|\{\{-|-\}\}/.test(template)) return ['', ''];
  return template.split(templateAction).filter((_, index) => index % 2 === 0);
}
