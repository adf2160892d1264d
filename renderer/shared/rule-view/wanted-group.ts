/** Lets another screen open a rule with one of its groups in view. */
import { createStore } from 'zustand';
import { openTask } from '../app/session.ts';

/** The text with which the next view of a rule searches its groups. */
export const wantedGroup = createStore(() => ({ text: '' }));

export function openGroupInRule(task: string, text: string): void {
  wantedGroup.setState({ text });
  openTask(task);
}
