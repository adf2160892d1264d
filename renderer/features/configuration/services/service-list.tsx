/** The list beside a connection's configuration: its services, and the sections of its file. */
import { ChevronRight, Database, Plus, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import { differs, kindOfSection, type FileOption, type Service } from '../../../shared/services/member-values.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { SectionButton, sectionRow } from '../section-list.tsx';
import { useCanConfigure } from './service-page.tsx';

export type ServiceMark = 'edited' | 'failing' | 'differs' | null;

interface ServiceListProps {
  readonly shown: readonly Service[];
  /** The unused entries, and a new one for each kind that can have several. */
  readonly spare: readonly Service[];
  readonly markOf: (service: Service) => ServiceMark;
  readonly fileOptions: readonly FileOption[];
  /** Stands in for the file's sections if there are none. */
  readonly fileNote: string;
  readonly current: Service | FileOption | undefined;
  readonly onService: (service: Service) => void;
  readonly onSpare: (service: Service) => void;
  readonly onFileOption: (option: FileOption) => void;
}

const heading = 'px-3 pt-3.5 pb-1.5 text-xs font-medium text-ink-3';
const inks = { edited: 'text-ink-2', failing: 'text-dead', differs: 'text-suspect' };

const iconOf = ({ section }: Service): LucideIcon =>
  section === 'influxdb' ? Database : handlerIcon(kindOfSection(section));

export function ServiceList(props: ServiceListProps): ReactElement {
  const { shown, spare, markOf, fileOptions, fileNote, current, onService, onSpare, onFileOption } = props;
  const canEdit = useCanConfigure();
  const more = canEdit ? 'Add a service' : 'Not in use';
  const currentSection = current !== undefined && 'path' in current ? current.section : null;
  const items = spare.map((service) => ({
    id: service.id,
    name: service.title,
    icon: iconOf(service),
    run: () => onSpare(service),
  }));

  return (
    <nav
      aria-label="Sections"
      className="w-[188px] max-w-[28%] shrink-0 overflow-y-auto border-r border-line-1 px-2 pb-2.5"
    >
      <h2 className={heading}>Services</h2>
      {shown.map((service) => (
        <SectionButton
          key={service.id}
          title={service.title}
          icon={iconOf(service)}
          isCurrent={service === current}
          onClick={() => onService(service)}
        >
          <Mark of={markOf(service)} />
        </SectionButton>
      ))}
      {items.length > 0 && (
        <ButtonMenu
          label={more}
          isLong
          width={260}
          groups={[items.toSorted((a, b) => a.name.localeCompare(b.name))]}
          trigger={
            <button type="button" className={sectionRow}>
              <Icon of={canEdit ? Plus : ChevronRight} className="text-ink-3" />
              <span className="truncate">{more}</span>
            </button>
          }
        />
      )}
      <h2 className={`${heading} mt-1.5`}>kapacitor.conf</h2>
      {fileOptions.length === 0 && <p className="px-3 text-xs text-ink-3">{fileNote}</p>}
      {Array.from(
        grouped(fileOptions, ({ section }) => section),
        ([section, own]) => (
          <SectionButton
            key={section}
            title={section || 'General'}
            isMono={section !== ''}
            isCurrent={section === currentSection}
            onClick={() => onFileOption(own.find(differs) ?? own[0])}
          >
            <Mark of={own.some(differs) ? 'differs' : null} />
          </SectionButton>
        ),
      )}
    </nav>
  );
}

function Mark({ of: mark }: { readonly of: ServiceMark }): ReactElement | null {
  return mark === null ? null : <span className={`text-2xs font-normal ${inks[mark]}`}>{mark}</span>;
}
