/**
 * External services that certain nodes need: writing points back to the member, loading values from files, and scaling.
 */
import type { Result } from '../../base/errors/result.ts';
import type { WriteBody } from '../../influx/block.ts';

export interface LoopbackPort {
  /**
   * Queues points to be written back to the member, behind any that are already waiting. They are never written
   * synchronously. Rejected points are lost, and the returned error gives the reason.
   */
  write(body: WriteBody): Result<void, string>;
}

/** A value from a file that a `sideload` node reads. Lists and maps are not supported, so only their type is stored. */
export type SideloadValue = string | number | boolean | null | { readonly kind: 'list' | 'map' };

/**
 * The files that a `sideload` node reads. Maps each file's path, relative to the `.source()` folder, to the file's keys
 * and values.
 */
export type SideloadFiles = ReadonlyMap<string, ReadonlyMap<string, SideloadValue>>;

export interface SideloadSource {
  /** The contents of the files when they were last read. Each reload creates a new map. Undefined until `loaded`. */
  files(): SideloadFiles | undefined;
  close(): void;
}

export interface SideloadPort {
  /**
   * Opens a folder, a web address or an `[[httppost]]` endpoint. If that source is already open, it is reused. An error
   * prevents the task from starting. If the values have yet to be fetched, `loaded` is called with the outcome, unless
   * the source is closed first.
   */
  open(source: string, loaded: (outcome: Result<void, string>) => void): Result<SideloadSource, string>;
}

export type ScalingSystem = 'kubernetes' | 'swarm' | 'ec2';

/** The resource to scale. The namespace and kind apply only to Kubernetes and are empty for other systems. */
export interface ScaledResource {
  readonly namespace: string;
  readonly kind: string;
  readonly name: string;
}

/** A cluster in which resources can be scaled. Each method calls `done` exactly once, always asynchronously. */
export interface ScalingCluster {
  replicas(resource: ScaledResource, done: (outcome: Result<number, string>) => void): void;
  setReplicas(resource: ScaledResource, replicas: number, done: (outcome: Result<void, string>) => void): void;
}

export interface AutoscalePort {
  /** Finds a configured cluster by its `id`. An error prevents the task from starting. */
  cluster(system: ScalingSystem, id: string): Result<ScalingCluster, string>;
}
