/** Explains the option at the cursor: its purpose, its values and their sources, and the trade-offs of changing it. */
import { Eye, SlidersHorizontal, Undo2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { configCommand } from '../../../electron/contract/config-command.ts';
import type { MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { valueText, type TomlEntry } from '../../../member/base/config/toml-text.ts';
import { variableOf } from '../../../member/config/environment.ts';
import { isSectionName, optionAt, sections } from '../../../member/config/schema.ts';
import { factList, InspectorPane, OptionHead, Part, TradeOff } from './inspector-parts.tsx';
import type { Configs } from './use-configs.ts';
import { optionSecrets } from '../../shared/text/secrets.ts';
import { goTo } from '../../shared/app/session.ts';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { allowedText, defaultText, shownValue } from './option-words.ts';
import { OwnerDown } from './owner-down.tsx';
import { settingPaths } from './what-if/predictions.ts';
import { overridesIn, useTakeBack, type ShownOverride } from './overrides.ts';

interface OptionInspectorProps {
  readonly name: string;
  readonly text: string;
  readonly entry: TomlEntry | null;
  /** True if the member would reject the option's current value. */
  readonly isWrong: boolean;
  readonly config: MemberConfigFile;
  readonly configs: Configs;
  /** Reveals or masks the secret value of the option at the editor's cursor. */
  readonly onToggleSecret: () => void;
}

export function OptionInspector(props: OptionInspectorProps): ReactElement {
  const { name, entry, config } = props;
  const overrides = overridesIn(config.values);
  return (
    <InspectorPane>
      {entry?.kind === 'key' && optionAt(entry.path) !== undefined ? (
        <Option {...props} entry={entry} />
      ) : (
        <SectionHelp entry={entry} />
      )}
      {overrides.length > 0 && <Overrides name={name} overrides={overrides} />}
    </InspectorPane>
  );
}

function SectionHelp({ entry }: Pick<OptionInspectorProps, 'entry'>): ReactElement {
  const section = entry?.path.split('.')[0] ?? '';
  const isIdle = isSectionName(section) && !sections[section].hasEffect;
  return (
    <Part>
      <p className="pr-8 text-ink-2">
        {isIdle
          ? `[${section}] is read and checked, but has no effect here.`
          : 'Place the cursor on an option to see what it does, its current value and its trade-offs.'}
      </p>
    </Part>
  );
}

function Option({
  name,
  text,
  entry,
  config,
  configs,
  isWrong,
  onToggleSecret,
}: OptionInspectorProps & { readonly entry: TomlEntry }): ReactElement | null {
  const path = entry.path.toLowerCase();
  const option = optionAt(path);
  const value = config.values[path];
  if (option === undefined) return null;
  const { field } = option;
  const written = valueText(text, entry);
  const change = { path, value: written };
  const isLocked = config.locked.includes(path);
  const [standard, isDelay] = [defaultText(field), path === settingPaths.delayMs];
  const sources = {
    default: 'default',
    file: 'from the file',
    environment: variableOf(path),
    override: 'through the API',
  };
  return (
    <>
      <OptionHead place={option} />
      <Part>
        <dl className={factList}>
          <dt>Running</dt>
          <dd>
            {value === undefined ? 'unknown' : <span className="mono">{shownValue(path, value)}</span>}{' '}
            {value !== undefined && <span className="text-ink-3">{sources[value.source]}</span>}
          </dd>
          {value?.text !== written && (
            <>
              <dt>In the editor</dt>
              <dd className={classes('mono', isWrong ? 'text-dead' : 'text-alive')}>
                {shownValue(path, { text: written })}
              </dd>
            </>
          )}
          <dt>Default</dt>
          <dd className="mono">{standard}</dd>
          <dt>Allowed</dt>
          <dd>{isLocked ? 'Managed by the lab.' : allowedText(field)}</dd>
          <Others name={name} path={path} configs={configs} />
          <dt>Takes effect</dt>
          <dd>after a restart, which takes about 1 s</dd>
        </dl>
      </Part>
      {optionSecrets(path, written).length > 0 && (
        <Part title="Secret">
          <Button icon={Eye} onClick={onToggleSecret}>
            Show or hide in editor
          </Button>
        </Part>
      )}
      <TradeOff field={field} />
      {Object.values(settingPaths).includes(path) && (
        <Part title={isDelay ? 'If the first owner is down' : 'Not sure?'}>
          {isDelay && (
            <OwnerDown
              values={config.values}
              delays={[value?.text ?? standard, isWrong ? standard : written, standard]}
              members={configs.size}
            />
          )}
          <Button icon={SlidersHorizontal} onClick={() => goTo('configuration', 'what-if')}>
            Try other values
          </Button>
        </Part>
      )}
      {!isWrong && !isLocked && <OfferCommand line={configCommand(name, [change], () => field.secret)} />}
    </>
  );
}

/** Lists the other members that have a different value for this option. A difference is usually a mistake. */
function Others({
  name,
  path,
  configs,
}: { readonly path: string } & Pick<OptionInspectorProps, 'name' | 'configs'>): ReactElement | null {
  const own = configs.get(name)?.value?.values[path]?.text;
  const isOwn = configs.get(name)?.value?.locked.includes(path) === true;
  const byValue = new Map<string, string[]>();
  for (const [member, { value }] of configs) {
    const text = value?.values[path]?.text;
    if (member !== name && text !== undefined && text !== own)
      byValue.set(text, [...(byValue.get(text) ?? []), member]);
  }
  if (isOwn || byValue.size === 0) return null;
  return (
    <>
      <dt>Others</dt>
      <dd>
        {[...byValue].map(([text, members]) => (
          <span key={text} className="block text-suspect">
            {listed(members)} {members.length === 1 ? 'says' : 'say'}{' '}
            <span className="mono">{shownValue(path, { text })}</span>
          </span>
        ))}
      </dd>
    </>
  );
}

function Overrides({
  name,
  overrides,
}: {
  readonly name: string;
  readonly overrides: readonly ShownOverride[];
}): ReactElement {
  const takeBack = useTakeBack(name);
  return (
    <Part title="Changed through the API">
      <ul className="grid gap-1.5 text-xs leading-[18px]">
        {overrides.map((override) => (
          <li key={override.title} className="flex items-start gap-2">
            <span className="min-w-0 flex-1 break-words">
              <span className="mono">{override.title}</span>
              {override.value !== null && <span className="mono block text-ink-3">{override.value}</span>}
            </span>
            <Button
              look="ghost"
              icon={Undo2}
              spokenName={`Reset ${override.title}`}
              className="h-6 text-xs"
              onClick={() => takeBack(override)}
            >
              Reset
            </Button>
          </li>
        ))}
      </ul>
    </Part>
  );
}
