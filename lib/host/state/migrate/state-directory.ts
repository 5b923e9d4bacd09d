/** What earlier releases have left in the state directory, beside the content of its files. */

/** Returns the key under which releases up to 0.14.0 saved the log lines: without its second word, the network namespace. */
export function findFormerLogKey(key: string, namespace: number | string | undefined): string {
  return key.replace(`%20${namespace}`, '')
}

/**
 * True for the name of a file that versions before 0.12.0 have made readable for all users.
 * LVS_CHECKS_CACHE may name a directory that also has the files of other programs.
 */
export function wasPublic(name: string): boolean {
  return /-[\da-f]{6,8}(?:-calls)?$|^(?:counters|keepalived-of|states-of-keepalived)-/.test(name)
}
