import { useMemo, useState, type ComponentProps, type ReactElement } from 'react';
import { CodeEditor } from '../../../ui/editor/code-editor.tsx';
import type { Problem } from '../../../ui/editor/problems.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useScriptSharing } from './use-script-sharing.ts';
import { useCursorWords } from '../../../shared/app/editing.ts';
import { useDataNames } from './use-data-names.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { tickscript } from './tickscript.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useHasOriginalApi, useHost } from '../../../shared/app/lab-context.tsx';

interface TickEditorProps extends Omit<ComponentProps<typeof CodeEditor>, 'extensions'> {
  /** The values of the script's variables. */
  readonly vars?: ListedTask['vars'];
  readonly isTemplate?: boolean;
  /** Switches off the language support, for a text that only stands for a script. */
  readonly isPlainText?: boolean;
}

/**
 * A TICKscript editor with language support. It also autocompletes the measurement, field and tag names found in the
 * lab's recent data.
 */
export function TickEditor({ vars, isTemplate = false, isPlainText = false, ...props }: TickEditorProps): ReactElement {
  const names = useDataNames({ readsInflux: !isPlainText });
  const onCursor = useCursorWords('TICKscript');
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const sameVars = useStable(vars ?? {});
  const isCluster = useHost((host) => host.members.length > 1);
  const sharesHandlers = useScriptSharing();
  const hidesWarnings = useHost((host) => host.exercise !== undefined);

  // An original doesn't report its topics. And no member does while it is down.
  const topics = useHost((host) => host.topics);
  const areOriginals = useHasOriginalApi();
  const knowsTopics = !areOriginals && topics.length > 0;

  // Without `handledTopics`, the editor doesn't warn of a topic that has no handler.
  const handledTopics = topics.filter(({ handlers }) => handlers > 0).map(({ topic }) => topic);
  const topicOptions = useStable(knowsTopics ? { handledTopics } : {});

  const extensions = useMemo(
    () =>
      tickscript({
        names,
        isTemplate,
        isCluster,
        sharesHandlers,
        hidesWarnings,
        ...topicOptions,
        vars: varsOf(sameVars),
        onProblems: setProblems,
      }),
    [names, isTemplate, isCluster, sharesHandlers, hidesWarnings, topicOptions, sameVars],
  );

  return (
    <>
      <CodeEditor onCursor={onCursor} {...props} {...(!isPlainText && { extensions })} />
      {/* Screen readers don't announce errors shown inside the editor, so the first one is repeated here. */}
      <span role="alert" className="sr-only">
        {problems.find(({ severity }) => severity !== 'warning')?.message}
      </span>
    </>
  );
}
