/** What an OK waits for, in the history and in the app (rule D54). `task` is empty if a `group` handler has that alert. */
export function otherAlertText(task: string): string {
  return `an open alert of ${task === '' ? 'a group' : task} with the same ID`;
}
