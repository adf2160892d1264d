/** The UI in history mode: the playhead, the journal and the control for returning to the live view. */
import { expect, type Locator, type Page } from '@playwright/test';

export class Past {
  readonly page: Page;
  readonly moment: Locator;
  readonly story: Locator;
  readonly journal: Locator;
  readonly returnToLive: Locator;

  constructor(page: Page) {
    this.page = page;
    this.moment = page.getByRole('slider', { name: 'Moment' });
    this.story = page.getByRole('status', { name: 'What was happening' });
    this.journal = page.getByRole('complementary', { name: 'Journal' });
    this.returnToLive = page.getByRole('button', { name: 'Return to live' });
  }

  /** Leaves the live view, and waits until the journal has been read. */
  async enter(): Promise<void> {
    const dock = this.page.getByRole('region', { name: 'Dock' });
    await dock.getByRole('button', { name: 'Pause', exact: true }).click();
    await expect(this.story).toContainText(' ago. ', { timeout: 30_000 });
  }

  async at(): Promise<number> {
    return Number(await this.moment.getAttribute('aria-valuenow'));
  }

  /**
   * Uses the keyboard to move the playhead, in steps of a minute and then a second, until it is within half a second of
   * `at`.
   */
  async goTo(at: number): Promise<void> {
    await this.moment.focus();
    const seconds = Math.round(((await this.at()) - at) / 1000);
    const [minute, second] = seconds > 0 ? ['PageDown', 'Shift+ArrowLeft'] : ['PageUp', 'Shift+ArrowRight'];
    for (let left = Math.abs(seconds); left > 0; left -= left >= 60 ? 60 : 1)
      await this.page.keyboard.press(left >= 60 ? minute : second);
    await expect.poll(() => this.at().then((now) => Math.abs(now - at))).toBeLessThanOrEqual(600);
  }

  /** Marks the displayed moment with this name, using only the keyboard. */
  async mark(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Mark this moment' }).press('Enter');
    const field = this.page.getByRole('dialog').getByRole('textbox', { name: 'Name' });
    await expect(field).toBeFocused();
    await this.page.keyboard.type(`${name}\n`);
    await expect(field).toBeHidden();
  }

  async goToMark(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Go to a mark' }).press('Enter');
    await this.page.getByRole('menuitem', { name }).press('Enter');
    await expect(this.journal).toContainText(`Mark: ${name}`, { timeout: 30_000 });
  }

  /** In the Logs tab, clicks the last line with this text, and checks that the playhead moves to the line's time. */
  async goToLogLine(text: string): Promise<void> {
    const filter = this.page.getByRole('searchbox', { name: 'Filter lines' });
    await filter.fill(text);
    const line = this.page.getByRole('button', { name: /^Show \d\d:/ }).last();
    const time = /Show (\S+?\.\d)/.exec((await line.textContent()) ?? '')?.[1] ?? 'no time';
    await line.click();
    await expect(this.story).toContainText(time);
    await filter.fill('');
  }

  /** Returns each member's view of the other members at the displayed moment. */
  beliefs(): Promise<readonly string[]> {
    return this.page.getByRole('table', { name: 'Who believes what' }).getByRole('row').allTextContents();
  }
}
