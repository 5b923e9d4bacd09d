/** Parts of regular expressions for keepalived's log lines about a VRRP instance. */

import { placeholder } from '#findings/phrase.ts'

/** Matches the name of the instance: `(VI_1) …`, `(VI_1): …`, before keepalived 2 `VRRP_Instance(VI_1) …`. */
export const instanceName = String.raw`(?:VRRP_Instance)?\(([^()\s]{1,200})\):?`

/** Returns the pattern for a line about an instance: its name, then `rest`. */
export function instanceLinePattern(rest: string): RegExp {
  return new RegExp(`^${instanceName} ${rest}`)
}

/** The words `this director` in a message. `lvs-checks status` replaces them with the name of the host. */
export const thisDirector = placeholder('host', 'this director')

/**
 * Matches the IP address of another host.
 * Nothing else may match: the text comes from outside, and hints contain it in commands.
 */
export const sender = String.raw`(?<sender>[\da-fA-F.:]{1,44}[\da-fA-F])`
/** Matches the optional ` from ADDRESS`. Since 2.3.3, keepalived names the sender of an advert that it rejects. */
export const from = `(?: from ${sender})?`
