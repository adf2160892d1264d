/** The course as a list with one open row, on Home and in Scenarios. */
import { Check, Circle, GraduationCap, Play, Presentation } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { duration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { exerciseKey, lessonKey } from '../app/course.ts';
import { useHost } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { courseRows, type CourseRow, type Lesson } from './course-rows.ts';
import { startExercise, startLesson, suits } from './start-lesson.ts';

/** `renderMore` adds to the open row of a lesson. */
export function CourseList({ renderMore }: { readonly renderMore?: (lesson: string) => ReactNode }): ReactElement {
  const passed = useSession((state) => state.passed);
  const running = useHost(({ scenario }) => scenario && lessonKey(scenario.name));
  const ahead = courseRows.filter(({ key }) => !passed.includes(key));
  const exerciseHere = useHost(({ exercise }) => exercise && exerciseKey(exercise.title));
  const [open, setOpen] = useState(running ?? exerciseHere ?? ahead[0]?.key);
  return (
    <section aria-label="Course" className="self-start rounded-md bg-raised p-2 shadow-line">
      <div className="mb-2 flex h-10 items-center gap-2 px-3">
        <h2 className="mr-auto text-md font-semibold">Course</h2>
        <span className="num text-xs whitespace-nowrap text-ink-2">
          {courseRows.length - ahead.length} of {courseRows.length} done
        </span>
        <span aria-hidden="true" className="flex gap-0.5">
          {courseRows.map(({ key }) => (
            <span
              key={key}
              className={classes('h-[5px] w-[9px] rounded-full', passed.includes(key) ? 'bg-alive' : 'bg-line-2')}
            />
          ))}
        </span>
      </div>
      <ol>
        {courseRows.map((row, index) => {
          const isOpen = row.key === open;
          const isDone = passed.includes(row.key);
          return (
            <li key={row.key} className={classes('rounded-sm', isOpen ? 'bg-focus-soft pt-1' : 'hover:bg-hover')}>
              <button
                type="button"
                aria-expanded={isOpen}
                onClick={() => setOpen(row.key)}
                className="relative flex h-[31px] w-full items-center rounded-sm px-3"
              >
                <Icon
                  of={isDone ? Check : Circle}
                  className={isDone ? 'text-alive' : isOpen ? 'text-focus' : 'text-line-3'}
                />
                <span aria-hidden="true" className="num mr-3 w-6 shrink-0 text-right text-ink-2">
                  {index + 1}
                </span>
                <span className={classes('mr-auto truncate', isOpen ? 'font-semibold' : isDone && 'text-ink-2')}>
                  {row.title}
                </span>{' '}
                {isDone && <span className="sr-only">done </span>}
                {'lesson' in row ? (
                  <span className="num text-xs text-ink-2">
                    {row.key === running ? 'running' : duration(row.lesson.aboutMs)}
                  </span>
                ) : (
                  <Chip>
                    <Icon of={GraduationCap} size={12} />
                    Exercise
                  </Chip>
                )}
              </button>
              {isOpen && <OpenRow row={row}>{'lesson' in row && renderMore?.(row.lesson.name)}</OpenRow>}
            </li>
          );
        })}
      </ol>
    </section>
  );
}

/** On Home, starting the lab comes first. */
function useStartLook(): 'primary' | 'plain' {
  const isHome = useSession(({ isListShown }) => isListShown);
  return useHost(({ lab }) => lab.status === 'running') && !isHome ? 'primary' : 'plain';
}

function OpenRow({ row, children }: { readonly row: CourseRow; readonly children: ReactNode }): ReactElement {
  const tabs = useTabs();
  const look = useStartLook();
  return (
    <div className="-mt-1 flex flex-wrap items-center gap-x-1.5 gap-y-2.5 pr-3 pb-3 pl-[63px]">
      <p className="w-full text-xs text-ink-2">
        <Marked text={row.text} />
      </p>
      {'lesson' in row ? (
        <LessonButtons lesson={row.lesson} title={row.title} />
      ) : (
        <Button look={look} icon={Play} onClick={() => startExercise(tabs, row.exercise)}>
          Open exercise
        </Button>
      )}
      {children}
    </div>
  );
}

function LessonButtons({ lesson, title }: { readonly lesson: Lesson; readonly title: string }): ReactElement {
  const tabs = useTabs();
  const isRunning = useHost(({ scenario }) => scenario?.name === lesson.name);
  const other = useHost(({ scenario }) => (isRunning ? undefined : scenario?.title));
  const isHere = useHost((host) => isRunning || suits(host, lesson));
  const look = useStartLook();
  const isOff = other !== undefined;
  return (
    <>
      <Button look={look} icon={Play} isOff={isOff} onClick={() => startLesson(tabs, lesson, false)}>
        {isRunning ? 'Open lesson' : 'Start lesson'}
      </Button>
      <Button
        look="ghost"
        icon={Presentation}
        spokenName={`Present ${title}`}
        isOff={isOff}
        onClick={() => startLesson(tabs, lesson, true)}
      >
        Present
      </Button>
      {(isOff || !isHere) && (
        <span className="text-xs text-ink-2">{isOff ? `Leave “${other}” first.` : 'It plays in another lab.'}</span>
      )}
    </>
  );
}
