import type { ReactElement } from 'react';
import { Chip } from '../../ui/chip.tsx';
import { useDraft } from '../../shared/app/drafts.ts';
import { templateKey } from '../../shared/app/session.ts';
import { ScriptEditor } from './script-editor.tsx';
import { TemplateMenu } from './task-menu.tsx';
import type { TemplateRow } from './task-rows.ts';

/** Shows a template. Redefining it updates its tasks immediately. */
export function TemplateView({ row }: { readonly row: TemplateRow }): ReactElement {
  const { id, model, holders } = row;
  const { text: script, ...draft } = useDraft(templateKey(id), model.script, true);
  return (
    <ScriptEditor
      content={{ id, isTemplate: true, script, templateId: '', dbrps: [], vars: {} }}
      status="disabled"
      saved={model.script}
      holders={holders}
      {...draft}
      isTemplate
      chips={<Chip>template</Chip>}
      menu={<TemplateMenu row={row} />}
    />
  );
}
