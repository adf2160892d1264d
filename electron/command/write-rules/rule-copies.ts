/** Finds the scripts of a project that were made from a shipped rule. */
import fs from 'node:fs';
import { join, posix } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { pathsBelow } from '../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { ruleFacts, ruleId, ruleVersion, type RuleId } from '../../contract/shipped-rules.ts';
import { shippedScript } from '../../lab/data/rule-files.ts';
import { loadCompiler } from '../../watch/outlines.ts';

/** A project's script that was made from a shipped rule. It is outdated if the shipped rule has a newer version. */
export interface RuleCopy {
  readonly rule: RuleId;
  readonly path: string;
  readonly script: string;
  readonly isOutdated: boolean;
}

/** Finds the copies in `tasks/`, and nowhere else, because the folder may be no project. */
export async function findRuleCopies(folder: string, resources: string): Promise<Result<readonly RuleCopy[], string>> {
  const { outlineOfTask } = await loadCompiler();
  const firstAlertId = (id: string, script: string): string =>
    JSON.stringify(alertsIn(outlineOfTask({ id, script, isTemplate: true }))[0]?.id);
  const tasksDir = join(folder, 'tasks');
  const shipped = ruleId.options.map((rule) => ({ rule, text: shippedScript(resources, rule) }));

  const readCopy = (path: string): readonly RuleCopy[] => {
    const script = readTextFile(fs, join(tasksDir, path)).text;
    const { summary } = ruleFacts(script);
    const { name } = posix.parse(path);

    // A copy has the rule's first line, or else its name and its alert ID.
    const original =
      shipped.find(({ text }) => ruleFacts(text).summary === summary) ??
      shipped.find(({ rule, text }) => rule === name && firstAlertId(rule, text) === firstAlertId(rule, script));
    if (original === undefined) return [];

    const isOutdated = ruleVersion(script) < ruleVersion(original.text);
    return [{ rule: original.rule, path: `tasks/${path}`, script, isOutdated }];
  };

  try {
    const paths = fs.existsSync(tasksDir) ? pathsBelow(fs, tasksDir) : [];
    const scripts = paths.filter((path) => /(^|\/)[^./][^/]*\.tick$/.test(path));
    return ok(scripts.flatMap(readCopy));
  } catch (error) {
    return err(`${tasksDir} can't be searched for ready-made rules: ${errorText(error)}`);
  }
}
