/** The metrics for Prometheus, from the member's table of them. */
import { labelsByStatistic, metrics } from '../../member/io/metrics/prometheus-metrics.ts';
import { code, prose, table } from './markdown.ts';

export function metricsText(): string {
  const rows = metrics.map(({ name, type, help, from: [statistic] }) => {
    const labels = labelsByStatistic[statistic] ?? [];
    return [code(name), type, labels.map(code).join(', '), prose(help)];
  });
  return table(['Metric', 'Type', 'Labels', 'Meaning'], rows);
}
