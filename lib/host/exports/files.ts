/** `@lvs/host/files` reads files and directories, and tests who may change them. */

export { listParents } from '../files/directory.ts'
export type { DiskSpace } from '../files/disk-space.ts'
export { readFile, readOpenFile, withFile } from '../files/file.ts'
export { FileChangeTracker, statOf } from '../files/file-changes.ts'
export type { FileEnd } from '../files/file-end.ts'
export { describeFile, type FileFacts, type NonRootWritablePath } from '../files/file-facts.ts'
export { matches } from '../files/glob.ts'
export { advisePermissions, formatAcl } from '../files/grant-access.ts'
export { enableLinkGuard, explainForeignLink, followLinksOfRoot } from '../files/link-guard.ts'
export { nameOnHost } from '../files/process-root.ts'
export { listNames, parseTextFile, readHostName, readTextFile, readTextOrEmpty } from '../files/text-file.ts'
