import { placeholder } from '#core/phrase.ts'

/** `(VI_1) …`, `(VI_1): …`, before keepalived 2 `VRRP_Instance(VI_1) …`. */
export const instanceName = String.raw`(?:VRRP_Instance)?\(([^()\s]{1,200})\):?`

/** A line about an instance: its name, then `rest`. */
export function ofInstance(rest: string): RegExp {
  return new RegExp(`^${instanceName} ${rest}`)
}

/** In a sentence, `lvs-checks status` replaces it by the name of the host. */
export const thisDirector = placeholder('host', 'this director')

/** The address of another host. Nothing else may match: it comes from outside, and hints contain it in commands. */
export const sender = String.raw`(?<sender>[\da-fA-F.:]{1,44}[\da-fA-F])`
/** Since 2.3.3, keepalived names the sender of an advert that it rejects. */
export const from = `(?: from ${sender})?`
