/** The three columns of a connection's configuration: the list, the chosen page, and the inspector. */
import { SlidersHorizontal } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { isSectionName, sections } from '../../../../member/config/schema.ts';
import { isFailingLine } from '../../../shared/alerts/delivery-summary.tsx';
import { useHasService } from '../../../shared/api/known-services.ts';
import { useAreOriginals, useHost } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { titleOf, type Entry } from '../../../shared/services/entries.ts';
import {
  compareFiles,
  compareServices,
  differs,
  newService,
  serviceDiffers,
  type ComparedOption,
  type ReadConfig,
  type Service,
} from '../../../shared/services/member-values.ts';
import type { ServiceChange } from '../../../shared/services/service-change.ts';
import { serviceDraftKey, useServiceDrafts, type ServiceDrafts } from '../../../shared/services/service-drafts.ts';
import { useReportedDifference } from '../../../shared/verdict/known-differences.ts';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { EmptyPanel } from '../../../ui/panels.tsx';
import { FilePage } from './file-page.tsx';
import { RunningInspector } from './running-inspector.tsx';
import { ServiceList, type ServiceMark } from './service-list.tsx';
import { ServicePage, useCanConfigure } from './service-page.tsx';
import type { TestResult } from './test-button.tsx';
import { influxOutage, useServiceUses, worstDelivery } from './use-service-uses.ts';

interface ConfigPagesProps {
  readonly configs: readonly ReadConfig[];
  /** Null for all members. */
  readonly member: string | null;
  /** In lower case. */
  readonly filter: string;
}

/** A service's ID and one of its options, or the path of an option in the file. */
interface Place {
  readonly service?: string;
  readonly option?: string;
}

export function ConfigPages({ configs, member, filter }: ConfigPagesProps): ReactElement {
  const members = useHost((host) => host.members).filter(({ name }) => member === null || name === member);
  const problems = useVerdict((verdict) => verdict.problems);
  const isInspectorOpen = useInspectorOpen();
  const canEdit = useCanConfigure();
  const areOriginals = useAreOriginals();
  const entries = configs.find((config) => config.entries !== null)?.entries ?? [];
  const services = useServices(configs, entries);
  const allInFile = useMemo(() => compareFiles(configs), [configs]);
  const uses = useServiceUses(entries, member);
  const drafts = useConfigDrafts(member);
  const [place, setPlace] = useState<Place>({});
  const [tests, setTests] = useState<Readonly<Record<string, TestResult | undefined>>>({});
  const [showsDefaults, setShowsDefaults] = useState(false);
  const [saveCount, setSaveCount] = useState(0);

  const isDifferent = services.some(serviceDiffers) || allInFile.some(differs);
  useReportedDifference('options', member === null ? isDifferent : null);

  const markOf = (service: Service): ServiceMark => {
    if (drafts.has(service)) return 'edited';

    const worst = worstDelivery(uses.of(service));
    if (influxOutage(service, problems) !== undefined || (worst !== undefined && isFailingLine(worst)))
      return 'failing';
    return serviceDiffers(service) ? 'differs' : null;
  };

  const isListed = (service: Service): boolean =>
    filter === ''
      ? service.state === 'in use' || service.id === place.service || markOf(service) !== null
      : hasText(service, filter);
  const shown = services.filter(isListed);
  const inFile = allInFile.filter(({ path, isDefault }) =>
    filter === '' ? showsDefaults || !isDefault : path.includes(filter),
  );

  const urgent = shown.find((one) => markOf(one) === 'failing') ?? shown.find((one) => markOf(one) !== null);
  const chosenService = shown.find(({ id }) => id === place.service);
  const wantsFile = place.service === undefined && place.option !== undefined && inFile.length > 0;
  const service = wantsFile ? undefined : (chosenService ?? urgent ?? shown[0]);
  const fileOption =
    service === undefined ? (inFile.find(({ path }) => path === place.option) ?? inFile[0]) : undefined;
  const option = service && chosenOption(service, service === chosenService ? place.option : undefined, filter);

  const add = (next: Service): void => {
    if (canEdit) drafts.start(next);
    setPlace({ service: next.id });
  };
  const onSaved = (saved: Service, change: ServiceChange): void => {
    drafts.set(saved, {});
    setTests({ ...tests, [saved.id]: undefined });
    setPlace({ ...place, service: titleOf(change) });
    setSaveCount(saveCount + 1);
  };
  const restore = service && option && (() => drafts.set(service, { ...drafts.of(service), [option.key]: null }));
  const unknownFile = areOriginals
    ? 'InfluxData’s Kapacitor doesn’t show the rest of its file.'
    : 'It has not been read.';

  return (
    <div data-region="canvas" className="relative flex min-h-0 flex-1">
      <ServiceList
        shown={shown}
        spare={services.filter((one) => filter === '' && !shown.includes(one))}
        markOf={markOf}
        fileOptions={inFile}
        fileNote={allInFile.length === 0 ? unknownFile : 'No matching options'}
        current={service ?? fileOption}
        onService={({ id }) => setPlace({ service: id })}
        onSpare={add}
        onFileOption={({ path }) => setPlace({ option: path })}
      />
      {service !== undefined && (
        // The page that is in use stays, even if another service begins to fail.
        <div
          className="flex min-w-0 flex-1"
          onFocus={() =>
            service !== chosenService && setPlace((now) => (now.service === service.id ? now : { service: service.id }))
          }
        >
          <ServicePage
            key={`${member} ${service.id} ${saveCount}`}
            service={service}
            services={services}
            members={members}
            isForOne={member !== null}
            uses={uses}
            filter={filter}
            drafts={drafts.of(service)}
            onDrafts={(next) => drafts.set(service, next)}
            chosen={option}
            onChoose={(key) => setPlace({ service: service.id, option: key })}
            test={tests[service.id]}
            onTest={(result) => setTests({ ...tests, [service.id]: result })}
            onSaved={(change) => onSaved(service, change)}
          />
        </div>
      )}
      {fileOption !== undefined && (
        <FilePage
          options={inFile}
          chosen={fileOption}
          onChoose={({ path }) => setPlace({ option: path })}
          showsDefaults={showsDefaults}
          onShowDefaults={setShowsDefaults}
        />
      )}
      {service === undefined && fileOption === undefined && (
        <div className="flex-1">
          <EmptyPanel icon={SlidersHorizontal} title={filter === '' ? 'No service is in use' : 'No matching options'} />
        </div>
      )}
      {isInspectorOpen && (
        <RunningInspector
          option={option ?? fileOption}
          isInFile={service === undefined}
          onRestore={canEdit ? (restore ?? null) : null}
        />
      )}
    </div>
  );
}

function hasText({ state, title, section, options }: Service, filter: string): boolean {
  const words = [title, ...options.map(({ key }) => `${section}.${key}`)];
  return state !== 'new' && words.some((word) => word.toLowerCase().includes(filter));
}

function chosenOption({ options }: Service, key: string | undefined, filter: string): ComparedOption | undefined {
  const found = filter === '' ? undefined : options.find((option) => option.key.includes(filter));
  return options.find((option) => option.key === key) ?? found ?? options.find(differs) ?? options[0];
}

/** The members' entries, and a new one for each kind that can have several. */
function useServices(configs: readonly ReadConfig[], entries: readonly Entry[]): readonly Service[] {
  const canEdit = useCanConfigure();
  const areOriginals = useAreOriginals();
  const hasService = useHasService(configs[0]?.name);
  const existing = useMemo(() => compareServices(configs), [configs]);

  const lists = Object.keys(sections)
    .filter(isSectionName)
    .filter(
      (name) =>
        canEdit && hasService(name) && sections[name].repeats && sections[name].overridable && sections[name].hasEffect,
    );
  const knownIn = (section: string) =>
    areOriginals ? entries.find((entry) => entry.section === section)?.options : undefined;
  return [...existing, ...lists.map((section) => newService(section, knownIn(section)))];
}

/** What the user has typed. One member's drafts are apart from those for all. */
function useConfigDrafts(member: string | null) {
  const cluster = useSession((state) => state.cluster);
  const all = useServiceDrafts();
  const keyOf = ({ id }: Service): string => serviceDraftKey(cluster, `configuration:${member ?? ''}`, id);

  const set = (service: Service, drafts: ServiceDrafts): void => {
    const touched = Object.entries(drafts).filter(([, draft]) => draft !== undefined);
    useServiceDrafts.setState({ [keyOf(service)]: touched.length === 0 ? undefined : Object.fromEntries(touched) });
  };

  return {
    of: (service: Service): ServiceDrafts => all[keyOf(service)] ?? {},
    has: (service: Service): boolean => all[keyOf(service)] !== undefined,
    set,
    /** A service that is added starts switched on. */
    start: (service: Service): void =>
      set(service, service.options.some(({ key }) => key === 'enabled') ? { enabled: 'true' } : {}),
  };
}
