import { expect, test } from 'vitest';
import { drawClockPlan } from './clocks.ts';
import { drawInfluxPlan } from './influx-outages.ts';
import { judgePlan, runOracle } from './judge.ts';
import { drawSavePlan } from './saves.ts';
import { drawScriptPlan, firstDefaultSeed } from './script-handlers.ts';
import { runWriters } from './writers/judge-writers.ts';

test.for([11, 12, 13, 14, 15])('with seed %i, so does a handler in a script', async (seed) => {
  expect((await judgePlan(drawScriptPlan(seed))).violations).toEqual([]);
});

test.for([
  [1, 'on a standalone member'],
  [27, 'on a member that begins to share it at a restart'],
] as const)('with seed 2,000,000 + %i, so does a handler in a script %s', async ([offset]) => {
  expect((await judgePlan(drawScriptPlan(firstDefaultSeed + offset))).violations).toEqual([]);
});

test.for([
  [2_000_070, 'a password is corrected while its refusal waits for an owner'],
  [2_000_087, 'a refused OK is dated anew by a silenced fault'],
] as const)('refused levels arrive in seed %i, where %s', async ([seed]) => {
  expect((await runOracle(seed)).violations).toEqual([]);
});

test.for([31, 32, 33])('with seed %i, so does a cluster in which each save reaches one member', async (seed) => {
  expect((await judgePlan(drawSavePlan(seed))).violations).toEqual([]);
});

test('a shared task outlasts the replacement of the only member whose files do not cover it', async () => {
  expect((await judgePlan(drawSavePlan(7133))).violations).toEqual([]);
});

test('files on all members retire a shared task although they are removed soon after a member has returned', async () => {
  expect((await judgePlan(drawSavePlan(51))).violations).toEqual([]);
});

/** The planted bugs play the other draws. */
test.for([1, 14, 17])('with seed %i, so does a cluster with wrong clocks', async (seed) => {
  expect((await judgePlan(drawClockPlan(seed))).violations).toEqual([]);
});

test("a member that lags ends no alert with a point from before its host's clock was set back", async () => {
  expect((await judgePlan(drawClockPlan(2005))).violations).toEqual([]);
});

test.for([
  [1124, "a fast clock has left only the script topic's head in the future"],
  [1141, "the member that clears an alert doesn't own its topic"],
  [1186, 'after an edit, a point from yesterday reaches the members one after another'],
  [2054, 'a starved member has not heard of the alert whose OK is inhibited'],
  [2130, 'a machine has paged before it was added, and is replaced'],
  [2278, 'a silence ends while the first owner catches up'],
  [2287, 'two members pass a clear on with different times'],
  [3002, "a member's clock is two minutes behind, and another member crashes"],
  [3182, 'an old OK from a member whose clock was ahead reaches a new owner'],
  [24_019, "an inhibiting alert's recovery waits for a member that has a newer version, and lags"],
] as const)('with seed %i, scripts with handlers tell the truth although %s', async ([seed]) => {
  expect((await judgePlan(drawScriptPlan(seed))).violations).toEqual([]);
});

test.for([
  [132, 'an event that other handlers have got is summed up, although a newer one is complete'],
  [225, 'both sides of a split have begun with twins while the receiver was down'],
  [433, 'an old point repeats the level of an event that still waits for its summary'],
  [585, 'a change waits for a failing receiver, and its twin looks like a repeat'],
  [667, 'a member that lags publishes silenced points after the recovery has been collected for a summary'],
  [689, 'a member from a backup dates a change a minute later than the others'],
  [763, 'a member that lags judges an inhibited alert while its inhibitor waits for an opinion'],
  [618, 'both sides of a split publish a summary with the same time'],
  [22_040, 'somebody clears an alert after a point from the future, while its first owner is down'],
  [91_073, 'a member that joins hears of an old clear, while a newer incident is silenced'],
] as const)('in seed %i of a fleet, %s', async ([seed]) => {
  expect((await runOracle(seed)).violations).toEqual([]);
});

test('no false OK lasts although a member starts during a long outage of InfluxDB', async () => {
  expect((await judgePlan(drawInfluxPlan(2))).violations).toEqual([]);
});

test.for([
  [2_000_000, 'a member wakes from a freeze, and gets a backlog with holes'],
  [2_000_001, 'somebody writes healthy points of yesterday'],
  [2_000_002, 'a member is frozen over the healthy runs of a batch rule'],
] as const)('in seed %i of the writers, the receiver hears the truth although %s', async ([seed]) => {
  expect((await runWriters(seed)).violations).toEqual([]);
});
