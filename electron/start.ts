/** `npm start` runs this script after the build. It does the same as `kapacitor-lab window`. */
import { fileURLToPath } from 'node:url';
import { openWindow } from './start/open-window.ts';

void openWindow(fileURLToPath(import.meta.url), process.argv.slice(2)).then((code) => process.exit(code));
