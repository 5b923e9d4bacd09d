const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  ENOTDIR: 'no such file',
  // A process has ended while its file in /proc was open.
  ESRCH: 'no such process',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the file system is full',
  EDQUOT: 'the disk quota is used up',
  EFBIG: 'the file is larger than this process may write',
  EIO: 'input/output error',
}

/** The code of an error of a system call, '' for any other error. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

/** The error of a system call in a few words, such as `permission denied`. */
export function describeSystemError(error: unknown): string {
  const code = codeOf(error)
  return reasons[code] ?? (code || String(error))
}
