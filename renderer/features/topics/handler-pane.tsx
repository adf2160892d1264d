/** The selected handler, as a form and as YAML. Both edit the same text. */
import { Info, Trash2 } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { untilOk } from '../../../member/handlers/until-ok.ts';
import { receiverWords } from '../../shared/alerts/receiver-words.ts';
import { keyText } from '../../shared/app/keys.ts';
import { useCanChange } from '../../shared/app/lab-context.tsx';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { changedLines } from '../../ui/editor/changed-lines.ts';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import { yamlLanguage } from '../../ui/editor/yaml-language.ts';
import { Icon } from '../../ui/icon.tsx';
import { UnreadFieldsContext } from '../../ui/unread-fields.ts';
import { HandlerBacklog } from './handler-delivery.tsx';
import { HandlerForm } from './handler-form.tsx';
import { defineCommand, handlerText, handlerWarnings, readHandler, withKind, withValue } from './handler-text.ts';
import { RefusalPanel } from './refusal-panel.tsx';
import { TestAlert } from './test-alert.tsx';
import type { HandlerLine } from './topic-blocks.ts';
import type { Editing } from './use-editing.ts';
import { noteOn, type RecentEvent } from './who-gets-it.ts';

interface HandlerPaneProps {
  readonly editing: Editing;
  /** The handlers of every topic. */
  readonly all: readonly HandlerSpec[];
  /** The other handlers on the same topic. */
  readonly others: readonly HandlerSpec[];
  readonly events: readonly RecentEvent[];
  readonly topics: readonly string[];
  /** Undefined for a new handler. */
  readonly line: HandlerLine | undefined;
  readonly closeButton: ReactElement;
}

export function HandlerPane({
  editing,
  others,
  all,
  events,
  topics,
  line,
  closeButton,
}: HandlerPaneProps): ReactElement | null {
  const [wantsYaml, setYaml] = useState(false);
  const canChange = useCanChange();
  const { choice, saved, text, savedText, read, refusal } = editing;
  const isNew = saved === null;
  const pane = useRef<HTMLElement>(null);
  useEffect(() => {
    if (refusal !== null) pane.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
  }, [refusal]);

  const extensions = useMemo(
    () => (isNew ? yamlLanguage : [yamlLanguage, changedLines(savedText)]),
    [isNew, savedText],
  );
  const shown = read.ok ? read.value : editing.valid;
  // The form shows the same masks as the text.
  const inForm = shown === null ? null : readHandler(read.ok ? text : handlerText(shown), null);
  // The form can't show a text with an error.
  if (choice !== null && !read.ok && text !== '' && !wantsYaml) setYaml(true);
  if (choice === null) return null;
  const name = saved?.id ?? (shown?.id || 'the new handler');
  return (
    <section aria-label={`Handler ${name}`} ref={pane} className="flex min-h-0 flex-1 flex-col">
      <PaneHead editing={editing} closeButton={closeButton}>
        <Button look={wantsYaml ? 'plain' : 'ghost'} aria-expanded={wantsYaml} onClick={() => setYaml(!wantsYaml)}>
          YAML
        </Button>
      </PaneHead>
      {editing.service.dialog}
      <div className="min-h-0 flex-1 overflow-y-auto">
        {line !== undefined && <HandlerBacklog line={line} />}
        {refusal !== null && refusal.field === undefined && (
          <RefusalPanel
            refusal={refusal}
            topic={shown?.topic ?? choice.topic}
            onRetry={async () => {
              if (refusal.did !== 'deleted') await editing.save();
              else if (saved !== null) await editing.remove(saved);
            }}
          />
        )}
        <div className="border-b border-line-1">
          {wantsYaml && (
            <div className="border-b border-line-1 bg-sunken">
              <CodeEditor
                key={editing.editorKey}
                label={`YAML of ${name}`}
                value={text}
                extensions={extensions}
                isReadOnly={!canChange}
                onChange={editing.setText}
                className="min-h-40"
              />
              {!read.ok && (
                <p role="alert" className="px-3.5 pb-3 text-xs text-dead">
                  Line {read.error.line}: {read.error.message}
                </p>
              )}
            </div>
          )}
          {inForm?.ok === true && (
            <fieldset disabled={!read.ok || !canChange} className="min-w-0 disabled:opacity-60">
              <UnreadFieldsContext value={editing.reportUnread}>
                <HandlerForm
                  key={editing.editorKey}
                  handler={inForm.value}
                  topics={isNew ? topics : null}
                  events={events}
                  service={editing.service.fields}
                  refusal={refusal}
                  onSet={(path, value) => editing.setText(withValue(text, path, value))}
                  onKind={(kind) => editing.setText(withKind(text, kind))}
                />
              </UnreadFieldsContext>
            </fieldset>
          )}
          <Warnings text={text} />
        </div>
        {read.ok && canChange && (
          <Note handler={read.value} others={others} all={all} events={events} editing={editing} />
        )}
        {saved !== null && read.ok && refusal === null && canChange && (
          <TestAlert handler={read.value} save={editing.isEdited ? editing.save : null} />
        )}
        {refusal?.isOwnerAway === true && (
          <div className="px-5 py-3.5 text-xs text-ink-2">
            <h3 className="mb-1 text-ink-3">Why every owner must respond</h3>
            Handlers belong to the whole cluster. An owner that missed this change would keep handling alerts the old
            way.
          </div>
        )}
      </div>
      {shown !== null && (
        <OfferCommand
          line={kapacitorCommand(editing.address, 'define-topic-handler', `${shown.id}.yaml`)}
          copied={defineCommand(shown, editing.address)}
        />
      )}
    </section>
  );
}

function Warnings({ text }: { readonly text: string }): ReactElement[] {
  return handlerWarnings(text).map((warning) => (
    <p key={warning} role="status" className="px-5 pb-3 text-xs text-suspect first-letter:uppercase">
      {warning}.
    </p>
  ));
}

function PaneHead({
  editing,
  closeButton,
  children,
}: Pick<HandlerPaneProps, 'editing' | 'closeButton'> & { readonly children: ReactElement }): ReactElement {
  const { saved, isEdited, read } = editing;
  const { title, target } = saved === null ? { title: '', target: '' } : receiverWords(saved);
  const canChange = useCanChange();
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line-1 py-2 pr-2.5 pl-5">
      <div className="min-w-0 break-words">
        <h2 className="text-md font-semibold">{saved === null ? 'New handler' : `${title} ${target}`.trim()}</h2>
        {saved !== null && <p className="mono text-xs text-ink-3">{saved.id}</p>}
      </div>

      <span className="ml-auto flex items-center gap-1.5">
        {children}
        {isEdited && (
          <Button look="ghost" onClick={editing.discard}>
            Discard
          </Button>
        )}
        {saved !== null && canChange && (
          <Button
            needs="change"
            look="ghost"
            icon={Trash2}
            bare
            aria-label={`Delete ${saved.id}`}
            onClick={() => editing.remove(saved)}
          />
        )}
        {canChange && (
          <Button
            needs="change"
            look="primary"
            title={keyText('Ctrl S')}
            isOff={!isEdited || !read.ok}
            onClick={async () => void (await editing.save())}
          >
            Save handler
          </Button>
        )}
        {closeButton}
      </span>
    </div>
  );
}

/** Points out anything surprising about the handler. */
function Note({
  handler,
  others,
  all,
  events,
  editing,
}: Pick<HandlerPaneProps, 'others' | 'all' | 'events' | 'editing'> & {
  readonly handler: HandlerSpec;
}): ReactElement | null {
  const note = noteOn(handler, others, events, all);
  if (note === null) return null;
  return (
    <div className="mt-3.5 mr-3.5 ml-5 flex items-center gap-2.5 rounded-md bg-grey-soft px-3 py-2.5 text-xs">
      <Icon of={Info} size={15} className="text-ink-2" />
      <span className="min-w-0 flex-1 text-ink-2">
        {note.kind === 'no-ok' && (
          <>
            <b className="font-[550] text-ink-1">This handler skips OK events</b>, so nobody is notified when the
            problem is over.
          </>
        )}
        {note.kind === 'mistake' && note.text}
        {note.kind === 'nothing' && (
          <>
            <b className="font-[550] text-ink-1">None of the recent events would match</b>, at any level.
          </>
        )}
        {note.kind === 'twice' && (
          <>
            <b className="font-[550] text-ink-1">{note.other} sends the same events to the same place</b>, so they
            arrive twice.
          </>
        )}
      </span>
      {note.kind === 'no-ok' && (
        <Button onClick={() => editing.setText(withValue(editing.text, ['options', untilOk], true))}>
          Send recoveries
        </Button>
      )}
    </div>
  );
}
