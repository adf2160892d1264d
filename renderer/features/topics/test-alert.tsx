/** Sends a test alert through one handler, and shows what the recipient received. */
import { Check, CircleX, Inbox, Send } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { LevelName } from '../../../electron/contract/state.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { levels } from '../../../member/alerts/model/publication.ts';
import { handlerTestId } from '../../../member/api/handler-test.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { useHandlerTest } from '../../shared/api/use-handler-test.ts';
import { titleOf } from '../../shared/deliveries/message.ts';
import { DeliveryPreview } from '../../shared/deliveries/preview.tsx';
import { useInbox } from '../../shared/deliveries/use-inbox.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { openDock } from '../../shared/app/session.ts';
import { memberFacts } from '../../state/selectors/members.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { duration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { fedTopics } from '../../../member/handlers/check/routes.ts';

interface Outcome {
  readonly handler: string;
  readonly member: string;
  readonly rank: number;
  readonly level: LevelName;
  readonly error: string | null;
  /** What became of the OK that follows a test page. Null if none was needed. */
  readonly ending: { readonly error: string | null } | null;
  readonly tookMs: number;
  /** When the test alert was sent. Used to find it in the inbox. */
  readonly at: number;
}

interface TestAlertProps {
  readonly handler: HandlerSpec;
  /** Saves the handler before the test. Null if there is nothing to save. */
  readonly save: (() => Promise<boolean>) | null;
}

export function TestAlert({ handler, save }: TestAlertProps): ReactElement {
  const [level, setLevel] = useState<LevelName>('CRITICAL');
  const { outcome, send } = useTest(handler);
  const fed = fedTopics(handler);
  if (fed.length > 0) {
    return (
      <p className="px-5 py-3.5 text-xs text-ink-2">
        This handler only forwards events. To test it, send a test alert through a handler for {fed.join(', ')}.
      </p>
    );
  }
  return (
    <div className="grid gap-2 py-3.5 pr-3.5 pl-5">
      <div className="flex flex-wrap items-center gap-2">
        <h3 className="font-[550]">Test</h3>
        <Segmented
          label="Level of the test alert"
          isTight
          value={level}
          onChange={setLevel}
          segments={levels.map((one) => ({
            value: one,
            name: one,
            label: (
              <>
                <SeverityGlyph of={one} size={12} />
                {one === level && <span>{one}</span>}
              </>
            ),
          }))}
        />
        <Button
          needs="change"
          icon={Send}
          className="ml-auto"
          data-send-test
          onClick={async () => {
            if (save === null || (await save())) await send(level);
          }}
        >
          {save === null ? 'Send test alert' : 'Save and send'}
        </Button>
      </div>
      {outcome !== null && outcome.handler === handler.id && <OutcomeLine outcome={outcome} handler={handler} />}
    </div>
  );
}

/** The first live owner sends the test alert, just as it would a real one. */
function useTest(handler: HandlerSpec): {
  readonly outcome: Outcome | null;
  readonly send: (level: LevelName) => Promise<void>;
} {
  const test = useHandlerTest();
  const host = useHost((state) => state);
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const owners = host.topics.find(({ topic }) => topic === handler.topic)?.owners ?? [];
  const send = async (level: LevelName): Promise<void> => {
    const known = owners.flatMap((id, rank) => {
      const member = memberOf(host.members, id);
      return member === undefined ? [] : [{ member, rank }];
    });
    const chosen = known.find(({ member }) => memberFacts(host, member).status === 'alive') ?? known[0];
    if (chosen === undefined) return;
    const { member, rank } = chosen;
    const at = wallNow();
    const target = { member: member.name, topic: handler.topic, handler: handler.id };
    // A paging service keeps its incident open until the OK.
    const isFollowedByOk = level !== 'OK' && handlerKind(handler.kind)?.role === 'pager';
    const { error, tookMs, ending } = await test(target, { level, isFollowedByOk });
    setOutcome({ handler: handler.id, member: member.name, rank, level, error, ending, tookMs, at });
  };
  return { outcome, send };
}

const ranks = ['the first owner', 'the second owner', 'the third owner'];

function OutcomeLine({ outcome, handler }: { readonly outcome: Outcome; readonly handler: HandlerSpec }): ReactElement {
  const { deliveries } = useInbox();
  const { member, rank, level, error, ending, tookMs, at } = outcome;
  const event = handlerTestId(handler.topic, handler.id);
  const arrived = deliveries?.find((one) => one.event === event && one.level === level && one.at >= at) ?? null;
  const who = `${member}, ${ranks[rank] ?? 'an owner'}`;
  return (
    <>
      <div role="status" aria-label="Outcome of the test" className="flex items-start gap-2 text-xs">
        <Icon of={error === null ? Check : CircleX} size={15} className={error === null ? 'text-alive' : 'text-dead'} />
        {error === null ? (
          <span>
            <b className="font-[550]">Delivered</b> by {who}. {arrived === null ? 'The target' : 'The inbox'} responded
            in {duration(tookMs)}.
            {ending !== null &&
              (ending.error === null ? (
                ' Its OK was sent too. Check that the receiver has closed the page.'
              ) : (
                <b className="font-[550] text-dead"> Its OK was not sent, so end the page yourself: {ending.error}</b>
              ))}
          </span>
        ) : (
          <span className="min-w-0 break-words">
            <b className="font-[550]">Not delivered</b> by {who}. <span className="mono">{error}</span>
          </span>
        )}
      </div>
      {arrived !== null && (
        <>
          <div aria-label={titleOf(arrived)} role="group">
            <DeliveryPreview delivery={arrived} />
          </div>
          <div className="flex items-center gap-1.5 text-xs text-ink-2">
            <Icon of={Inbox} size={14} />
            Handlers in this lab deliver to the lab’s inbox.
            <Button look="ghost" className="ml-auto text-xs" onClick={() => openDock('inbox')}>
              Show in inbox
            </Button>
          </div>
        </>
      )}
    </>
  );
}
