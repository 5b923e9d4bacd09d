/** Takes one good observation from a look, and compares the verdicts. */

import { summarize } from '../../../lib/cluster/agent/summarize.ts'
import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { report } from '../../../lib/cluster/rules/cluster.ts'
import { undescribed } from '../../../lib/cluster/site/file/directors.ts'
import type { Instance, View } from '../../../lib/cluster/wire/answer.ts'
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { spell } from '../../../lib/core/phrase.ts'
import type { State } from '../../../lib/core/state.ts'
import { withSilentAgent } from '../support.ts'
import { questions, type Views } from './views.ts'

export interface Doubt {
  readonly kind: string
  readonly subject: string
  readonly make: () => Snapshot
}

/** A host with a problem keeps its observations: they are not all good. */
export function listDoubts(look: Snapshot): Doubt[] {
  const { reports, views, direct = [], sources = [], origins } = look
  const isWell = (host: string) => reports.every(each => each.host !== host || each.state === 'OK')
  const ofViews = views.filter(({ host }) => isWell(host)).flatMap(view => listDoubtsOfHost(view, look))
  const ofRequests = reports.flatMap((each, at): Doubt[] => {
    const { check, host, target, port, protocol, state } = each
    if (state !== 'OK' || (check !== 'check_vip_service' && check !== 'check_vip_ping')) return []
    const unknown = summarize(report('not-checked', 'no time was left', { values: { reason: 'no time' } }))
    const make = () => ({
      ...look,
      reports: reports.with(at, { check, host, target, port, protocol, ...unknown }),
    })
    return [{ kind: check === 'check_vip_ping' ? 'ping' : 'request', subject: target, make }]
  })
  const ofDirect = direct.flatMap(({ host, key, problem }, at): Doubt[] =>
    problem
      ? []
      : [
          {
            kind: 'direct answer',
            subject: `${key} on ${host}`,
            make: () => ({ ...look, direct: direct.toSpliced(at, 1) }),
          },
        ],
  )
  const ofSources = sources.flatMap(({ name, configId, description }, at): Doubt[] => {
    if (description === undefined || !isWell(name)) return []
    const silence = 'no answer in time'
    const finding = report('description-missing', silence, { values: { reason: silence } })
    const make = (): Snapshot => ({
      ...look,
      reports: [...reports, { host: name, check: 'check_lvs_cluster', target: '', ...summarize(finding) }],
      sources: sources.with(at, { name, configId, model: undescribed({}).model, silence: { text: silence } }),
      origins: origins?.map(each => (each.host === name ? { host: name, from: 'nothing', silence } : each)),
    })
    return [{ kind: 'description', subject: name, make }]
  })
  return [...ofViews, ...ofRequests, ...ofDirect, ...ofSources]
}

function listDoubtsOfHost(view: View, look: Snapshot): Doubt[] {
  const { host, table, instances = [], services = [] } = view
  const change = (kind: string, subject: string, more: Partial<View>): Doubt => ({
    kind,
    subject: `${subject}${host}`,
    make: () => ({ ...look, views: look.views.map(each => (each === view ? { ...view, ...more } : each)) }),
  })
  const changeInstance = (kind: string, at: number, instance: Instance) =>
    change(kind, `${instance.name} on `, { instances: instances.with(at, instance) })
  return [
    { kind: 'agent', subject: host, make: () => withSilentAgent(look, host) },
    ...(table ? [change('table', '', { table: undefined, kernel: undefined, counters: undefined })] : []),
    ...(instances.length > 0 ? [change('roles', '', { instances: undefined })] : []),
    ...instances.flatMap((instance, at) => {
      const { role, standing } = instance
      const ofTrackers = (standing?.trackers ?? []).flatMap((each, index, all) => {
        if (standing === undefined || each.state !== 'succeeds') return []
        const trackers = all.with(index, { ...each, state: 'unknown' })
        return changeInstance('tracker', at, { ...instance, standing: { ...standing, trackers } })
      })
      return [
        ...(role === 'BACKUP' ? [changeInstance('role', at, { ...instance, role: 'unknown' })] : []),
        ...ofTrackers,
      ]
    }),
    ...services.flatMap((each, at) =>
      each.socket === 'open'
        ? change('socket', `${each.key} on `, { services: services.with(at, { ...each, socket: 'unknown' }) })
        : [],
    ),
  ]
}

const grades = ['good news', 'qualified good news', 'not OK'] as const

async function gradeVerdicts(views: Views): Promise<Map<string, number>> {
  const { status, board, failover } = views
  const grade = (state: State, isQualified: boolean) => (state === 'OK' ? Number(isQualified) : 2)
  const gradeText = (state: State, text: string) =>
    grade(state, /, but |not checked|No check|Nothing confirms/.test(text))
  const { clients, reserve } = board.verdicts
  return new Map([
    ['status', gradeText(status.state, status.sentence)],
    ...questions.map(about => {
      const [{ state, text }] = views.remembering(about)
      return [`--about ${about}`, gradeText(state, spell(text))] as const
    }),
    ['the page about clients', grade(clients.state, clients.isQualified)],
    ['the page about the reserve', grade(reserve.state, reserve.isQualified)],
    ...(failover
      ? [['check_lvs_failover', grade(failover.state, failover.unchecked !== undefined)] as const]
      : []),
    ...(await views.predictions()).map(
      each => [`if ${each.condition}`, grade(stateOf(each), each.unseen.length > 0)] as const,
    ),
  ])
}

/** The verdicts that are better although less is known. */
export async function listImprovements(before: Views, after: Views): Promise<string[]> {
  const [earlier, later] = await Promise.all([gradeVerdicts(before), gradeVerdicts(after)])
  return [...later].flatMap(([verdict, grade]) => {
    const was = earlier.get(verdict) ?? grade
    return grade < was ? `${verdict}: ${grades[was]} becomes ${grades[grade]}` : []
  })
}
