/** Walks through the screens of a lab or a connection, and through the views of each screen. */
import { expect, type Page } from '@playwright/test';
import { screenNames, type ScreenName } from './lab-window.ts';

/**
 * Waits until the view has loaded its code and data. Can't query by ARIA role, because an open dialog hides the rest of
 * the page from such queries.
 */
export async function contentShown(page: Page): Promise<void> {
  await expect(page.locator('main').getByText(/^(Opening|Reading|Comparing) /)).toHaveCount(0);
  await expect(page.locator('h1:visible').first()).toBeVisible();
}

/**
 * Opens each view in turn and yields its name once its content is shown. Skips screens that aren't offered for this
 * cluster.
 */
export async function* eachView(page: Page, screens: readonly ScreenName[] = screenNames): AsyncGenerator<string> {
  const sidebar = page.getByRole('navigation', { name: 'Main' });
  await expect(sidebar).toBeVisible();
  for (const name of screens) {
    const link = sidebar.getByRole('link', { name });
    if ((await link.count()) === 0) continue;
    await link.click();
    // A second click leads from a task's page to the list.
    if (name === 'Tasks') await link.click();
    await contentShown(page);
    // The Topology screen has no views, so open the inspector's and the dock's tabs instead.
    const tabs = page
      .getByRole('main')
      .getByRole('tablist', { name: name === 'Topology' ? /^(Inspector|Dock)$/ : 'Views' });
    const views = await tabs.getByRole('tab').all();
    if (views.length === 0) yield name;
    if (name === 'Tasks') yield* comparingViews(page);
    for (const view of views) {
      await view.click();
      await contentShown(page);
      yield `${name}, ${await view.innerText()}`;
    }
  }
}

export async function compareMembers(page: Page): Promise<void> {
  await page
    .getByRole('navigation', { name: 'Main' })
    .getByRole('button', { name: /^(Lab|Connection) / })
    .click();
  await page.getByRole('menuitem', { name: 'Compare members' }).click();
}

async function* comparingViews(page: Page): AsyncGenerator<string> {
  const rollOut = page.getByRole('button', { name: 'Roll out', exact: true });
  if (await rollOut.isVisible()) {
    await rollOut.click();
    await expect(page.getByRole('button', { name: 'Copy into a lab' })).toBeVisible();
    yield 'Roll out';
  }

  await compareMembers(page);
  await contentShown(page);
  yield 'Differences';
}
