import type { Hint } from '#findings/action.ts'
import type { Diagnostic } from './diagnostic.ts'
/** A path that an include or the command line names, and what the disk contains there. */
export interface SourceFile {
  /** The path for messages: the main file as it was given, an included file with its absolute path. */
  readonly path: string
  /** What is at the path. keepalived skips directories, files that are not regular, and executable files. */
  readonly status: 'read' | 'directory' | 'irregular' | 'executable' | 'unreadable'
  /** How to give the user of the check access, if it lacks the permission. */
  readonly grant?: Hint
  /** The same for the first line of the output. */
  readonly advice?: string | undefined
  /**
   * Each character is one byte (latin1), because keepalived does not know encodings. Empty unless the status is `read`.
   */
  readonly text: string
  /** The absolute directory for relative includes in this file, and the value of `${_PWD}`. */
  readonly folder: string
  /** The absolute path. It identifies the file, so that include cycles can be found. */
  readonly identity: string
}

/**
 * True for a link to /dev/null, which is an empty file on purpose.
 * Only the end of the path counts, because that of a file in a container begins with its root.
 */
export function isEmptied({ status, identity }: SourceFile): boolean {
  return status === 'irregular' && identity.endsWith('/dev/null')
}

/** All files of a configuration. The I/O code reads them; the parser itself reads no files. */
export interface Sources {
  /** The files that match the path on the command line, usually one. Empty if the file does not exist. */
  readonly main: readonly SourceFile[]
  /**
   * The files that match each include, sorted as glob(3) sorts them. The keys come from `includeKey`. An include
   * without an entry has not been searched yet.
   */
  readonly includes: ReadonlyMap<string, readonly SourceFile[]>
}

/** An include to search for: a glob pattern, relative to the directory unless it is absolute. */
export interface IncludeRequest {
  readonly folder: string
  readonly pattern: string
}

export function includeKey({ folder, pattern }: IncludeRequest): string {
  return `${folder}\0${pattern}`
}

/** keepalived.conf and its includes before they are parsed. They contain secrets. */
export interface ConfigFiles {
  readonly sources: Sources
  /** keepalived compares `@id` lines with this: the given value, or the name of this host up to its first dot. */
  readonly configId: string
  /** The version of keepalived that reads them: the given one, or that of this host, or `unknownVersion`. */
  readonly version: string
  /** keepalived runs or is installed, but its program does not show its version. */
  readonly isVersionUnreadable?: true
  /** The diagnostic `too-much`, if not everything was read. */
  readonly diagnostics: readonly Diagnostic[]
}

/** The main files and all included ones. A file that is included twice occurs twice. */
export function listFiles({ main, includes }: Sources): SourceFile[] {
  return [main, ...includes.values()].flat()
}

/** Returns the same sources with each file changed. */
export function mapFiles({ main, includes }: Sources, change: (file: SourceFile) => SourceFile): Sources {
  return {
    main: main.map(change),
    includes: new Map([...includes].map(([key, files]) => [key, files.map(change)])),
  }
}
