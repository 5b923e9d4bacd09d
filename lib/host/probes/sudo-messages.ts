/** Classifies the error messages of sudo and sudo-rs. */

/** True if a line comes from sudo or sudo-rs. Those of sudo-rs begin with `sudo-rs: ` up to 0.2.10, and with `sudo: ` since. */
export function isOfSudo(line: string): boolean {
  return /^sudo(?:-rs)?: /.test(line)
}

/** Matches the warnings after which sudo still runs the program. */
const warning = /unable to (?:resolve host|send|open log|stat)|setrlimit|RLIMIT/

/** True if sudo has not run the program. */
export function hasRefused(stderr: string): boolean {
  return stderr.split('\n').some(line => isOfSudo(line) && !warning.test(line)) || isForbidden(stderr)
}

export function asksForPassword(stderr: string): boolean {
  return /^sudo(?:-rs)?: (?:a password|interactive authentication) is required/m.test(stderr)
}

/** True if no rule allows this command without a password. */
export function isForbidden(stderr: string): boolean {
  return asksForPassword(stderr) || /^(?:sudo(?:-rs)?: )?(?:I'm sorry|Sorry, user) /m.test(stderr)
}

/** True for the response to `sudo -v` for a user without any rule. */
export function isUnlisted(stderr: string): boolean {
  return /may not run sudo|I'm afraid I can't do that/.test(stderr)
}

/** True if sudo cannot become root because of NoNewPrivileges. Older versions of sudo-rs blame their own file mode then. */
export function isConfined(stderr: string): boolean {
  return /"no new privileges"|^sudo-rs: sudo must be owned by uid 0/m.test(stderr)
}
