// Preloaded into a member. Writes the longest event loop delay (ms) and the peak resident memory (MB) to
// TURN_WATCH_FILE. Emptying the file resets both. Each delay is capped at the CPU time that the process used during it,
// because on a busy machine the member may just have been waiting for a processor.
const { readFileSync, writeFileSync } = require('node:fs');

const file = process.env.TURN_WATCH_FILE;
const tickMs = 20;
let atMs = performance.now();
let cpuMs = used();
let longest = 0;
let largest = 0;

function used() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function look() {
  const now = performance.now();
  const cpuNow = used();
  const turn = Math.min(now - atMs - tickMs, cpuNow - cpuMs);
  atMs = now;
  cpuMs = cpuNow;
  const memory = process.memoryUsage.rss() / 1048576;
  if (readFileSync(file, 'utf8') === '') longest = largest = 0;
  else if (turn <= longest && memory <= largest + 1) return;
  longest = Math.max(longest, turn);
  largest = Math.max(largest, memory);
  writeFileSync(file, `${Math.round(longest)} ${Math.round(largest)}`);
}

setInterval(look, tickMs).unref();
