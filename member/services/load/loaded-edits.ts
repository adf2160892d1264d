/** Finds out what the API has done to loaded tasks, templates and handlers. `tasks/load/edits.ts` has the rules. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { definitionDigest } from '../../cluster/replaced-definitions.ts';
import type { Catalog } from '../../tasks/catalog.ts';
import {
  findEdit,
  hasLastingEdit,
  isCatalogFileOutdated,
  isHandlerFileOutdated,
  statesTable,
  type CatalogFacts,
  type Edit,
} from '../../tasks/load/edits.ts';
import { isCatalogItem, type LoadedItem } from '../../tasks/load/loaded-items.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';

export interface EditSources {
  readonly tasks: { catalog(): Catalog };
  readonly isRunning: (task: string) => boolean;
  readonly topics: {
    readonly handlers: {
      get(topic: string, id: string): HandlerSpec | undefined;
      /** See `TableEntry.replaced`. */
      replacedByApi(topic: string, id: string): readonly string[];
    };
  };
  readonly store: Pick<DurableStore, 'row'>;
}

/** In each method, `item` is what the member has recorded at its last load. */
export class LoadedEdits {
  readonly #sources: EditSources;

  constructor(sources: EditSources) {
    this.#sources = sources;
  }

  /** For the files of a task or a template. */
  outdatesFiles(item: LoadedItem | undefined, fileDigest: string): boolean {
    return item !== undefined && isCatalogItem(item) && isCatalogFileOutdated(item, fileDigest, this.#facts());
  }

  outdatesHandlerFile(
    item: LoadedItem | undefined,
    {
      spec,
      fileDigest,
      isReload,
    }: { readonly spec: HandlerSpec; readonly fileDigest: string; readonly isReload: boolean },
  ): boolean {
    const { handlers } = this.#sources.topics;
    const held = handlers.get(spec.topic, spec.id);

    return isHandlerFileOutdated({
      fileDigest,
      appliedDigest: item?.file,
      definition: definitionDigest(spec),
      appliedDefinition: item?.made,
      replaced: handlers.replacedByApi(spec.topic, spec.id),
      present: held && definitionDigest(held),
      isReload,
    });
  }

  /** Whether somebody has defined this handler anew since the member has applied its file. */
  isOthersHandler({ folder, topic, id, made }: LoadedItem): boolean {
    const { handlers } = this.#sources.topics;
    const held = folder === 'handlers' ? handlers.get(topic, id) : undefined;
    if (held === undefined || made === undefined) return false;

    return definitionDigest(held) !== made && !handlers.replacedByApi(topic, id).includes(made);
  }

  /** Null if the item is as its file has defined it. */
  editOf(item: LoadedItem): Edit | null {
    if (isCatalogItem(item)) return findEdit(item, this.#sources.tasks.catalog());

    const { handlers } = this.#sources.topics;
    if (handlers.replacedByApi(item.topic, item.id).length === 0) return null;

    const held = handlers.get(item.topic, item.id);
    if (held === undefined) return 'deleted';
    return definitionDigest(held) === item.made ? null : 'changed';
  }

  /** Whether the API has switched the item off, so that it stays off until its file changes. Otherwise null. */
  lastingStop(item: LoadedItem): 'disabled' | 'deleted' | null {
    // This runs for every item whenever the warnings are read, so it spares the digests of running tasks.
    if (item.folder === 'templates' || (item.folder === 'tasks' && this.#sources.isRunning(item.id))) return null;

    const edit = this.editOf(item);
    if (edit === null || edit === 'changed') return null;
    return !isCatalogItem(item) || hasLastingEdit(item, this.#facts()) ? edit : null;
  }

  #facts(): CatalogFacts {
    const { tasks, store, isRunning } = this.#sources;
    return { catalog: tasks.catalog(), recordedState: (key) => store.row(statesTable, key), isRunning };
  }
}
