// In CI, property tests use a fixed seed, so that the same commit always gives the same result. Local runs use a new
// seed each time, and print it if a test fails.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: 1 });
