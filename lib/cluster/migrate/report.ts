/** Migrates the result of one check, as an agent has sent it. */

import { formatEndpoint } from '@lvs/host/addresses'
import { elsewhere, fix, inspect, runCommand } from '@lvs/host/findings'
import { type Json, moveKey } from '@lvs/host/state'
import { inferFacts } from './facts.ts'

/** The VIPs, services and real servers of a cluster. */
type KnownAddresses = Readonly<Record<'vips' | 'services' | 'realServers', ReadonlySet<string>>>

export function indexAddresses({ vips, services, realServers }: Json): KnownAddresses {
  return {
    vips: new Set(vips),
    services: new Set(services.map(({ key }: Json) => key)),
    realServers: new Set(realServers.flatMap(({ addresses }: Json) => addresses)),
  }
}

export function migrateReport(report: Json, known?: KnownAddresses): void {
  const withoutWarning: Json = report.certificates?.withoutWarning
  for (const problem of report.problems) migrateProblem(problem, known)
  report.observed ??= inferFacts(report)
  if (withoutWarning) withoutWarning.observed ??= inferFacts({ ...report, ...withoutWarning })
  for (const gap of report.unchecked ?? []) {
    moveKey(gap, 'title', 'subject')
    gap.kind ??= inferKind(gap.subject)
  }
}

function migrateProblem(problem: Json, known: KnownAddresses | undefined): void {
  addActions(problem)
  if (problem.about === undefined) {
    problem.about = known && readMentions(problem.mentions ?? [], known)
    // Nothing else shows whether two hosts report the same.
    problem.values = { symptom: problem.text }
  }
  delete problem.mentions
}

/** Before 0.14.0, only the words of a gap show its kind. */
function inferKind(subject: string): string {
  if (/filter|traffic control/.test(subject)) return 'firewall'
  return subject === 'changes since earlier runs' ? 'state directory' : 'other'
}

/** Before 0.10.0, a problem only has its actions in one line. */
export function addActions(problem: Json): void {
  if (problem === undefined) return
  problem.actions ??= (problem.hint?.split(/\. (?=[A-Z])/) ?? []).map((text: string) => {
    if (text.startsWith('Run: ')) return runCommand(text.slice('Run: '.length))
    const isInspection = /^(?:On|From|Check|Find|Read|Look|Ask|See|Compare|Show|List|Watch) /.test(text)
    const action = (isInspection ? inspect : fix)(text)
    return /^(?:On|From|Run on) /.test(text) ? elsewhere(action) : action
  })
  delete problem.hint
}

/** Before 0.10.0, a problem only lists the addresses in its sentence: `192.0.2.21`, `192.0.2.10 80`, `FWM 1`. */
function readMentions(mentions: readonly string[], known: KnownAddresses): Json {
  const names: string[] = mentions.flatMap(mention => {
    const [address = '', port] = mention.split(' ')
    const endpoint: string = formatEndpoint(address, Number(port))
    return [address, ...(port ? [mention, `TCP ${endpoint}`, `UDP ${endpoint}`, `SCTP ${endpoint}`] : [])]
  })
  return Object.fromEntries(
    Object.entries(known).map(([kind, all]) => [kind, names.filter(name => all.has(name))]),
  )
}
