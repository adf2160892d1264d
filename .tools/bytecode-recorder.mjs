// Preloaded into a launcher (`node --import`) to observe the script that the launcher compiles. If the script was
// compiled from source, its bytecode is written to BYTECODE_FILE when the process exits. If it was loaded from
// bytecode, the exit code indicates whether V8 accepted that bytecode.
import { writeFileSync } from 'node:fs';
import v8 from 'node:v8';
import vm from 'node:vm';

// V8 accepts bytecode only if its flags are the same as when the bytecode was saved. A member loads its bytecode before
// it changes any flags, so ignore all flag changes while recording.
v8.setFlagsFromString = () => undefined;

let program;
vm.Script = class extends vm.Script {
  constructor(...args) {
    super(...args);
    program ??= this;
  }
};

// On Windows, sending SIGTERM kills a process without running its exit handlers. So the build closes standard input
// instead, and the member is told to stop from the inside.
process.stdin.once('end', () => process.emit('SIGTERM')).resume();
// A command ends by itself. Only a pipe or a terminal could keep it alive.
process.stdin.unref?.();

process.once('exit', () => {
  if (program?.cachedDataRejected === true) process.exitCode = 3;
  else if (program?.cachedDataRejected === undefined)
    writeFileSync(process.env.BYTECODE_FILE, program.createCachedData());
});
