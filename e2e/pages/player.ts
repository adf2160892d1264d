/** The scenario player, shown as a card on the map. */
import { expect, type Locator, type Page } from '@playwright/test';
import { until } from '../../member/io/testing/until.ts';

export class Player {
  readonly page: Page;
  readonly card: Locator;
  readonly next: Locator;
  readonly steps: Locator;

  constructor(page: Page) {
    this.page = page;
    this.card = page.getByRole('application', { name: 'Scenario player' });
    this.next = this.card.getByRole('button', { name: 'Next step' });
    this.steps = this.card.getByRole('list', { name: 'Steps' }).getByRole('listitem');
  }

  /** Opens a row of the course, on Home or in Scenarios. */
  async openRow(title: string): Promise<void> {
    await this.page
      .getByRole('region', { name: 'Course' })
      .getByRole('button', { name: new RegExp(`^${title}`) })
      .click();
  }

  /** Starts a lesson from Scenarios. */
  async run(title: string, button: 'Start lesson' | 'Present' = 'Start lesson'): Promise<void> {
    await this.page.getByRole('link', { name: 'Scenarios', exact: true }).click();
    await this.openRow(title);
    await this.page.getByRole('region', { name: 'Course' }).getByRole('button', { name: button }).click();
  }

  /**
   * Opens the window with the speaker's notes. The desktop app briefly opens an empty window first, so this searches
   * all windows for the notes.
   */
  async openNotes(): Promise<Page> {
    await this.page.getByRole('button', { name: 'Open speaker notes' }).click();
    const isOpen = (page: Page): Promise<boolean> =>
      page
        .getByRole('main', { name: 'Speaker notes' })
        .isVisible()
        .catch(() => false);
    return until(
      async () => {
        for (const page of this.page.context().pages()) if (await isOpen(page)) return page;
        return null;
      },
      20_000,
      () => 'no window shows the notes',
    );
  }

  /** Waits until the current step is complete. If it fails, the error says what was expected and what happened. */
  async expectFulfilled(title: string | RegExp, limitMs: number): Promise<void> {
    // The step's title comes only after the lab has been put back, which may restart a member.
    await expect(this.card.getByRole('heading')).toContainText([title], { ignoreCase: true, timeout: limitMs });
    await expect(this.next).not.toHaveAttribute('aria-disabled', 'true', { timeout: limitMs });
    await expect(this.card.getByRole('alert'), 'the step failed').toHaveCount(0);
  }
}
