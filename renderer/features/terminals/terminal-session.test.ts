// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';
import { openScene } from '../../testing/scenes.ts';
import { TerminalSession } from './terminal-session.ts';

afterEach(() => document.documentElement.removeAttribute('style'));

test('a terminal that was hidden during a theme change uses the new colours when it is shown again', () => {
  const root = document.documentElement.style;
  root.setProperty('--kl-ink-1', '#eeeeee');
  const shell = new TerminalSession(openScene('topology', 0).bridge, 'kapacitor-1');
  // Pretend that the terminal has already been drawn, because jsdom has no canvas.
  vi.spyOn(shell.terminal, 'element', 'get').mockReturnValue(shell.element);
  root.setProperty('--kl-ink-1', '#111111');
  shell.showIn(document.body);
  expect(shell.terminal.options.theme?.foreground).toBe('#111111');
  shell.close();
});

test('a shell gets the size that its terminal has taken while it was starting', async () => {
  const request = vi.fn(async () => ({ ok: true, value: { id: 'shell-1' } }));
  const shell = new TerminalSession({ request, subscribe: () => () => undefined }, 'kapacitor-1');

  const opening = shell.open();
  shell.terminal.resize(145, 8);
  await opening;

  expect(request).toHaveBeenLastCalledWith('terminal.resize', { id: 'shell-1', columns: 145, rows: 8 });
  shell.close();
});
