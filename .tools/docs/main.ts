/** `npm run docs`: writes the generated parts of the manual. */
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { listGeneratedPages, regenerated } from './pages.ts';

for (const { url, text } of listGeneratedPages()) {
  writeFileSync(url, regenerated(text));
  console.log(fileURLToPath(url));
}
