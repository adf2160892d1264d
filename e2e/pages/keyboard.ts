/** Drives the UI like a keyboard-only user: tabs to an element, then presses keys. */
import { expect, type Locator, type Page } from '@playwright/test';

const mostStops = 150;

export class Keyboard {
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  press(keys: string): Promise<void> {
    return this.page.keyboard.press(keys);
  }

  /** Presses Tab until the element or one of its descendants has focus. */
  async reach(target: Locator): Promise<void> {
    await expect(target).toBeVisible();
    for (let stop = 0; stop < mostStops; stop += 1) {
      if (await hasFocus(target)) return;
      // In an editor, Tab indents instead of moving focus, unless Escape is pressed first.
      if (await hasFocus(this.page.locator(':focus.cm-content'))) await this.press('Escape');
      await this.press('Tab');
    }
    throw new Error(`Tab does not lead to ${target.toString()}`);
  }

  async activate(target: Locator): Promise<void> {
    await this.reach(target);
    await expect(target).not.toHaveAttribute('aria-disabled', 'true');
    await this.press('Enter');
  }

  /** Replaces the text of a field. */
  async write(field: Locator, text: string): Promise<void> {
    await this.reach(field);
    await this.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(text);
  }

  /** Selects an option with the arrow keys, because Tab reaches only one option in a group. */
  async choose(group: Locator, option: Locator, arrow = 'ArrowRight'): Promise<void> {
    await this.reach(group);
    for (let stop = 0; stop < mostStops; stop += 1) {
      // In a long list, the focus stays on the list, and the arrow keys only select an option.
      if ((await hasFocus(option)) || (await option.getAttribute('aria-selected')) === 'true') return;
      await this.press(arrow);
      // A tab list moves its focus in a timer. This one runs after it.
      await this.page.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
    }
    throw new Error(`${arrow} does not lead to ${option.toString()}`);
  }

  async runFromPalette(words: string, title: string): Promise<void> {
    await this.press('ControlOrMeta+k');
    const dialog = this.page.getByRole('dialog', { name: 'Command palette' });
    await this.write(dialog.getByRole('combobox'), words);
    await expect(dialog.getByRole('option', { selected: true })).toContainText(title);
    await this.press('Enter');
    await expect(dialog).toBeHidden();
  }
}

/** Returns false if the element doesn't exist. */
function hasFocus(target: Locator): Promise<boolean> {
  return target.evaluateAll((elements) => elements.some((element) => element.contains(document.activeElement)));
}
