/** The screens that somebody on call uses: Firing, History, Silences and the health of the tasks. */
import type { Locator, Page } from '@playwright/test';
import type { Estate } from '../fixtures/estate.ts';
import { allowChanges, connect } from './connect-wizard.ts';
import { Tasks } from './tasks.ts';

export class OnCall {
  readonly sidebar: Locator;
  readonly header: Locator;
  readonly firing: Locator;
  readonly search: Locator;
  readonly inspector: Locator;
  readonly history: Locator;
  readonly historySearch: Locator;
  readonly entry: Locator;
  readonly silences: Locator;
  readonly health: Locator;
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
    this.sidebar = page.getByRole('navigation', { name: 'Main' });
    this.header = page.locator('[data-region=header]');
    this.firing = page.getByRole('treegrid', { name: 'Firing alerts' });
    this.search = page.getByLabel('Search ID, message or tag=value');
    this.inspector = page.getByRole('complementary', { name: 'Firing alert' });
    this.history = page.getByRole('grid', { name: 'History' }).getByRole('rowgroup').getByRole('row');
    this.historySearch = page.getByLabel('Search ID or tag=value');
    this.entry = page.getByRole('complementary', { name: 'History entry' });
    this.silences = page.getByRole('grid', { name: 'Silences' });
    this.health = page.getByRole('grid', { name: 'Task health' });
  }

  /** Gives every address, because the addresses that the members list lead past the relays. */
  connect({ members }: Estate): Promise<void> {
    const addresses = members.map(({ api }) => api);
    return connect(this.page, { name: 'prod', addresses, members: members.length });
  }

  allowChanges(): Promise<void> {
    return allowChanges(this.page);
  }

  async open(screen: string, view: string): Promise<void> {
    await this.link(screen).click();
    await this.view(view).click();
  }

  async openTasks(): Promise<void> {
    await this.link('Tasks').click();
    await new Tasks(this.page).showList();
  }

  link(screen: string): Locator {
    return this.sidebar.getByRole('link', { name: screen });
  }

  view(name: string): Locator {
    return this.page.getByRole('tablist', { name: 'Views' }).getByRole('tab', { name });
  }
}
