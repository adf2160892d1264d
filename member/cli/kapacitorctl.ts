#!/usr/bin/env node
/**
 * kapacitorctl: the cluster tool. Uses one member's API to list, add and remove members, and to rotate their keys. The
 * output of `member list` matches Kapacitor Enterprise's layout exactly, including spaces.
 */
import { main } from './client/program.ts';
import { kapacitorctl } from './kapacitorctl-program.ts';

void main(kapacitorctl);
