/** The parts of a presentation that follow the cluster, with or without a scenario. */
import type { ReactElement } from 'react';
import { stoppageOf } from '../../../electron/contract/stoppage.ts';
import { RemedyButton } from '../../shared/alerts/remedy.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useStory } from '../../shared/screen-parts/story-line.tsx';
import { Sentence } from '../../shared/text/sentence.tsx';

/** The headline that says what is happening now. */
export function LiveSentence(): ReactElement {
  return <Sentence parts={useStory().parts} />;
}

/** A button that removes what keeps alerts from coming, such as paused data. Nothing is shown if all is well. */
export function LiveRemedy(): ReactElement {
  const stoppage = stoppageOf(useHost((host) => host));
  return <RemedyButton of={stoppage} isLarge />;
}
