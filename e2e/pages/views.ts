/** Walks through the screens of a lab or a connection, and through the views of each screen. */
import { expect, type Page } from '@playwright/test';
import { screenNames, type ScreenName } from './lab-window.ts';

/** Waits until the view has loaded its code and its data. Roles can't be used, because a dialog hides them. */
export async function contentShown(page: Page): Promise<void> {
  await expect(page.locator('main').getByText(/^(Opening|Reading|Comparing) /)).toHaveCount(0);
  await expect(page.locator('h1:visible').first()).toBeVisible();
}

/** Opens one view after another, and yields its name once it shows its content. Skips screens that the cluster lacks. */
export async function* eachView(page: Page, screens: readonly ScreenName[] = screenNames): AsyncGenerator<string> {
  const sidebar = page.getByRole('navigation', { name: 'Main' });
  await expect(sidebar).toBeVisible();
  for (const name of screens) {
    const link = sidebar.getByRole('link', { name });
    if ((await link.count()) === 0) continue;
    await link.click();
    await contentShown(page);
    // Topology has no views, so the dock's tabs are opened there.
    const tabs = page.getByRole('main').getByRole('tablist', name === 'Topology' ? {} : { name: 'Views' });
    const views = await tabs.first().getByRole('tab').all();
    if (views.length === 0) yield name;
    for (const view of views) {
      await view.click();
      await contentShown(page);
      yield `${name}, ${await view.innerText()}`;
    }
  }
}
