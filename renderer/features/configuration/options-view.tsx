/**
 * The options that can be changed while a cluster's members are running. Used for remote clusters, because their
 * kapacitor.conf can't be read from here.
 */
import { CircleX, SlidersHorizontal, Undo2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { ConfigValue } from '../../../electron/contract/configuration.ts';
import { optionAt, sections } from '../../../member/config/schema.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useConfigs } from './use-configs.ts';
import { useAddress, useCanChange, useMemberNames } from '../../shared/app/lab-context.tsx';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { postCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { TextField } from '../../ui/fields.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { MemberChoice } from './member-choice.tsx';

type Values = Readonly<Record<string, ConfigValue>>;

export default function OptionsView(): ReactElement {
  const members = useMemberNames();
  const [wanted, setWanted] = useState<string | null>(null);
  const [filter, setFilter] = useState('');
  const member = members.find((name) => name === wanted) ?? members[0] ?? '';
  const configs = useConfigs(members);
  const config = configs.get(member);
  return (
    <>
      <ScreenHeader
        title="Configuration"
        facts={<MemberChoice members={members} configs={configs} chosen={member} onChoose={setWanted} />}
        actions={<SearchField label="Filter options" value={filter} onChange={setFilter} className="w-44" />}
      />
      {config?.value !== null && config?.value !== undefined ? (
        <Options key={member} member={member} values={config.value.values} filter={filter.trim().toLowerCase()} />
      ) : config?.error === null || config?.error === undefined ? (
        <LoadingPanel what={`Reading options from ${member}`} />
      ) : (
        <ErrorPanel title="The options could not be read." original={config.error.message} onRetry={readAgain} />
      )}
    </>
  );
}

function Options({
  member,
  values,
  filter,
}: {
  readonly member: string;
  readonly values: Values;
  readonly filter: string;
}): ReactElement {
  const [edited, setEdited] = useState<string | null>(null);
  const canChange = useCanChange();
  const shown = Object.keys(values).filter((path) => path.includes(filter));
  if (shown.length === 0) return <EmptyPanel icon={SlidersHorizontal} title="No matching options" />;
  return (
    <div
      data-region="canvas"
      role="region"
      aria-label="Options"
      tabIndex={0}
      className="min-h-0 flex-1 overflow-y-auto"
    >
      <table aria-label={`Options of ${member}`} className="w-full text-xs">
        <tbody>
          {shown.map((path) => (
            <tr key={path} className="border-b border-line-1 align-top [&>*]:px-5 [&>*]:py-2">
              <th scope="row" className="mono w-80 break-all">
                {path}
              </th>
              <td className="mono break-all">
                {path === edited ? (
                  <Edit member={member} path={path} values={values} onClose={() => setEdited(null)} />
                ) : (
                  values[path]?.text
                )}
              </td>
              <td className="w-24 text-right">
                {canChange && path !== edited && (
                  <Button needs="configure" look="ghost" spokenName={`Change ${path}`} onClick={() => setEdited(path)}>
                    Change
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface EditProps {
  readonly member: string;
  readonly path: string;
  readonly values: Values;
  readonly onClose: () => void;
}

function Edit({ member, path, values, onClose }: EditProps): ReactElement {
  const api = useMemberApi();
  const address = useAddress(member);
  const [text, setText] = useState(values[path]?.text ?? '');
  const value = parsed(text);
  const send = async (json: object): Promise<void> => {
    const place = placeOf(path, values);
    const command = postCommand(address, place, json);
    const answer = await api.change(member, { method: 'POST', path: place, json, command });
    if (answer.ok) return onClose();
    showNote({ title: `Could not change ${path}.`, original: answer.error.message, icon: CircleX, tone: 'bad' });
  };
  const key = optionAt(path)?.key ?? '';
  return (
    <div className="flex items-start gap-2 font-sans">
      <TextField
        label={optionAt(path)?.field.help ?? path}
        isMono
        autoFocus
        className="flex-1"
        value={text}
        onChange={setText}
        error={value === undefined ? 'Enter a value such as "10s", 5, true or ["a", "b"].' : null}
      />
      <div className="mt-5 flex gap-2">
        <Button look="primary" isOff={value === undefined} onClick={() => send({ set: { [key]: value } })}>
          Set on {member}
        </Button>
        <Button icon={Undo2} onClick={() => send({ delete: [key] })}>
          Use value from file
        </Button>
        <Button look="ghost" onClick={onClose}>
          Cancel
        </Button>
      </div>
    </div>
  );
}

/**
 * Parses an option's value, or returns undefined if it is invalid. JSON parsing is enough, because the values of these
 * options look the same in TOML and JSON.
 */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

/** Returns an option's API path, such as `/config/smtp/`, or `/config/slack/ops` for one element of a list. */
function placeOf(path: string, values: Values): string {
  const { section = '' } = optionAt(path) ?? {};
  if (section === '') return '/config';
  const { elementKey } = sections[section];
  const named = elementKey === null ? undefined : values[`${path.split('.', 2).join('.')}.${elementKey}`];
  const element = named === undefined ? '' : String(parsed(named.text));
  return `/config/${section}/${encodeURIComponent(element)}`;
}
