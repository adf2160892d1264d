/** The sizes of a presentation’s text and margins. */
import { classes } from '../../ui/class-names.ts';

export interface StageProps {
  readonly isSmall: boolean;
  /** False on a projector with 720 lines, where wide margins would take the room that the map needs. */
  readonly isTall: boolean;
}

/** CSS classes for the parts of a slide. */
type StageLook = Readonly<Record<'page' | 'text' | 'title' | 'body' | 'story' | 'terminal', string>>;

const smallLook: StageLook = {
  page: 'px-9 pt-6 pb-5',
  text: 'w-[calc(43%-20px)] pt-7 pr-5',
  title: 'text-[32px] leading-[38px] font-semibold tracking-[-.03em]',
  body: 'mt-3.5 text-[18px] leading-[26px]',
  story: 'text-[22px] leading-[30px]',
  terminal: 'text-[14px] leading-[19px]',
};

/** The CSS classes for presenter mode. The text, including its margins, takes up about 40% of the screen. */
export function stageLook({ isSmall, isTall }: StageProps): StageLook {
  if (isSmall) return smallLook;

  return {
    page: isTall ? 'px-16 pt-10 pb-9' : 'px-12 pt-6 pb-5',
    text: classes('w-[calc(43%-36px)] pr-8', isTall ? 'pt-14' : 'pt-7'),
    title: 'text-stage font-semibold tracking-[-.032em]',
    body: 'mt-5 text-[22px] leading-[33px]',
    story: 'text-[32px] leading-[42px]',
    terminal: isTall ? 'text-[17px] leading-6' : 'text-[17px] leading-[21px]',
  };
}
