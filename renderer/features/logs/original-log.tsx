/** Lets the user read one original's log for a short time, after naming the risk. */
import { useEffect, useState, type ReactElement } from 'react';
import { logReadingLimits, type LogReading, type LogReadingEnd } from '../../../electron/contract/log-reading.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { session } from '../../shared/app/session.ts';
import { figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { SelectField } from '../../ui/fields.tsx';

const levels = [
  { value: 'error', name: 'Errors' },
  { value: 'info', name: 'Info and errors' },
  { value: 'debug', name: 'Everything' },
] as const;

const endings: Readonly<Record<LogReadingEnd, string>> = {
  'time-limit': 'The minute is over.',
  'line-limit': `Reading has stopped after ${figure(logReadingLimits.lines)} lines.`,
  cancelled: 'Reading has stopped.',
  disconnected: 'The connection to the server was lost.',
  refused: 'The server has refused to send its log. Your login may lack the permission.',
};

export function OriginalLog({ servers }: { readonly servers: readonly string[] }): ReactElement {
  const { bridge } = useLab();
  const [wanted, setWanted] = useState(session.getState().logMember);
  const [level, setLevel] = useState<LogReading['level']>('error');
  const [{ isReading, note }, setStatus] = useState({ isReading: false, note: '' });
  const member = servers.find((name) => name === wanted) ?? servers[0] ?? '';
  useEffect(() => {
    const stop = (): void => void bridge.request('connection.stopLog', null);
    document.addEventListener('visibilitychange', stop);
    return () => {
      document.removeEventListener('visibilitychange', stop);
      stop();
    };
  }, [bridge]);
  const read = async (): Promise<void> => {
    if (session.getState().logMember !== member) session.setState({ logMember: null });
    setStatus({ isReading: true, note: `Reading what ${member} logs from now on.` });
    const ended = await bridge.request('connection.readLog', { member, level });
    setStatus({ isReading: false, note: ended.ok ? endings[ended.value] : `${ended.error.message}.` });
  };
  return (
    <div className="flex flex-wrap items-end gap-x-3 gap-y-1.5 border-b border-line-1 px-5 py-2">
      <p className="min-w-64 flex-1 self-center text-xs text-ink-2">
        If your network drops while you read the log of InfluxData’s Kapacitor, that server can stop sending alerts.
        <span role="status" className="block min-h-lh text-ink-1">
          {note}
        </span>
      </p>
      <SelectField
        label="Server"
        value={member}
        options={servers.map((name) => ({ value: name, name }))}
        onChange={setWanted}
        isOff={isReading}
      />
      <SelectField label="Lines" value={level} options={levels} onChange={setLevel} isOff={isReading} />
      <Button onClick={() => void (isReading ? bridge.request('connection.stopLog', null) : read())}>
        {isReading ? 'Stop reading' : 'Read for a minute'}
      </Button>
    </div>
  );
}
