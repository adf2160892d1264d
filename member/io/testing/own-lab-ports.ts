/** Loaded by each worker of a test runner. Otherwise a lab could take the ports of another one while that restarts. */
import { claimLabPorts } from './free-ports.ts';

process.env['KAPACITOR_LAB_PORT_OFFSET'] = String(await claimLabPorts());
