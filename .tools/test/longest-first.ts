/** Without the times of an earlier run, Vitest starts the largest files first. But some small files take minutes. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const longest = /\/(planted-bugs|saved-plans|questions|lab-exercise)\.system\.test\.ts$|\/two-releases\.test\.ts$/;

/** If such a file came last, the suite's other workers would have nothing to do meanwhile. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification): number => Number(!longest.test(moduleId));
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
