/** True if the real user of this process is root. */
export function runsAsRoot(): boolean {
  return process.getuid?.() === 0
}
