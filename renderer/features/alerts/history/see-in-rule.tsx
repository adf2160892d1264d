/** Offers to look for a host in a rule's view, when the history has nothing about it. */
import type { ReactElement } from 'react';
import { ruleNameOf } from '../../../../member/base/rules/rule-name.ts';
import { useCatalog } from '../../../shared/api/catalog.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { openGroupInRule } from '../../../shared/rule-view/wanted-group.ts';
import { Button } from '../../../ui/button.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';

export function SeeInRule({ text }: { readonly text: string }): ReactElement | null {
  const tasks = useCatalog(useAnswering()[0] ?? null)?.tasks ?? [];
  const name = text
    .trim()
    .replace(/^[^=]*=/, '')
    .replaceAll('*', '');
  if (name === '' || /[\s=]/.test(name) || tasks.length === 0) return null;

  const rules = tasks.map(({ id, script }) => ({
    id,
    name: ruleNameOf(id, script),
    run: () => openGroupInRule(id, name),
  }));
  return <ButtonMenu label="Rules" width={280} groups={[rules]} trigger={<Button>See {name} in a rule</Button>} />;
}
