/** Warns of a script that writes to InfluxDB, in a lab that can't take such writes. */
import { useMemo, type ReactElement } from 'react';
import { Button } from '../../../ui/button.tsx';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { StartInflux } from '../../../shared/try-script/start-influx.tsx';
import { withoutInfluxOut } from '../../../shared/tasks/script-sources.ts';

interface InfluxOutNoticeProps extends Pick<ListedTask, 'script' | 'vars'> {
  readonly onChange: (script: string) => void;
}

/**
 * Every rule from Chronograf writes its alerts to InfluxDB. Our own members (`isBundled`) get a stand-in for that
 * from the lab, but other builds need a real InfluxDB.
 */
export function InfluxOutNotice({ script, vars, onChange }: InfluxOutNoticeProps): ReactElement | null {
  const lacksInflux = useHost(
    ({ connection, data, lab }) => connection === null && !lab.plan.isBundled && data.url === null,
  );

  // The script without its `influxDBOut` nodes. Null if it has none.
  const mendedScript = useMemo(
    () => (lacksInflux ? withoutInfluxOut({ script, vars }) : null),
    [lacksInflux, script, vars],
  );
  if (mendedScript === null) return null;

  return (
    <StartInflux
      why="This script writes to InfluxDB, and the lab has none."
      alternative={<Button onClick={() => onChange(mendedScript)}>Remove influxDBOut</Button>}
    />
  );
}
