/** The parts of a presentation that follow the cluster, with or without a scenario. */
import type { ReactElement } from 'react';
import { stoppageOf } from '../../../electron/contract/stoppage.ts';
import { RemedyButton } from '../../shared/alerts/remedy.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useStory } from '../../shared/screen/story-line.tsx';
import { Sentence } from '../../shared/text/sentence.tsx';

export function LiveSentence(): ReactElement {
  return <Sentence parts={useStory().parts} />;
}

export function LiveRemedy(): ReactElement {
  const stoppage = stoppageOf(useHost((host) => host));
  return <RemedyButton of={stoppage} isLarge />;
}
