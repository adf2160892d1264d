/** Shows what reaches the step at which a rule's points stop. It takes the chart's place. */
import type { ReactElement, ReactNode } from 'react';
import type { StepInput, ViewStop } from '../../../../member/base/rules/rule-view.ts';
import { figure } from '../../../state/selectors/words.ts';

export function StopInputs({ stop: { inputs, remedy } }: { readonly stop: ViewStop }): ReactElement {
  return (
    <div className="grid shrink-0 gap-3 pt-2 pb-4 empty:hidden">
      {inputs.length > 0 && (
        <div className="grid grid-cols-[repeat(auto-fit,minmax(200px,1fr))] gap-3">
          {inputs.map((input) => (
            <InputCard key={input.title} input={input} />
          ))}
        </div>
      )}
      {remedy !== '' && <p className="text-ink-2">{remedy}</p>}
    </div>
  );
}

/** The tags that explain the stop are marked. */
function InputCard({ input: { title, lines, odd: oddTags, total } }: { readonly input: StepInput }): ReactElement {
  const marked = (word: string): ReactNode => {
    const isOdd = oddTags.some((tag) => word.startsWith(`${tag}=`));
    return isOdd ? <mark className="rounded-xs bg-suspect-soft px-[3px] py-px text-warning">{word}</mark> : word;
  };

  return (
    <section aria-label={title} className="min-w-0 rounded-md bg-canvas px-3.5 py-3 shadow-line select-text">
      <h3 className="wrap-anywhere text-ink-2">{title}</h3>
      <ul className="mono mt-1.5 text-xs leading-[22px]">
        {lines.map((line) => (
          <li key={line} className="truncate">
            {line.split(' ').map((word, index) => (
              <span key={index}>{marked(word)} </span>
            ))}
          </li>
        ))}
      </ul>
      {total > 1 && (
        <p className="mt-1 text-xs text-ink-3">
          {total > lines.length ? `${lines.length} of ${figure(total)}` : `All ${total}`}
        </p>
      )}
    </section>
  );
}
