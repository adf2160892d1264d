// Replays the Kapacitor 1.5.4 recordings against the built member (see e2e/recordings/README.md).
import { register } from 'tsx/esm/api';

register();
await import('../e2e/recordings/main.ts');
