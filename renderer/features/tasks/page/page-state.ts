/** Decides what a task's page shows, and whether it can save. This module has no side effects. */
import type { RuleDestination } from '../form/use-destination.ts';
import { contentProblem, nameProblem, whyNoForm, type EnteredTask } from './task-content.ts';
import type { TaskSaving } from './use-save-task.tsx';
import type { TaskDraft } from './use-task-draft.ts';

export type PageTab = 'form' | 'script';

export interface PageFacts {
  readonly draft: EnteredTask & Pick<TaskDraft, 'start' | 'form' | 'isEdited'>;
  readonly destination: Pick<RuleDestination, 'isOffered' | 'changesHandler' | 'changesService' | 'problem'>;
  readonly saving: Pick<TaskSaving, 'isShared' | 'members'>;
  /** See `useUnreadFields`. */
  readonly fieldProblem: string | null;
  /** Null until the user has chosen a tab. */
  readonly wantedTab: PageTab | null;
  /** What the members have. A new name must differ from these. */
  readonly tasks: readonly { readonly id: string }[];
  readonly templates: readonly { readonly id: string }[];
  /** A member whose tasks have not been read yet. */
  readonly unreadMember: string | undefined;
  /** False until it is known whether the task uses a template. */
  readonly isTaskRead: boolean;
}

export interface PageState {
  readonly tab: PageTab;
  /** Null if the task has a form. */
  readonly whyNoForm: string | null;
  /** True if the task, its handler or its service has unsaved changes. */
  readonly isEdited: boolean;
  readonly nameProblem: string | null;
  /** True if nothing that the user has entered is wrong. */
  readonly isValid: boolean;
  /** Null if the task can be saved. */
  readonly whyNoSave: string | null;
}

export function pageState(facts: PageFacts): PageState {
  const { draft, destination } = facts;

  // A script that fits no form still gets the tab Form if it has a destination to choose there.
  const formProblem = destination.isOffered ? null : whyNoForm(draft);
  const badName = newNameProblem(facts);
  const inputProblem = badName ?? facts.fieldProblem ?? contentProblem(draft) ?? destination.problem;

  return {
    tab: formProblem === null ? (facts.wantedTab ?? firstTab(draft)) : 'script',
    whyNoForm: formProblem,
    isEdited: draft.isEdited || destination.changesHandler || destination.changesService,
    nameProblem: badName,
    isValid: inputProblem === null,
    whyNoSave: inputProblem ?? clusterProblem(facts),
  };
}

/**
 * The tab to show until the user chooses one. `start` says how a new task has begun, and `formKind` which form fits.
 */
function firstTab({ formKind, start }: PageFacts['draft']): PageTab {
  const isWrittenAsScript = start === 'script' && formKind === 'vars';
  return formKind === null || isWrittenAsScript ? 'script' : 'form';
}

/** A name can be chosen only until a member has the task. */
function newNameProblem({ draft: { start, form, content }, tasks, templates }: PageFacts): string | null {
  const isNew = start !== null;
  const isOnSomeMember = form.changes !== null;
  if (!isNew || isOnSomeMember) return null;

  return content.isTemplate === true ? nameProblem(content.id, templates, 'template') : nameProblem(content.id, tasks);
}

function clusterProblem({ saving, unreadMember, isTaskRead }: PageFacts): string | null {
  if (unreadMember !== undefined && !saving.isShared) return `The tasks of ${unreadMember} are still being read.`;
  if (!isTaskRead) return 'The task is still being read.';
  return saving.members.length === 0 ? 'There is no member to save it on.' : null;
}
