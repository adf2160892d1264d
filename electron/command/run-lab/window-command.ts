/** `kapacitor-lab window`: opens the app, on the desktop or in a browser. */
import { err, ok } from '../../../member/base/errors/result.ts';
import { openWindow } from '../../start/open-window.ts';
import { command } from '../command.ts';
import { flag, quotedArgument } from '../arguments/options.ts';

export const windowCommand = command({
  name: 'window',
  synonyms: ['ui', 'gui', 'app'],
  words: '[FILM]',
  text: 'Open the window, or a saved film in it.',
  more: ['The first start downloads Electron. Without a display or a network, the window opens in your browser.'],
  options: {
    browser: flag('browser', 'use the browser, even if a desktop window is possible'),
    'no-open': flag('no-open', 'in the browser, only print the link'),
  },
  handsOver: true,
  read(words, options) {
    const surplus = words.find((word, index) => index > 0 || !/\.kapfilm$/i.test(word));
    if (surplus !== undefined) return err(`window takes only one .kapfilm file, not ${quotedArgument(surplus)}`);

    const flags = Object.entries(options)
      .filter(([, isOn]) => isOn)
      .map(([name]) => `--${name}`);
    return ok({ words: [...words, ...flags] });
  },
  run: ({ words }, { programs }) => openWindow(programs.lab, words),
});
