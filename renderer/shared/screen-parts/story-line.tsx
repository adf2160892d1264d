/**
 * One sentence that says what is happening now. Screen readers announce changes to it, but not every tick of a
 * countdown.
 */
import { History, MailWarning } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { inboxFaults } from '../../state/selectors/inbox.ts';
import type { Story } from '../../state/selectors/story-parts.ts';
import { storyLine } from '../../state/selectors/story.ts';
import { clock, span } from '../../state/selectors/words.ts';
import type { World } from '../../state/world.ts';
import { classes } from '../../ui/class-names.ts';
import { TakeoverGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { RemedyButton } from '../alerts/remedy.tsx';
import { useReceivers } from '../api/use-receivers.ts';
import { useIsPast, useMoment, useWorld } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { usePresent } from '../past-view/use-present.ts';
import { Sentence } from '../text/sentence.tsx';
import { OwnFaults } from '../verdict/own-faults.tsx';
import { VerdictGlyph } from '../verdict/verdict-glyph.tsx';
import { FolderBanner, StartAgain } from './lost-banner.tsx';

export function useStory(): Story {
  const world = useWorld((each) => each);
  const topic = useSession((state) => state.topic);
  const isPast = useIsPast();
  const alertKey = useSession((state) => (isPast ? state.alertKey : null));
  // Updates every tenth of a second during a countdown, otherwise once a second.
  const now = useNow(useWorld(hasCountdown) ? 100 : 1000);
  const hasInboxFault = world.host !== null && inboxFaults(world.host).length > 0;
  const receiverPlaces = useReceivers(undefined, { isNeeded: hasInboxFault })?.places;

  return useMemo(
    () => storyLine(world, now, { topic, alertKey, receiverPlaces }),
    [world, now, topic, alertKey, receiverPlaces],
  );
}

export function StoryLine(): ReactElement {
  const story = useStory();
  const isPast = useIsPast();
  return (
    <>
      <FolderBanner />
      <div
        className={classes(
          // Two lines are as high as one, so that a fault's news doesn't move the switches under the pointer.
          'flex min-h-13 shrink-0 items-center gap-3 border-b border-line-1 px-5 py-1.5 text-md leading-[19px] tracking-[-.006em]',
          isPast && 'bg-focus-soft',
          !isPast && story.tone === 'wrong' && (story.glyph === 'failing' ? 'bg-dead-soft' : 'bg-suspect-soft'),
        )}
      >
        <div
          role="status"
          aria-label={isPast ? 'What was happening' : 'What is happening'}
          className="flex min-w-0 flex-1 items-center gap-3"
        >
          {isPast ? <Icon of={History} size={17} className="text-focus" /> : <StoryGlyph of={story.glyph} />}
          <span className="min-w-0">
            {isPast && <PastMoment />}
            <Sentence parts={story.parts} />
          </span>
          <RemedyButton of={story.remedy} className="ml-auto" />
          <StartAgain />
        </div>
        <OwnFaults />
      </div>
    </>
  );
}

/** The headline in the corner of a map that has no height to spare. */
export function FloatingStory(): ReactElement {
  const story = useStory();
  const tint = story.glyph === 'failing' ? 'bg-dead-soft' : 'bg-suspect-soft';

  return (
    <div className="absolute top-3 left-5 max-w-[31%] rounded-sm bg-canvas">
      <div
        role="status"
        aria-label="What is happening"
        className={classes(
          'flex flex-wrap gap-2 rounded-sm px-2.5 py-[5px]',
          story.tone === 'wrong' ? tint : 'bg-hover',
        )}
      >
        <span className="flex h-5 items-center">
          <StoryGlyph of={story.glyph} />
        </span>
        <span className="min-w-0 flex-1">
          <Sentence parts={story.parts} />
        </span>
        <StartAgain />
      </div>
    </div>
  );
}

/** Shows the time selected during playback, such as `14:32:10.4, 1 min 52 s ago.` */
function PastMoment(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  const isReading = useMoment((moment) => moment.isReading);
  const present = usePresent();
  return (
    <>
      <b className="num font-semibold">{clock(at, 1)}</b>
      {isReading ? ', reading the journal. ' : `, ${span(present - at)} ago. `}
    </>
  );
}

function StoryGlyph({ of: glyph }: { readonly of: Story['glyph'] }): ReactElement {
  if (glyph === 'took-over') return <TakeoverGlyph />;
  if (glyph === 'undelivered') return <Icon of={MailWarning} size={16} className="text-suspect" />;
  return <VerdictGlyph of={glyph} size={14} />;
}

function hasCountdown({ host }: World): boolean {
  if (host === null) return false;
  const isSuspected = host.members.some((member) => member.views.some((view) => view.deadAt !== null));
  return isSuspected || host.alerts.some((alert) => alert.outcome === 'pending');
}
