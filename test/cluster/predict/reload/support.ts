import { expect } from 'vitest'
import { parts } from '../../../../lib/checks/registry.ts'
import type { AgentContext } from '../../../../lib/cluster/collect/agents.ts'
import { chooseSource } from '../../../../lib/cluster/collect/survey.ts'
import { undescribed } from '../../../../lib/cluster/load/file/directors.ts'
import { makeClusterPlan } from '../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../../lib/cluster/load/plan/plan-layout.ts'
import type { Prediction } from '../../../../lib/cluster/predict/prediction.ts'
import { askReload, askRestart } from '../../../../lib/cluster/run/collect-for-reload.ts'
import type { HostView } from '../../../../lib/cluster/wire/answer.ts'
import type { OwnDescription } from '../../../../lib/cluster/wire/description/description.ts'
import { readDescription } from '../../../../lib/cluster/wire/description/read.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import type { TableRow } from '../../../../lib/host/simulation/cluster-state.ts'
import { emptySite, type Site } from '../../../../lib/objects/site/site.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import { describeConfig } from '../../description/support.ts'
import { clusterOf } from '../../model.ts'

export const vip = '192.0.2.10'
export type Name = 'd1' | 'd2'
export type Change = (config: string) => string

/** Comments mark the places for more lines. */
export function configOf(name: Name): string {
  return `global_defs {
  enable_script_security
  #global
}
#top
vrrp_instance WEB {
  interface eth0
  virtual_router_id 51
  priority ${name === 'd1' ? 150 : 100}
  #instance
  virtual_ipaddress {
    ${vip}
  }
}
virtual_server ${vip} 80 {
  lb_algo wrr
  lb_kind DR
  protocol TCP
  delay_loop 5
  #service
  real_server 192.0.2.21 80 {
    weight 1
    TCP_CHECK {
    }
  }
  real_server 192.0.2.22 80 {
    weight 2
    HTTP_GET {
      url {
        path /health
      }
    }
  }
}
`
}

export const replace =
  (from: string | RegExp, to: string): Change =>
  config => {
    expect(config).toMatch(from)
    return config.replace(from, to)
  }
export const add = (place: 'global' | 'top' | 'instance' | 'service', lines: string): Change =>
  replace(`#${place}`, `${lines}\n#${place}`)
export const chain =
  (...changes: readonly Change[]): Change =>
  config =>
    changes.reduce((text, change) => change(text), config)

/** Each real server by the last number of its address, with its weight and its connections. */
export function tableOf(
  servers: Readonly<Record<number, readonly [weight: number, connections: number]>>,
  method: 'DR' | 'NAT' | 'TUN' = 'DR',
): TableRow[] {
  const rows = Object.entries(servers).map(
    ([number, each]) => [`192.0.2.${number}`, 80, method, ...each] as const,
  )
  return [{ key: `TCP ${vip}:80`, scheduler: 'wrr', servers: rows }]
}

export interface Scene {
  /** Of both loaded files. */
  readonly loaded?: Change
  readonly table?: readonly TableRow[]
  /** The connections in the table have ended. */
  readonly isIdle?: boolean
  readonly settings?: HostView['settings']
  readonly igmpSenders?: HostView['igmpSenders']
  readonly version?: string
  readonly reports?: readonly Report[]
  /** Of d2: what its description has, and how its files on the disk differ from the loaded ones. */
  readonly description?: Partial<OwnDescription>
  readonly edited?: Change
  readonly isRemembered?: boolean
  readonly alter?: (answer: string) => string
  /** With these, health checks are run. */
  readonly probes?: Partial<Probes>
  readonly transport?: 'ssh' | 'nrpe'
  readonly site?: Partial<Site>
  /** Default: all servers that the tests add. */
  readonly confirmed?: readonly string[]
  /** Ask about a restart of d2 instead. */
  readonly isRestart?: boolean
  /** keepalived does not run on d2. */
  readonly isStopped?: boolean
}

const added: readonly string[] = [21, 23, 29, 31, 32].map(each => `192.0.2.${each}`)

function receive(answer: string) {
  const read = readDescription(answer)
  return read?.ok ? read.value : expect.fail(answer)
}

/** d1 is MASTER, d2 BACKUP. A director without a change is asked about its own files. */
export async function predict(
  changes: Partial<Record<Name, Change | undefined>>,
  scene: Scene = {},
): Promise<Prediction[]> {
  const { loaded = each => each, version = '2.2.7', alter = each => each, isRemembered = true } = scene
  const names = ['d1', 'd2'] as const
  const sources = names.map((name, at) => {
    const known = { hostName: name, addresses: [`192.0.2.${at + 2}`], interfaces: ['lo', 'eth0'] }
    const describe = (config: string, more = {}) =>
      receive(alter(describeConfig(config, { ...known, ...more }, version)))
    const config = loaded(configOf(name))
    const named = undescribed({ name, address: known.addresses[0] })
    const more = name === 'd2' ? scene.description : {}
    if (name === 'd1' || scene.edited === undefined)
      return chooseSource({ named, answer: success(describe(config, more)) }, 0)
    const answer = success(describe(scene.edited(config), { loaded: 'no', loadedAgo: 100, ...more }))
    return chooseSource(
      { named, answer, earlier: isRemembered ? { description: describe(config), time: 0 } : undefined },
      0,
    )
  })
  const views = names.map((host): HostView => {
    const [role, held, notHeld] =
      host === 'd1' ? (['MASTER', [vip], []] as const) : (['BACKUP', [], [vip]] as const)
    const table = scene.table ?? tableOf({ 21: [1, 0], 22: [2, 0] })
    const services = table.map(({ key, servers }) => ({
      key,
      open: servers.map(each => (host === 'd1' && !scene.isIdle ? each[4] : 0)),
    }))
    const sample = {
      isWhole: true,
      hasFingerprints: false,
      idleShare: 0,
      ended: 0,
      endedCopies: 0,
      remembered: [],
      flows: [],
    }
    return {
      host,
      instances: [{ name: 'WEB', role: host === 'd2' && scene.isStopped ? 'stopped' : role, held, notHeld }],
      table,
      settings: scene.settings,
      igmpSenders: scene.igmpSenders,
      kernel: { settings: {}, services, sample },
    }
  })
  const layout = describeCluster(makeClusterPlan(sources, emptySite), sources, emptySite)
  const look = { layout, reports: scene.reports ?? [], views }
  const cluster = clusterOf(sources, look)
  const configFiles: Probes['configFiles'] = async (path, configId = '') => {
    const name = path.slice(0, 2) as Name
    const text = changes[name]?.(loaded(configOf(name))) ?? ''
    return success({ sources: sourcesOf(text, { 'absent.conf': [] }), configId, version, diagnostics: [] })
  }
  const deadline = { signal: new AbortController().signal, seconds: 30, elapsed: () => 0, today: () => 0 }
  const context = { probes: { configFiles, ...scene.probes } as Probes, deadline }
  const site = { ...emptySite, ...scene.site, transport: scene.transport ?? 'nrpe' }
  const asking =
    scene.probes &&
    ({ ...context, site, checks: parts, options: { 'max-hosts': 100 } } as unknown as AgentContext)
  const requests = Object.entries(changes).map(([host, change]) => ({
    host,
    file: change === undefined ? undefined : `${host}.conf`,
  }))
  const all = { ...context, asking, snapshot: look, confirmed: scene.confirmed ?? added }
  return scene.isRestart ? [await askRestart(cluster, 'd2', all)] : askReload(cluster, requests, all)
}

/** `d2 CRITICAL vip-would-split`. Without the advice that the other director needs the change too. */
export function listConcerns(predictions: readonly Prediction[]): string[] {
  return predictions.flatMap(({ question, concerns }) =>
    concerns
      .filter(({ state, rule }) => state !== 'OK' || rule !== 'failure-would-be-worse')
      .map(({ state, rule }) => `${question.host} ${state} ${rule}`),
  )
}

export function listChanges(predictions: readonly Prediction[]): string[] {
  return predictions.flatMap(({ changes = [] }) =>
    changes.map(each => Object.values(each).filter(Boolean).join(': ')),
  )
}
