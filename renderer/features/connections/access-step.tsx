/**
 * A connection's certificates, login and tunnel. Stored secrets are never shown. Leaving a field empty keeps the stored
 * secret.
 */
import { useState, type ReactElement } from 'react';
import { loginUrlsOf, type ConnectionSettings, type TunnelSettings } from '../../../electron/contract/connections.ts';
import type { ConnectionState } from '../../../electron/contract/state.ts';
import { readChosenFile } from '../../shared/files/chosen-file.ts';
import { Button } from '../../ui/button.tsx';
import { CheckField, SelectField, TextField } from '../../ui/fields.tsx';
import { freshTunnel, withLoginUrls, type Draft } from './draft.ts';

interface AccessProps {
  readonly draft: Draft;
  readonly onDraft: (draft: Draft) => void;
  /** Why the tunnel could not be opened. */
  readonly failure: ConnectionState['tunnel'];
}

const logins: readonly { readonly value: ConnectionSettings['login']; readonly name: string }[] = [
  { value: 'none', name: 'No login' },
  { value: 'password', name: 'Username and password' },
  { value: 'token', name: 'Token' },
];

export function AccessStep({ draft, onDraft, failure }: AccessProps): ReactElement {
  const { settings, secrets } = draft;
  const set = (part: Partial<ConnectionSettings>): void => onDraft({ ...draft, settings: { ...settings, ...part } });
  const setSecret = (part: Draft['secrets']): void => onDraft({ ...draft, secrets: { ...secrets, ...part } });
  const isSecure = settings.urls.some((url) => url.startsWith('https:'));
  return (
    <div className="grid gap-4">
      <div className="grid grid-cols-3 gap-3">
        <SelectField label="Login" value={settings.login} options={logins} onChange={(login) => set({ login })} />
        {settings.login === 'password' && (
          <TextField label="User" value={settings.user ?? ''} onChange={(user) => set({ user })} />
        )}
        {settings.login !== 'none' && (
          <TextField
            label={settings.login === 'token' ? 'Token' : 'Password'}
            type="password"
            autoFocus={settings.login === 'token' || Boolean(settings.user)}
            value={(settings.login === 'token' ? secrets.token : secrets.password) ?? ''}
            onChange={(text) => setSecret(settings.login === 'token' ? { token: text } : { password: text })}
          />
        )}
      </div>
      {settings.login !== 'none' && (settings.urls.length > 1 || settings.loginUrls !== undefined) && (
        <LoginAddresses settings={settings} onChange={(changed) => onDraft({ ...draft, settings: changed })} />
      )}
      {isSecure && (
        <div className="grid gap-2">
          <PemField label="CA file" value={settings.ca} onChange={(ca) => set({ ca })} />
          <PemField
            label="Client certificate"
            value={settings.certificate}
            onChange={(certificate) => set({ certificate })}
          />
          {settings.certificate !== null && (
            <PemField
              label="Client key"
              value={secrets.clientKey ?? null}
              onChange={(clientKey) => setSecret({ clientKey })}
            />
          )}
          <CheckField
            label="Accept any certificate"
            isOn={settings.skipVerify}
            onChange={(skipVerify) => set({ skipVerify })}
          >
            <span>
              Accept any certificate{' '}
              <span className="text-xs text-ink-3">
                Anyone who intercepts the connection can then read and change the traffic.
              </span>
            </span>
          </CheckField>
        </div>
      )}
      <TunnelChoice draft={draft} onDraft={onDraft} failure={failure} />
    </div>
  );
}

export function TunnelChoice({ draft, onDraft, failure }: AccessProps): ReactElement {
  const { settings, secrets } = draft;
  const setTunnel = (tunnel: TunnelSettings | null): void => onDraft({ ...draft, settings: { ...settings, tunnel } });
  return (
    <div className="grid gap-4">
      <CheckField
        label="Connect through an SSH host"
        isOn={settings.tunnel !== null}
        onChange={(isOn) => setTunnel(isOn ? freshTunnel : null)}
      />
      {settings.tunnel !== null && (
        <TunnelFields
          tunnel={settings.tunnel}
          password={secrets.tunnelPassword ?? ''}
          onTunnel={setTunnel}
          onPassword={(tunnelPassword) => onDraft({ ...draft, secrets: { ...secrets, tunnelPassword } })}
          hostKey={failure?.hostKey ?? null}
        />
      )}
    </div>
  );
}

interface LoginAddressesProps {
  readonly settings: ConnectionSettings;
  readonly onChange: (settings: ConnectionSettings) => void;
}

function LoginAddresses({ settings, onChange }: LoginAddressesProps): ReactElement {
  const chosen = loginUrlsOf(settings);
  return (
    <fieldset className="grid">
      <legend className="text-xs text-ink-2">Send the login to</legend>
      {settings.urls.map((url) => (
        <CheckField
          key={url}
          label={url}
          isOn={chosen.includes(url)}
          onChange={(isOn) =>
            onChange(withLoginUrls(settings, isOn ? [...chosen, url] : chosen.filter((other) => other !== url)))
          }
        />
      ))}
    </fieldset>
  );
}

interface TunnelProps {
  readonly tunnel: TunnelSettings;
  readonly password: string;
  readonly onTunnel: (tunnel: TunnelSettings) => void;
  readonly onPassword: (password: string) => void;
  /** The key fingerprint of the SSH host, if that host is not yet known. */
  readonly hostKey: string | null;
}

function TunnelFields({ tunnel, password, onTunnel, onPassword, hostKey }: TunnelProps): ReactElement {
  const orNull = (text: string): string | null => (text === '' ? null : text);
  return (
    <div className="grid gap-3 border-l border-line-2 pl-4">
      <div className="grid grid-cols-[1fr_90px_1fr] gap-3">
        <TextField
          label="SSH host"
          hint="Empty fields follow your SSH configuration."
          value={tunnel.host}
          onChange={(host) => onTunnel({ ...tunnel, host })}
        />
        <TextField
          label="SSH port"
          inputMode="numeric"
          value={String(tunnel.port ?? '')}
          onChange={(port) => onTunnel({ ...tunnel, port: Number(port.replace(/\D/g, '')) || null })}
        />
        <TextField
          label="SSH user"
          value={tunnel.user ?? ''}
          onChange={(user) => onTunnel({ ...tunnel, user: orNull(user) })}
        />
      </div>
      <div className="grid grid-cols-2 gap-3">
        <TextField
          label="Key file"
          isMono
          value={tunnel.keyFile ?? ''}
          placeholder="~/.ssh/id_ed25519"
          hint="Leave this empty to use your SSH agent and default keys."
          onChange={(keyFile) => onTunnel({ ...tunnel, keyFile: orNull(keyFile) })}
        />
        <TextField label="Password or passphrase" type="password" value={password} onChange={onPassword} />
      </div>
      {hostKey !== null && tunnel.hostKey !== hostKey && (
        <p className="text-xs">
          The host’s fingerprint is <span className="mono break-all">{hostKey}</span>.{' '}
          <Button className="ml-1 h-6 text-xs" onClick={() => onTunnel({ ...tunnel, hostKey })}>
            Trust this host
          </Button>
        </p>
      )}
    </div>
  );
}

function PemField({
  label,
  value,
  onChange,
}: {
  readonly label: string;
  readonly value: string | null;
  readonly onChange: (value: string | null) => void;
}): ReactElement {
  const [error, setError] = useState<string | null>(null);
  const read = async (file: File | undefined): Promise<void> => {
    const text = file === undefined ? null : await readChosenFile(file);
    if (text === null) return;
    const isPem = text.includes('-----BEGIN ') && text.length < 256 << 10;
    setError(isPem ? null : 'This file is not in PEM format.');
    if (isPem) onChange(text);
  };
  return (
    <div className="flex min-h-7 items-center gap-2.5 text-xs">
      <span className="w-44 text-ink-2">{label}</span>
      {value === null ? (
        <input
          type="file"
          aria-label={label}
          accept=".pem,.crt,.cer,.key"
          onChange={(event) => void read(event.target.files?.[0])}
        />
      ) : (
        <>
          <span>added</span>
          <Button look="ghost" spokenName={`Remove ${label}`} className="h-6 text-xs" onClick={() => onChange(null)}>
            Remove
          </Button>
        </>
      )}
      {error !== null && <span className="text-dead">{error}</span>}
    </div>
  );
}
