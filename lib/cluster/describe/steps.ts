import { pingFails, serviceFails } from '../../checks/symptoms.ts'
import { hostRules } from '../../checks/vip-ping/rules.ts'
import { actionsOf } from '../../core/action.ts'
import { joinWords } from '../../core/text.ts'
import type { Incident } from '../diagnose/incidents.ts'
import type { Scene } from '../diagnose/link-causes.ts'
import type { Statement } from '../diagnose/statements.ts'
import { hostsOf } from './sentence.ts'

/** One thing to do. */
export interface Step {
  /** `fix it on lvs1`, `look next` */
  readonly label: string
  /** A command, or a sentence that may end with one. */
  readonly text: string
}

/** True if the checks only know what clients get, but not why. */
export function isUnexplained({ place, check, rule, variant, state }: Statement): boolean {
  if (state === 'UNKNOWN') return false
  if (place === 'service') return serviceFails.includes(rule) && variant === undefined
  return check === 'check_vip_ping' && pingFails.includes(rule)
}

/** These problems are seen from outside their host. */
const fromOutside = [
  ...['host-down', 'host-silent', 'no-ping-reply', 'port-closed'],
  ...['agent-silent', 'not-checked', 'own-network'],
  ...Object.keys(hostRules),
]

/** The hint must be followed on the host that the statement is about. */
function isAboutItsHost({ place, host, rule, check }: Statement, { atlas }: Scene): boolean {
  if (place === 'service' || atlas.isVip(host)) return false
  // Of the checks that run on a host, only this one asks others.
  return rule === 'cannot-ask' ? check === 'check_vip_conflict' : !fromOutside.includes(rule)
}

export function listSteps(incident: Incident, scene: Scene): Step[] {
  const { cause, alike } = incident
  if (isUnexplained(cause) && scene.layout.isOneHost !== true) return listPlacesToLook(incident, scene)
  // A command for one host may be wrong for another one.
  const hosts = hostsOf(alike.filter(({ hint }) => hint === cause.hint))
  const where =
    isAboutItsHost(cause, scene) && cause.peer === undefined && cause.place !== 'monitoring host'
      ? ` on ${joinWords(hosts, 3)}`
      : ''
  return actionsOf(cause.hint ?? adviseSilent(cause, scene)).map(({ text: sentence }, at) => {
    if (at > 0)
      return { label: sentence.startsWith('Or ') ? 'or' : 'also', text: sentence.replace(/^Run: |^Or /, '') }
    const namesPlace = /^(?:On|From|Run on) /.test(sentence)
    const isLook =
      /^(?:On|From) |^diff |: check_/.test(sentence) ||
      /^(?:Check|Find|Read|Look|Ask|See|Compare|Show|List|Watch|To find) /.test(sentence)
    const label = `${isLook ? 'look next' : 'fix it'}${namesPlace ? '' : where}`
    return { label, text: sentence.replace(/^Run: |^(?:Start|Restart|Reload) keepalived: /, '') }
  })
}

/** Ping has no hint if a host is behind a router. */
function adviseSilent({ place, rule, host }: Statement, { layout }: Scene): string | undefined {
  if (place !== 'real server' || !['no-reply', 'unreachable'].includes(rule)) return undefined
  const address = layout.realServers.find(({ name }) => name === host)?.addresses[0] ?? host
  return `Check whether ${host} is running, and whether a director reaches it: ping ${address}`
}

/** In the order of work: director, real server, VIP, service. */
function listPlacesToLook({ cause, alike }: Incident, { layout, atlas, holders }: Scene): Step[] {
  const [vip = cause.host] = cause.vips
  const [service] = cause.services
  const holding = holders.of(vip)
  const directors = holding.length > 0 ? holding : layout.directors.map(({ name }) => name)
  const servers = [
    ...new Set(alike.flatMap(({ services }) => [...services].flatMap(each => atlas.serversOf(each)))),
  ]
  const steps = [
    [`on ${joinWords(directors, 3)}, as root`, 'lvs-checks status'],
    ...(servers.length === 0 ? [] : [[`on ${joinWords(servers, 3)}, as root`, 'lvs-checks status']]),
    ["in the VIP's network", `lvs-checks check_vip_conflict ${vip}`],
    ...(service === undefined
      ? []
      : [
          ['on a client', `lvs-checks check_vip_service --tcp -H ${vip} -p ${service.port} --connections 10`],
        ]),
  ]
  return steps.map(([place, text = ''], at) => ({
    label: `${at === 0 ? 'look next' : 'then'} ${place}`,
    text,
  }))
}
