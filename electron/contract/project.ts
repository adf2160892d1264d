/** A folder of scripts that a lab follows (projects.md). */
import { z } from 'zod';
import { ignoredFile, projectFile } from '../../member/api/project.ts';
import { sizeLimits } from '../../member/base/files/size-limits.ts';

const followedFile = projectFile.extend({
  /** The members that have what this file says now. */
  definedOn: z.array(z.string()),
  /** Why a member does not have it, in the member's words. */
  refusal: z.string().nullable(),
  /** True if the members keep an earlier version, because this one has an error. */
  keepsEarlier: z.boolean(),
});

export const projectState = z.object({
  dir: z.string(),
  name: z.string(),
  /** Until the user trusts the folder, every alert goes to the inbox and no program runs. */
  isTrusted: z.boolean(),
  /** The file in `environments/` whose values the lab uses, without its ending. */
  environment: z.string().optional(),
  /** If false, changes to the files are shown, but not sent to the members. */
  isFollowed: z.boolean(),
  /** True while files are being sent to the members. */
  isBusy: z.boolean(),
  /** Why the folder can't be read. The files are then those that were read last. */
  problem: z.string().nullable(),
  /** True if the problem is that the folder no longer exists. */
  isGone: z.literal(true).exactOptional(),
  /** Their texts have `\n` line endings, whatever is on disk. */
  files: z.array(followedFile),
  ignored: z.array(ignoredFile).readonly().optional(),
});

export const folderPath = z.string().min(1).max(4_096);
export const fileText = z.string().max(sizeLimits.documentBytes);

export const folderListing = z.object({
  dir: z.string(),
  parent: z.string().nullable(),
  folders: z.array(z.object({ name: z.string(), dir: z.string() })),
  /** How many of a project's files the folder has. */
  files: z.number(),
});

export const exportResult = z.object({
  dir: z.string(),
  files: z.array(z.string()),
  /** Where a secret was replaced by a placeholder. */
  secrets: z.array(z.string()),
  notes: z.array(z.string()),
});

/** What tests run instead of the saved files. */
export const currentScripts = z
  .object({
    /** Unsaved texts, by their path in the project. */
    drafts: z.record(z.string(), z.string()),
    /** For a lab without a project: its tasks by ID, with their drafts. */
    tasks: z.record(z.string(), z.object({ script: z.string(), vars: z.record(z.string(), z.unknown()) })),
    /** The paths of the tests to run, if not all. */
    only: z.array(z.string()),
  })
  .partial();

export type ProjectState = z.infer<typeof projectState>;
export type FollowedFile = z.infer<typeof followedFile>;
export type FolderListing = z.infer<typeof folderListing>;
export type ExportResult = z.infer<typeof exportResult>;
export type CurrentScripts = z.infer<typeof currentScripts>;
