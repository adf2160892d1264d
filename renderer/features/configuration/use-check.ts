import type { ConfigCheck } from '../../../electron/contract/configuration.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';

const settleMs = 100;

/** Asks the member to validate the text shortly after the last edit. Null until the member has responded. */
export function useCheck(name: string, text: string | null): ConfigCheck | null {
  const { bridge } = useLab();
  const question = text === null ? null : hostCall('config.check', { name, text }, { settleMs });
  // Keep the previous result while the user types. Otherwise the error message would disappear and come back, and the
  // content below it would jump.
  const { value } = useQuestion(bridge, question, { keepsPrevious: true });
  return text === null ? null : value;
}
