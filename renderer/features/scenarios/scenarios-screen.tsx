import {
  Check,
  Clapperboard,
  Copy,
  FolderOpen,
  GraduationCap,
  LogOut,
  Pencil,
  Play,
  Plus,
  Presentation,
  Save,
  Trash2,
  X,
} from 'lucide-react';
import { lazy, Suspense, useRef, useState, type ReactElement } from 'react';
import type { ScenarioResult, ScenarioSummary } from '../../../electron/contract/state.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { openScenarioFile } from '../../shared/files/open-file.ts';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { session } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { scenarioCommand } from '../../state/selectors/commands.ts';
import { coarseAge, counted, duration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { FileField } from '../../ui/file-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { useNow } from '../../ui/use-now.ts';
import { StirForm } from './stir-form.tsx';
import { useOwnScenarios, type ScenarioFile } from './use-own-scenarios.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { classes } from '../../ui/class-names.ts';
import { CourseList } from '../../shared/course/course-list.tsx';
import { playScenario } from '../../shared/course/start-lesson.ts';

const ScenarioEditor = lazy(() => import('./scenario-editor.tsx'));

/** The course, the user's own scenarios, and the chaos test. */
export function ScenariosScreen(): ReactElement {
  const scenarios = useHost((host) => host.scenarios);
  const tabs = useTabs();
  const own = useOwnScenarios();
  const [edited, setEdited] = useState<ScenarioFile | null>(null);
  const file = useRef<HTMLInputElement>(null);
  const { isNarrow } = useFrame();
  if (edited !== null)
    return (
      <Suspense fallback={<LoadingPanel what="Opening the editor" />}>
        <ScenarioEditor file={edited} onSaved={setEdited} onClose={() => setEdited(null)} />
      </Suspense>
    );
  const copies = scenarios.map((one) => ({
    name: `Copy of ${one.title}`,
    icon: Copy,
    isOff: one.steps === 0,
    run: () => void own.copy(one).then(setEdited),
  }));
  return (
    <>
      <ScreenHeader
        title="Scenarios"
        actions={
          <>
            <FileField
              ref={file}
              label="Scenario file to open"
              accept=".yml,.yaml"
              onFile={(chosen) => openScenarioFile(tabs, chosen)}
            />
            <ButtonMenu
              label="New"
              width={320}
              groups={[
                [
                  { name: 'Open scenario file', icon: FolderOpen, run: () => file.current?.click() },
                  {
                    name: 'Save as exercise',
                    icon: GraduationCap,
                    run: () => session.setState({ isSavingExercise: true }),
                  },
                ],
                copies,
              ]}
              trigger={<Button icon={Plus}>New</Button>}
            />
          </>
        }
      />
      <div data-region="canvas" className="min-h-0 flex-1 overflow-y-auto p-5">
        <div
          className={classes(
            'grid max-w-[1200px] items-start gap-5',
            isNarrow ? 'grid-cols-1' : 'grid-cols-[minmax(0,4fr)_minmax(0,3fr)]',
          )}
        >
          <CourseList
            renderMore={(name) => <CommandAndResult scenario={scenarios.find((one) => one.name === name)} />}
          />
          <div>
            <ul aria-label="Your scenarios" className="mb-3 flex flex-col gap-3 empty:hidden">
              {scenarios
                .filter(({ isOwn }) => isOwn === true)
                .map((scenario) => (
                  <ScenarioCard
                    key={scenario.name}
                    scenario={scenario}
                    onEdit={() => own.read(scenario).then(setEdited)}
                  />
                ))}
            </ul>
            <StirForm />
          </div>
        </div>
      </div>
    </>
  );
}

interface CardProps {
  readonly scenario: ScenarioSummary;
  readonly onEdit: () => Promise<void>;
}

function ScenarioCard({ scenario, onEdit }: CardProps): ReactElement {
  const running = useHost((host) => host.scenario);
  const lab = useLab();
  const isThis = running?.name === scenario.name;
  const run = (isPresenting: boolean): Promise<void> => playScenario(lab, scenario.name, isPresenting);
  return (
    <li className="rounded-md bg-raised p-4 shadow-line">
      <div className="flex items-center gap-2.5">
        <Icon of={Clapperboard} size={16} className="text-ink-3" />
        <h2 className="text-md font-semibold tracking-[-.01em]">{scenario.title}</h2>
        {isThis && <Chip tone="focus">running, step {running.current + 1}</Chip>}
        <span className="num ml-auto text-xs text-ink-3">
          {scenario.steps === 0
            ? 'can’t be read'
            : `${counted(scenario.steps, 'step')}, about ${duration(scenario.aboutMs)}`}
        </span>
      </div>
      <p className="mt-1.5 text-ink-2">{scenario.description}</p>
      <div className="mt-3 flex flex-wrap items-center gap-2">
        <Button
          look="primary"
          icon={Play}
          spokenName={isThis ? `Open ${scenario.title}` : `Run ${scenario.title}`}
          isOff={running !== null && !isThis}
          onClick={() => run(false)}
        >
          {isThis ? 'Open' : 'Run scenario'}
        </Button>
        <Button
          icon={Presentation}
          spokenName={`Present ${scenario.title}`}
          isOff={running !== null && !isThis}
          onClick={() => run(true)}
        >
          Present
        </Button>
        <OwnButtons scenario={scenario} onEdit={onEdit} />
        <CommandAndResult scenario={scenario} />
      </div>
    </li>
  );
}

function CommandAndResult({ scenario }: { readonly scenario: ScenarioSummary | undefined }): ReactElement | null {
  if (scenario === undefined) return null;
  return (
    <>
      <CopyButton
        label={`Copy command for ${scenario.title}`}
        text={scenarioCommand(scenario.name)}
        className="ml-auto"
      />
      {scenario.last !== null && <LastResult last={scenario.last} steps={scenario.steps} />}
    </>
  );
}

function OwnButtons({ scenario, onEdit }: CardProps): ReactElement {
  const { saveProfile } = useActions();
  const own = useOwnScenarios();
  return (
    <>
      <Button icon={Pencil} spokenName={`Edit ${scenario.title}`} onClick={onEdit}>
        Edit
      </Button>
      <Button icon={Save} title="One file for a student, with this lab and your own scenarios" onClick={saveProfile}>
        Save with this lab
      </Button>
      <Button look="ghost" icon={Trash2} spokenName={`Remove ${scenario.title}`} onClick={() => own.remove(scenario)}>
        Remove
      </Button>
    </>
  );
}

const resultLooks = {
  done: { icon: Check, ink: 'text-alive' },
  failed: { icon: X, ink: 'text-dead' },
  left: { icon: LogOut, ink: 'text-ink-3' },
} as const;

function LastResult({ last, steps }: { readonly last: ScenarioResult; readonly steps: number }): ReactElement {
  const now = useNow(1000);
  const { icon, ink } = resultLooks[last.outcome];
  const ago = `${coarseAge(now - last.at)} ago`;
  const words = {
    done: `Completed ${ago}, in ${duration(last.tookMs)}`,
    failed: `Failed ${ago} at step ${last.step}: ${last.error ?? ''}`,
    left: `Left ${ago} at step ${last.step} of ${steps}`,
  }[last.outcome];
  return (
    <p className="num flex w-full items-center gap-1.5 text-xs text-ink-2">
      <Icon of={icon} size={14} className={ink} />
      {words}
    </p>
  );
}
