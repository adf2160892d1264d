/** How an application writes to a lab. The address shares the inbox's port, so it stays the same across restarts. */
import { commandLine, curl } from './shell-word.ts';
import type { LabPlan } from './state.ts';

export function writeExamples({ inboxPort }: Pick<LabPlan, 'inboxPort'>) {
  const url = `http://127.0.0.1:${inboxPort}`;
  return {
    url,
    command: commandLine(curl, `${url}/write?db=app`, '-d', 'requests,endpoint=/cart ms=120'),
    telegraf: `[[outputs.influxdb]]\n  urls = ["${url}"]`,
  };
}
