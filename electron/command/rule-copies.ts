/** Finds the scripts of a project that were made from a shipped rule. */
import fs from 'node:fs';
import { join, posix } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import { pathsBelow } from '../../member/base/project-files.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { alertsIn } from '../../member/health/routes/outline.ts';
import { readTextFile } from '../../member/base/text-file.ts';
import { ruleFacts, ruleId, ruleVersion, type RuleId } from '../contract/shipped-rules.ts';
import { shippedScript } from '../lab/data/rule-files.ts';
import { compiler } from '../watch/outlines.ts';

export interface RuleCopy {
  readonly rule: RuleId;
  readonly path: string;
  readonly script: string;
  readonly isOutdated: boolean;
}

/** A copy has the rule's first line, or else its name and its alert ID. Only `tasks/` is searched, because the folder may be no project. */
export async function ruleCopies(folder: string, resources: string): Promise<Result<readonly RuleCopy[], string>> {
  const { outlineOfTask } = await compiler();
  const firstId = (id: string, script: string): string =>
    JSON.stringify(alertsIn(outlineOfTask({ id, script, isTemplate: true }))[0]?.id);
  const tasks = join(folder, 'tasks');
  const shipped = ruleId.options.map((rule) => ({ rule, text: shippedScript(resources, rule) }));
  const copiesAt = (path: string): readonly RuleCopy[] => {
    const script = readTextFile(fs, join(tasks, path)).text;
    const found =
      shipped.find(({ text }) => ruleFacts(text).summary === ruleFacts(script).summary) ??
      shipped.find(
        ({ rule, text }) => rule === posix.parse(path).name && firstId(rule, text) === firstId(rule, script),
      );
    if (found === undefined) return [];
    return [
      { rule: found.rule, path: `tasks/${path}`, script, isOutdated: ruleVersion(script) < ruleVersion(found.text) },
    ];
  };
  try {
    const paths = fs.existsSync(tasks) ? pathsBelow(fs, tasks) : [];
    return ok(paths.filter((path) => /(^|\/)[^./][^/]*\.tick$/.test(path)).flatMap(copiesAt));
  } catch (error) {
    return err(`${tasks} can't be searched for ready-made rules: ${errorText(error)}`);
  }
}
