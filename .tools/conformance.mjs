// Replays the recordings of the original Kapacitor against the built member (see e2e/recordings/README.md).
import { register } from 'tsx/esm/api';

register();
await import('../e2e/recordings/main.ts');
