import { Bell, Copy, Download, Smartphone, X } from 'lucide-react';
import { useState, type ReactElement, type Ref } from 'react';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { curlOf, jsonOf, readerOf, titleOf } from '../../shared/deliveries/message.ts';
import { DeliveryPreview, Fields } from '../../shared/deliveries/preview.tsx';
import { readableJson } from '../../shared/deliveries/readable.ts';
import { download } from '../../shared/files/download.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { openAlert } from '../../shared/app/session.ts';
import { rankOf } from '../../state/selectors/alerts.ts';
import { duration, measured, rankWord } from '../../state/selectors/words.ts';
import { Button, type ButtonProps } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { copyText } from '../../ui/clipboard.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { JsonText } from '../../ui/json-text.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { alertOf, delayOf, pageAddressOf, senderOf } from './deliveries.ts';

interface DetailProps {
  readonly delivery: InboxDelivery;
  readonly before: InboxDelivery | undefined;
  readonly host: HostState;
  readonly bodyRef: Ref<HTMLDivElement>;
  readonly onClose: () => void;
}

export function DeliveryDetail({ delivery, before, host, bodyRef, onClose }: DetailProps): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  return (
    <section
      aria-label={titleOf(delivery)}
      className="flex min-w-0 flex-2 flex-col overflow-y-auto border-l border-line-1"
    >
      <DetailHead delivery={delivery} host={host} onClose={onClose} />
      <div
        className={classes(
          'relative grid flex-[1_0_auto] place-items-center dotted-canvas px-5 pt-9',
          isNarrow ? 'pb-3' : 'min-h-59 pb-5',
        )}
      >
        <span className="absolute top-3 left-5 text-xs text-ink-3">{readerOf(delivery)}</span>
        <div className="w-full max-w-[540px]">
          <DeliveryPreview delivery={delivery} before={before} />
          {delivery.link !== undefined && <LinkButton address={pageAddressOf(delivery, host)} />}
        </div>
      </div>
      <div
        className={classes('flex shrink-0 border-t border-line-2', isSlim ? 'flex-col' : isNarrow ? '' : 'h-[318px]')}
      >
        <RequestFacts delivery={delivery} host={host} />
        <Body delivery={delivery} bodyRef={bodyRef} />
      </div>
    </section>
  );
}

function LinkButton({ address }: { readonly address: string | null }): ReactElement {
  const open = (): void => void window.open(address ?? '', '_blank', 'popup,noopener,width=400,height=780');
  return (
    <div className="mt-2 flex items-center justify-end gap-2">
      {address === null && <span className="text-xs text-ink-3">No member is running to show it.</span>}
      <Button icon={Smartphone} disabled={address === null} onClick={open}>
        Open its link
      </Button>
    </div>
  );
}

function DetailHead({ delivery, host, onClose }: Pick<DetailProps, 'delivery' | 'host' | 'onClose'>): ReactElement {
  const { handler, topic, to, isExample, kind } = delivery;
  const alert = alertOf(delivery, host.alerts);
  const { isSlim } = useFrame();
  // When the UI is narrow, the buttons show only their icons.
  const named = (name: string): ButtonProps =>
    isSlim ? { bare: true, 'aria-label': name, title: name } : { children: name };
  const curl = curlOf(delivery);
  const after = duration(delayOf(delivery, host.alerts));
  return (
    <div className="shrink-0 border-b border-line-1 pt-3.5 pr-3.5 pb-[13px] pl-5">
      <div className="flex items-center gap-2">
        <Icon of={handlerIcon(kind)} size={17} className="text-ink-2" />
        <h2 className="max-w-[60%] shrink-0 overflow-hidden text-lg font-semibold text-ellipsis whitespace-nowrap">
          {titleOf(delivery)}
        </h2>
        <span className="overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
          {handler === null ? `for ${topic}` : `handler ${handler} of ${topic}`}
        </span>
        <span className="ml-auto flex items-center gap-1.5">
          {curl !== null && (
            <Button look="ghost" icon={Copy} {...named('Copy as curl')} onClick={() => void copyText(curl)} />
          )}
          {kind === 'smtp' && (
            <Button look="ghost" icon={Download} {...named('Save as .eml')} onClick={() => saveMail(delivery)} />
          )}
          {alert !== null && <Button icon={Bell} {...named('Show the alert')} onClick={() => openAlert(alert.key)} />}
          <Button look="ghost" bare icon={X} aria-label="Close message" onClick={onClose} />
        </span>
      </div>
      <p className="mt-1.5 text-md">
        <b className="font-semibold">{senderOf(delivery, host)}</b> sent it {after} after the event.{' '}
        {to !== null && to !== `127.0.0.1:${host.lab.plan.inboxPort}` && (
          <>
            It would have gone to <b className="font-semibold break-words">{to}</b>.
          </>
        )}
      </p>
      {isExample && (
        <p className="mt-1 text-xs text-suspect">
          {handlerKind(kind)?.form.title ?? kind} is not set up in this lab’s configuration, so the address and keys are
          examples.
        </p>
      )}
    </div>
  );
}

function RequestFacts({ delivery, host }: Pick<DetailProps, 'delivery' | 'host'>): ReactElement {
  const { line, headers, status, tookMs, from } = delivery;
  const isFine = status < 300;
  const sender = senderOf(delivery, host);
  const alert = alertOf(delivery, host.alerts);
  const rank = alert === null ? null : rankOf(alert, sender);
  return (
    <div className="min-w-0 shrink-0 basis-[42%] overflow-y-auto border-r border-line-1 py-3 pr-3.5 pl-5">
      <div className="mb-2 flex items-center">
        <h3 className="font-[550]">Request</h3>
        <span className="ml-auto">
          <Chip tone={isFine ? 'alive' : 'dead'}>
            {status}
            {isFine ? ' OK' : ''}, {measured(tookMs)}
          </Chip>
        </span>
      </div>
      <div className="mono mb-2.5 text-xs break-all">{line}</div>
      <Fields label="Headers" rows={headers} />
      <h4 className="mt-4 mb-1.5 text-xs text-ink-2">Sender</h4>
      <Fields
        rows={[
          ['Member', rank === null ? sender : `${sender}, ${rankWord(rank)} owner`],
          ['From', from],
        ]}
      />
    </div>
  );
}

function Body({ delivery, bodyRef }: Pick<DetailProps, 'delivery' | 'bodyRef'>): ReactElement {
  const { body, kind, isCut } = delivery;
  const json = jsonOf(body);
  const [view, setView] = useState<'readable' | 'raw'>('readable');
  const isRaw = json === null || view === 'raw';
  const shown = isRaw ? body.trimEnd() : readableJson(json);
  const jsonForm = isRaw ? 'as sent' : shown === JSON.stringify(json, null, 2) ? 'indented' : 'simplified';
  const form = json === null ? (kind === 'smtp' ? 'HTML' : 'text') : `JSON, ${jsonForm}`;
  return (
    <div className="flex min-h-40 min-w-0 flex-1 flex-col bg-sunken">
      <div className="flex h-9.5 shrink-0 items-center gap-2 pr-2 pl-5">
        <h3 className="font-[550]">Body</h3>
        <span className="mr-auto truncate text-xs text-ink-3">{isCut ? `${form}, cut` : form}</span>
        {json !== null && (
          <Segmented
            label="Format"
            isTight
            value={view}
            segments={[
              {
                value: 'readable',
                label: 'Readable',
                title: 'Indents the body, rounds numbers and decodes HTML escapes',
              },
              { value: 'raw', label: 'Raw' },
            ]}
            onChange={setView}
          />
        )}
        <CopyButton label="Copy body" text={body} />
      </div>
      <div ref={bodyRef} role="region" aria-label="Body" tabIndex={0} className="min-h-0 flex-1 overflow-y-auto pb-3">
        <JsonText text={shown} isPlain={json === null} />
      </div>
    </div>
  );
}

/** Saves the email as a file that mail clients can open. */
function saveMail({ headers, body, event, at }: InboxDelivery): void {
  const lines = [...headers, ['Date', new Date(at).toUTCString()]].map(([name, value]) => `${name}: ${value}`);
  const mail = `${lines.join('\r\n')}\r\n\r\n${body}`;
  download(`${event.replace(/[^\w.-]+/g, '-')}.eml`, mail);
}
