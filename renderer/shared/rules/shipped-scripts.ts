/** The scripts of the shipped rules, which are part of the page. */
import { present } from '../../../member/base/errors/assert.ts';
import type { RuleId } from '../../../electron/contract/shipped-rules.ts';

const scripts = import.meta.glob<string>('../../../resources/rules/tasks/*.tick', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function shippedScript(rule: RuleId): string {
  return present(scripts[`../../../resources/rules/tasks/${rule}.tick`], `the rule ${rule}`).replaceAll('\r\n', '\n');
}
