/** Warns of a script that writes to InfluxDB, in a lab that can't take such writes. */
import { useMemo, type ReactElement } from 'react';
import { Button } from '../../../ui/button.tsx';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { StartInflux } from '../../../shared/try/start-influx.tsx';
import { withoutInfluxOut } from '../../../shared/tasks/script-sources.ts';

interface InfluxOutNoticeProps extends Pick<ListedTask, 'script' | 'vars'> {
  readonly onChange: (script: string) => void;
}

/** Every rule from Chronograf also writes its alerts to InfluxDB, and a lab stands in for that only with our own members. */
export function InfluxOutNotice({ script, vars, onChange }: InfluxOutNoticeProps): ReactElement | null {
  const lacksInflux = useHost(
    ({ connection, data, lab }) => connection === null && !lab.plan.isBundled && data.url === null,
  );
  const without = useMemo(() => (lacksInflux ? withoutInfluxOut({ script, vars }) : null), [lacksInflux, script, vars]);
  if (without === null) return null;

  return (
    <StartInflux
      why="This script writes to InfluxDB, and the lab has none."
      alternative={<Button onClick={() => onChange(without)}>Remove influxDBOut</Button>}
    />
  );
}
