/**
 * kapacitor: the command-line client for one member. Commands, flags, tables and exit codes are the same as in
 * Kapacitor 1.5.4 (commands.md#naming-a-cluster).
 */
import { main } from './client/program.ts';
import { kapacitor } from './kapacitor-program.ts';

void main(kapacitor);
