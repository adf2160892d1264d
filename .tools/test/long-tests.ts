/**
 * The system tests that cost most for what they add, so that `.ci/run` keeps well within an hour on two cores.
 * `npm run test:long` runs them. The reports in `.cache/test` have the times.
 */
export const longTests = [
  'e2e/apply-files.spec.ts',
  'e2e/apply-property.spec.ts',
  'e2e/desktop-app.spec.ts',
  'e2e/desktop-course.spec.ts',
  'e2e/desktop-keys.spec.ts',
  'e2e/desktop-lab.spec.ts',
  'e2e/desktop-stage.spec.ts',
  'e2e/failed-reads.spec.ts',
  'e2e/packaged-app.spec.ts',
  'e2e/plan-and-apply.spec.ts',
  'e2e/plan-size.spec.ts',
  'e2e/pull-request.spec.ts',
  'e2e/rules-update.spec.ts',
  'e2e/silent.spec.ts',

  'e2e/window/accessibility.spec.ts',
  'e2e/window/admin-week.spec.ts',
  'e2e/window/alerts.spec.ts',
  'e2e/window/configuration.spec.ts',
  'e2e/window/connections.spec.ts',
  'e2e/window/data.spec.ts',
  'e2e/window/deploy-from-project.spec.ts',
  'e2e/window/fault-switches.spec.ts',
  'e2e/window/guide.spec.ts',
  'e2e/window/history.spec.ts',
  'e2e/window/host-gone.spec.ts',
  'e2e/window/interrupted-changes.spec.ts',
  'e2e/window/keyboard.spec.ts',
  'e2e/window/members-differ.spec.ts',
  'e2e/window/membership.spec.ts',
  'e2e/window/new-task.spec.ts',
  'e2e/window/on-call.spec.ts',
  'e2e/window/own-application.spec.ts',
  'e2e/window/own-lessons.spec.ts',
  'e2e/window/past.spec.ts',
  'e2e/window/presenter.spec.ts',
  'e2e/window/profiles.spec.ts',
  'e2e/window/project.spec.ts',
  'e2e/window/recordings.spec.ts',
  'e2e/window/remote-terminal.spec.ts',
  'e2e/window/retries.spec.ts',
  'e2e/window/rules.spec.ts',
  'e2e/window/secured.spec.ts',
  'e2e/window/tasks.spec.ts',
  'e2e/window/try.spec.ts',
  'e2e/window/two-labs.spec.ts',
  'e2e/window/versions.spec.ts',
  'e2e/window/what-if.spec.ts',

  'e2e/every-change/waiting-ok.system.test.ts',
  'e2e/window-judge/window-judge.system.test.ts',
  'member/sim/planted-bugs.system.test.ts',
  'member/sim/saved-plans.system.test.ts',
];

/** For Playwright's `--grep`, which sees a test's project, its file below `e2e`, and its title, with spaces between. */
export const longSpecs = longTests
  .filter((file) => file.endsWith('.spec.ts'))
  .map((file) => String.raw`\s${file.slice('e2e/'.length).replace('/', '.')}\s`)
  .join('|');
