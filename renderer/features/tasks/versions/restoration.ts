/** What restoring a version saves, and how a version reads in a comparison. This module has no side effects. */
import type { TaskVersion } from '../../../../member/api/routes/task-past.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { variableCleaner, withMask } from '../../../../member/base/secrets/find-secrets.ts';
import { hasMask, withPresentSecrets } from '../../../../member/base/secrets/present-secrets.ts';
import type { ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';

type Texts = Pick<TaskContent, 'script' | 'vars'>;

const textsOf = ({ script, vars }: Texts) => ({ script, vars: vars ?? {} });

/** Whether the version has secrets of its own, which the user may choose instead of the present ones. */
export function hasOtherSecrets(version: TaskVersion, present: Texts): boolean {
  const old = textsOf(version);
  const kept = withPresentSecrets(old, textsOf(present));
  return !hasMask(old) && (!kept.ok || JSON.stringify(kept.value) !== JSON.stringify(old));
}

/** The error says why the version can't be restored in this way. */
export function restoredContent(
  version: TaskVersion,
  present: Texts & { readonly id: string },
  templates: readonly Pick<ListedTemplate, 'id' | 'script'>[],
  usesOldSecrets: boolean,
): Result<TaskContent, string> {
  const old = textsOf(version);
  const isWhole = !hasMask(old);
  const texts = usesOldSecrets && isWhole ? ok(old) : withPresentSecrets(old, textsOf(present));
  if (!texts.ok) {
    const remedy = isWhole
      ? 'Choose its old secrets, or edit the rule by hand.'
      : 'The app has not kept it, so edit the rule by hand.';
    return err(`It can't be restored like this, because ${texts.error}. ${remedy}`);
  }

  // A template that has changed since would not give the rule this script.
  const { script, vars } = texts.value;
  const template = templates.find((one) => one.id === version['template-id'] && one.script === script);
  const dbrps = hasOwnDbrps(script) ? [] : version.dbrps;
  return ok({ id: present.id, script, vars, dbrps, templateId: template?.id ?? '' });
}

/** The view masks the script's secrets, as the editor does. It can't know which vars are secret, so those are masked here. */
export function versionText({ script, vars, dbrps, 'template-id': template }: TaskVersion): string {
  const clean = variableCleaner(script);
  const sources = dbrps.map(({ db, rp }) => `${db}.${rp}`).join(', ');
  const facts = [
    ...(template === '' ? [] : [`template: ${template}`]),
    ...(hasOwnDbrps(script) ? [] : [`reads: ${sources}`]),
    ...Object.entries(vars ?? {}).map(
      ([name, { value }]) => `${name}: ${JSON.stringify(clean(name, value, withMask('••••••••')))}`,
    ),
  ];
  return [...facts.map((fact) => `// ${fact}`), script].join('\n');
}
