/** Patterns for the scenes. They accept any wording, because they were written before the sentences. */
import type { Director } from './configs.ts'

export const nothingListens =
  /(nothing|nobody|no (program|process|socket|service)) (is )?listen|not listen|no listener|(haproxy|nginx)\S* (on d\d )?(is not running|does not run|has (failed|stopped|ended)|failed|is (dead|stopped|down))/i
export const packetFilter = /firewall|firewall|nftables|iptables/i
export const adverts = /advert|vrrp|protocol 112/i

/** The statement that the proxy of this director has no socket. */
export function saysNotListening(director: Director): RegExp {
  return new RegExp(
    `nothing listens (on|at) [^,:;]*?\\b(of|on) ${director}\\b|on ${director},? nothing listens`,
    'i',
  )
}

/** The statement that the packet filter of this director stops something. */
export function saysFiltered(director: Director | 'd[12]' = 'd[12]'): RegExp {
  return new RegExp(`(firewall|firewall) (of|on) ${director} (drops|blocks|rejects|refuses|stops)`, 'i')
}

export const saysSplitBrain = /both (answer for|are MASTER|have|hold)|split.brain/i
export const saysUntracked = /nothing tracks|does not track|no script tracks/i
export const saysNoKeepalived = /keepalived (on d\d )?(is not running|has ended)/i

export function anyName(...names: readonly string[]): RegExp {
  return new RegExp(`\\b(${names.join('|').replaceAll('.', '\\.')})\\b`)
}

export const refuses = /refus|nothing listens|not listen/i
export const isUnreachable =
  /time[ds]?[ -]?out|no route|unreachable|not (be )?reach|no answer|not (answer|respond|connect)/i
export const isNotEnabled =
  /not enabled|disabled|not (be )?start(ed)? (again )?(at|after|on|with) (a |the )?(next )?(re)?boot/i
export const wouldNotStart =
  /not (re)?start|(restart|start|reload)\b.*\b(fail|outage)|invalid|rejects|(?<!nothing is )broken|(fails|failed|not pass) (the |its )?(test|check|nginx -t|haproxy -c)/i

/** A name, perhaps with its port or its address, and perhaps with a second one. A condition is not a statement. */
function asSubject(name: string): string {
  const details = String.raw`(:\d+)?( \([^)]*\))?`
  return String.raw`(?<!\b(if|when|once|unless) (back.?end )?)${anyName(name).source}${details}( and [\w.]+${details})?`
}

/** The statement that this back end does not work. */
export function saysDown(name: string): RegExp {
  const verbs = '(is|are|has been|have been) (down|dead|unreachable)|refuses?|fails?|(does|do) not answer'
  return new RegExp(`${asSubject(name)} (${verbs})\\b`, 'i')
}

/** The statement that this back end works. */
export function saysUp(name: string): RegExp {
  return new RegExp(
    `${asSubject(name)} (still )?(serves? (all|the|clients)|answers? well|(is|are) up)\\b`,
    'i',
  )
}

export const saysNoBackEnd = /has no (working )?back.?end|all back.?ends (are down|fail|refuse)/i
export const saysAllIsWell = /Clients are served|Test requests succeed|Nothing is broken/
export const saysCritical = /^shop is CRITICAL/
export const saysProxyStopped =
  /(haproxy|nginx)\S* (on d\d )?(is not running|does not run|is (dead|stopped))/i

/** False statements wherever keepalived and the proxy run on both directors, without a packet filter. */
export const blamesDirectors: readonly RegExp[] = [
  /both (answer for|are MASTER|hold)|split.brain/i,
  saysFiltered(),
  saysNoKeepalived,
  saysProxyStopped,
]
