/** The one form for an InfluxDB and its login. Backtests use it, and so do following, and an original's history. */
import { Database } from 'lucide-react';
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField, TextField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { useHasOriginalApi, useHost, useLab } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { changeBacktest, useBacktest, type InfluxChoice } from './backtest-run.ts';

type WindowLink = Pick<LabBridge, 'request'>;

/** This tab's choice. It begins as the one that the tab's connection keeps. A copy uses that of its original. */
export function useInfluxChoice(): InfluxChoice {
  const [{ bridge }, { window: link }, cluster] = [useLab(), useTabs(), useSession((state) => state.cluster)];
  const own = useHost((host) => host.connection?.settings.name);
  const { influx, user, password, skipVerify, isKept, keeper } = useBacktest();
  const isRead = keeper !== undefined;
  useEffect(() => {
    if (isRead) return undefined;
    let isOver = false;
    void keptChoice(bridge, link, own).then((kept) => isOver || changeBacktest(kept, cluster));
    return () => void (isOver = true);
  }, [bridge, link, own, cluster, isRead]);
  return useMemo(
    () => ({ influx, user, password, skipVerify, isKept, keeper }),
    [influx, user, password, skipVerify, isKept, keeper],
  );
}

async function keptChoice(
  bridge: LabBridge,
  link: WindowLink,
  own: string | undefined,
): Promise<Partial<InfluxChoice>> {
  const from = own === undefined ? await bridge.request('data.copiedFrom', null) : null;
  const name = own ?? (from?.ok === true ? from.value : null);
  if (name === null) return { keeper: null };
  const kept = await link.request('connections.influxLogin', { name });
  if (!kept.ok) {
    // A copy may outlive its connection.
    if (kept.error.code !== 'not-found')
      showNote({ title: 'Could not read InfluxDB’s login.', original: kept.error.message, tone: 'bad' });
    return { keeper: null };
  }
  if (kept.value === null) return { keeper: name };
  const { address, ...login } = kept.value;
  return { ...login, influx: address, isKept: true, keeper: name };
}

/** Makes `next` this tab's choice, and puts it into the key store or takes it out. */
export async function chooseInflux(link: WindowLink, before: InfluxChoice, next: InfluxChoice): Promise<void> {
  changeBacktest(next);
  const { keeper: name, user, password, skipVerify, isKept } = next;
  const isSame = (['influx', 'user', 'password', 'skipVerify', 'isKept'] as const).every(
    (key) => next[key] === before[key],
  );
  if (typeof name !== 'string' || isSame || !(isKept || before.isKept)) return;
  const fail = ({ message }: { readonly message: string }): void => {
    changeBacktest({ isKept: before.isKept });
    showNote({ title: `Could not ${isKept ? 'keep' : 'forget'} the login.`, original: message, tone: 'bad' });
  };
  // A login is kept with its address, so that it never follows the servers to another InfluxDB.
  const used = isKept && !next.influx ? await link.request('connections.influx', { name }) : null;
  if (used?.ok === false) return fail(used.error);
  const login = isKept ? { address: used?.value ?? next.influx ?? '', user, password, skipVerify } : null;
  const kept = await link.request('connections.keepInfluxLogin', { name, login });
  if (!kept.ok) return fail(kept.error);
  if (isKept && kept.value.secretsIn === 'memory')
    showNote({ title: 'This computer has no key store.', text: 'The login is kept only until you quit the app.' });
}

/** Passes the choice on to the host of a connection to originals. Returns an object that changes with it. */
export function useSharedInflux(): object {
  const { bridge } = useLab();
  const areOriginals = useHasOriginalApi();
  const { influx: address, user, password, skipVerify } = useInfluxChoice();
  const access = useMemo(() => ({ address, user, password, skipVerify }), [address, user, password, skipVerify]);
  useEffect(() => {
    if (!areOriginals) return;
    void bridge
      .request('connection.useInflux', access)
      .then(
        (told) =>
          told.ok || showNote({ title: 'Could not use this InfluxDB.', original: told.error.message, tone: 'bad' }),
      );
  }, [access, areOriginals, bridge]);
  return access;
}

export function ChooseInflux(): ReactElement {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button icon={Database} onClick={() => setAsking(true)}>
        Choose InfluxDB
      </Button>
      {isAsking && (
        <InfluxDialog
          usual=""
          hint="Leave it empty for the InfluxDB that the servers use."
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

interface InfluxFieldsProps {
  /** The address while the user has chosen none. */
  readonly usual: string;
  readonly hint?: string | undefined;
}

/** The choice applies when it is saved. Otherwise the estimate would send the login to a half-typed address. */
export function InfluxDialog({
  onClose,
  ...props
}: InfluxFieldsProps & { readonly onClose: () => void }): ReactElement {
  const [saved, { window: link }] = [useInfluxChoice(), useTabs()];
  const [typed, setTyped] = useState<Partial<InfluxChoice>>({});
  const choice = { ...saved, ...typed };
  const save = async (): Promise<void> => {
    await chooseInflux(link, saved, choice.isKept ? { ...choice, influx: choice.influx ?? props.usual } : choice);
    onClose();
  };
  return (
    <Dialog
      label="InfluxDB with the history"
      isOpen
      onClose={onClose}
      width={460}
      confirm={{ children: 'Save', isOff: addressProblem(choice.influx ?? '') !== null, onClick: save }}
    >
      <div className="grid min-h-0 gap-3 overflow-y-auto px-[22px] pb-4">
        <InfluxFields {...props} choice={choice} onChange={(part) => setTyped({ ...typed, ...part })} />
      </div>
    </Dialog>
  );
}

export const addressProblem = (address: string): string | null =>
  address === '' || (URL.canParse(address) && /^https?:/.test(address))
    ? null
    : 'Enter a URL such as http://localhost:8086.';

export function InfluxFields({
  choice,
  onChange,
  usual,
  hint,
}: InfluxFieldsProps & {
  readonly choice: InfluxChoice;
  readonly onChange: (part: Partial<InfluxChoice>) => void;
}): ReactElement {
  const { user, password, skipVerify, isKept, keeper } = choice;
  const address = choice.influx ?? usual;
  const saved = useBacktest();
  // A kept password belongs to its address.
  const isKeptPassword = saved.isKept && password === saved.password;
  return (
    <>
      <TextField
        label="Address"
        isMono
        value={address}
        error={addressProblem(address)}
        hint={hint}
        placeholder="http://localhost:8086"
        onChange={(influx) => onChange({ influx, ...(isKeptPassword && { password: '' }) })}
      />
      <div className="grid grid-cols-2 gap-3">
        <TextField label="User" value={user} onChange={(next) => onChange({ user: next })} />
        <TextField
          label="Password or token"
          type="password"
          value={password}
          onChange={(next) => onChange({ password: next })}
        />
      </div>
      {address.startsWith('https:') && (
        <CheckField
          label="Do not verify its certificate"
          isOn={skipVerify}
          onChange={(isOn) => onChange({ skipVerify: isOn })}
        />
      )}
      {typeof keeper === 'string' && (
        <CheckField
          label={`Keep it in the key store, for ${keeper}`}
          isOn={isKept}
          onChange={(isOn) => onChange({ isKept: isOn })}
        />
      )}
      {!isKept && <p className="text-xs text-ink-3">A login is forgotten when you close the window.</p>}
    </>
  );
}
