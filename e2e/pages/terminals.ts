/** The shells in the dock. Tests read the rows that xterm shows, as a person would. */
import { expect, type Locator, type Page } from '@playwright/test';

export class Terminals {
  readonly page: Page;
  private lineCount = 0;

  constructor(page: Page) {
    this.page = page;
  }

  pane(member: string): Locator {
    return this.page.getByRole('group', { name: `Terminal ${member}`, exact: true });
  }

  /** Shows one large pane, or one per member. */
  async layOut(layout: 'One' | 'All'): Promise<void> {
    await this.page.getByRole('radiogroup', { name: 'Layout' }).getByRole('radio', { name: layout }).click();
  }

  async front(member: string): Promise<void> {
    await this.page.getByRole('tablist', { name: 'Terminals by member' }).getByRole('tab', { name: member }).click();
  }

  /** The visible, non-empty rows. */
  async rows(member: string): Promise<readonly string[]> {
    const rows = await this.pane(member).locator('.xterm-rows > div').allTextContents();
    // xterm renders some spaces as non-breaking spaces.
    return rows.map((row) => row.replaceAll('\u00a0', ' ').trimEnd()).filter((row) => row !== '');
  }

  /** In a low dock, this first brings the member's tab to the front. */
  async expectPrompt(member: string): Promise<void> {
    await expect(this.page.getByRole('group', { name: /^Terminal / }).first()).toBeVisible({ timeout: 15_000 });
    if (!(await this.pane(member).isVisible())) await this.front(member);

    await expect.poll(async () => (await this.rows(member)).at(-1), { timeout: 15_000 }).toBe(`${member}$`);
  }

  /** Types a command line and returns its output once the prompt is back. `meanwhile` answers its questions. */
  async type(member: string, line: string, meanwhile?: () => Promise<void>): Promise<readonly string[]> {
    const mark = await this.send(member, line);
    await meanwhile?.();
    let printed: readonly string[] = [];
    await expect
      .poll(
        async () => {
          printed = await this.rows(member);
          return printed[0] === mark && printed.at(-1) === `${member}$`;
        },
        { message: `${line} in the terminal of ${member}`, timeout: 20_000 },
      )
      .toBe(true);
    return printed.slice(1, -1);
  }

  /**
   * Clears the screen and prints a unique marker first, so that earlier text is never mistaken for the command's
   * output.
   */
  private async send(member: string, line: string): Promise<string> {
    const mark = `line ${++this.lineCount}`;
    await this.pane(member).locator('.xterm').click();
    await this.page.keyboard.type(`clear; echo ${mark}; ${line}`);
    await this.page.keyboard.press('Enter');
    return mark;
  }

  /** Types a command without clearing the terminal, so that the earlier output stays visible. */
  async say(member: string, line: string): Promise<void> {
    const before = (await this.rows(member)).length;
    await this.pane(member).locator('.xterm').click();
    await this.page.keyboard.type(line);
    await this.page.keyboard.press('Enter');
    await expect.poll(async () => (await this.rows(member)).length, { timeout: 20_000 }).toBeGreaterThan(before);
    await this.expectPrompt(member);
  }

  /** Types one command into all shells. Expects no output, and waits for each shell to return to its prompt. */
  async typeToAll(line: string, members: readonly string[]): Promise<void> {
    const toAll = this.page.getByRole('button', { name: 'Type to all' });
    await toAll.click();
    await expect(toAll).toHaveAttribute('aria-pressed', 'true');
    await expect(this.page.locator('.xterm-helper-textarea:focus')).toHaveCount(1);
    const mark = await this.send(members[0] ?? '', line);
    for (const member of members) await expect.poll(() => this.rows(member)).toEqual([mark, `${member}$`]);
    await toAll.click();
  }
}
