/** Real alarms of the checks that agents run, and a way to aim them at another cluster. */

import { readFileSync } from 'node:fs'
import type { Report, SentProblem } from '../../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import type { Action } from '../../../../lib/host/findings/action.ts'
import type { ProblemSubjects } from '../../../../lib/host/findings/subjects.ts'
import { isAlarm } from './output.ts'
import type { Recording } from './recordings.ts'
import { addProblem, findReport, listHolders } from './snapshots.ts'

export interface Alarm {
  readonly check: string
  readonly problem: SentProblem
}

const folders: readonly string[] = [
  'lvs-director',
  'lvs-realserver',
  'ipvs-drift',
  'keepalived-config',
  'vip-conflict',
]

/** Lists one alarm for each rule, variant, state and impact. The scenarios have all rules, but only recordings have variants. */
export function listAlarms(recordings: readonly Recording[]): Alarm[] {
  const ofScenarios: Alarm[] = folders.flatMap(readWording)
  const checks = new Set(ofScenarios.map(({ check }) => check))
  const recorded: Alarm[] = recordings
    .flatMap(({ text }): Report[] => JSON.parse(text).snapshot.reports)
    .flatMap(({ check, problems }) => problems.map(problem => ({ check, problem })))
    .filter(({ check, problem }) => checks.has(check) && isAlarm(problem) && problem.about)
  const identify = ({ check, problem: { rule, variant, state, clients, values } }: Alarm): string =>
    [check, rule, variant, state, clients, values?.role].join()
  return [...new Map([...recorded, ...ofScenarios].map(each => [identify(each), each])).values()]
}

/** testScenarios() keeps wording.txt current, and fails if a rule is missing there. Reading it is much faster than the scenarios. */
function readWording(folder: string): Alarm[] {
  const wording: string = readFileSync(
    new URL(`../../../checks/${folder}/wording.txt`, import.meta.url),
    'utf8',
  )
  const entry =
    /^ {2}(WARNING|CRITICAL) (\S+) \| (.*?) \| (.*?) \| (.*) \| (.*)\n {4}(.*)((?:\n {4}hint: .*)*)/gm
  return [...wording.matchAll(entry)].map(([, state, rule, clients, about, values, kinds, text, hints]) => {
    const problem: unknown = {
      rule,
      state,
      text,
      clients,
      about: readPairs(about, value => value.split(',')),
      values: readPairs(values, value =>
        /^(?:true|false|0|[1-9]\d*)$/.test(value) ? JSON.parse(value) : value,
      ),
      actions: readActions(kinds, hints),
    }
    return { check: `check_${folder.replace('-', '_')}`, problem: problem as SentProblem }
  })
}

function readPairs(text: string | undefined, parse: (value: string) => unknown): object {
  const pairs = text?.matchAll(/(\w+)=(.*?)(?= \w+=|$)/g) ?? []
  return Object.fromEntries([...pairs].map(([, key, value = '']) => [key, parse(value)]))
}

function readActions(kinds = '', hints = ''): Action[] {
  const lines: string[] = hints.split('\n    hint: ').slice(1)
  return lines.map((line, at) => {
    const [text = '', command] = line.split(/: (.*)/)
    return { kind: kinds.match(/fix|look/g)?.[at] === 'fix' ? 'fix' : 'look', text, command }
  })
}

/** Adds an alarm about the service on port 443, and the parts that serve it. undefined if the cluster has no such parts. */
export function addAlarm(snapshot: Snapshot, { check, problem }: Alarm): Snapshot | undefined {
  const { layout, reports } = snapshot
  const [holder] = listHolders(snapshot)
  const standby = layout.directors.find(({ name }) => name !== holder?.host)
  const [server] = layout.realServers
  const [pool] = holder?.programs?.[0]?.pools ?? []
  const parts: ProblemSubjects = {
    vips: layout.vips,
    services: layout.services.flatMap(({ key, port }) => (port === 443 ? key : [])),
    instances: holder?.instances?.map(({ name }) => name),
    interfaces: layout.instances?.[0]?.interfaces,
    trackers: layout.instances?.[0]?.trackers,
    realServers: server?.addresses,
    pools: pool && [pool.name],
    backEnds: pool?.servers.slice(0, 1).map(({ address }) => address),
    websites: snapshot.websites?.ofServices,
  }
  const about: ProblemSubjects = Object.fromEntries(
    Object.entries(parts).filter(([key]) => key in (problem.about ?? {})),
  )
  const { role } = problem.values ?? {}
  const director: string | undefined = role === 'standby' ? standby?.name : holder?.host
  const host = check === 'check_lvs_realserver' && role === undefined ? server?.name : director
  const report = problem.rule.startsWith('pair-')
    ? reports.find(({ peer }) => peer)
    : findReport(snapshot, host ?? '', check)
  return report && addProblem(snapshot, report, { ...problem, about })
}
