// The test command. `test/main.ts` describes its arguments.
import { register } from 'tsx/esm/api';

register();
await import('./test/main.ts');
