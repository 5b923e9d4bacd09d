/** Converts the subject of a log error to the instance, interface, tracker, VIP or service that it names. */

import { parseAddress } from '#addresses/address.ts'
import { formatService, type Protocol } from '#addresses/service.ts'
import type { ProblemSubjects } from '#findings/subjects.ts'

/** Returns the instance that a subject names. The sender may follow it in the subject. */
export function aboutInstance(subject: string): ProblemSubjects {
  return { instances: subject.split(' ').slice(0, 1) }
}

export function aboutInterface(subject: string): ProblemSubjects {
  return { interfaces: [subject] }
}

export function aboutTracker(subject: string): ProblemSubjects {
  return { trackers: [subject] }
}

export function aboutVip(subject: string): ProblemSubjects {
  const address = parseAddress(subject)
  return address === undefined ? {} : { vips: [address.text] }
}

/**
 * Patterns for a virtual server in the log.
 * `192.0.2.10:tcp:80` and `[192.0.2.10]:tcp:80` come from keepalived, `TCP 192.0.2.10:80` from the kernel.
 */
const spellings = [
  /^\[?(?<address>[\da-f.:]+)\]?:(?<protocol>tcp|udp|sctp):(?<port>\d+)$/i,
  /^(?<protocol>TCP|UDP|SCTP) \[?(?<address>[\da-f.:]+)\]?:(?<port>\d+)$/,
]

/** Converts the name of a virtual server in keepalived's log into the subjects of a problem. */
export function aboutService(subject: string): ProblemSubjects {
  const [, word, mark, inet6] = /^(Fwm|FWM) (\d+)( inet6)?$/.exec(subject) ?? []
  if (mark !== undefined) {
    // Only `Fwm` shows the family.
    const families =
      inet6 !== undefined ? ([6] as const) : word === 'Fwm' ? ([4] as const) : ([4, 6] as const)
    return { services: families.map(family => formatService({ kind: 'fwmark', family, mark: Number(mark) })) }
  }
  const found = spellings.map(spelling => spelling.exec(subject)?.groups).find(each => each !== undefined)
  const address = parseAddress(found?.address ?? '')
  if (found === undefined || address === undefined) return {}
  const protocol = found.protocol?.toUpperCase() as Protocol
  const { family, text } = address
  return {
    services: [formatService({ kind: 'address', protocol, family, address: text, port: Number(found.port) })],
  }
}
