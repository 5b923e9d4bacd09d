import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-realserver/check.ts'
import type { AgentContext } from '../../../lib/cluster/collect/agents.ts'
import { askAboutBoot } from '../../../lib/cluster/collect/boot.ts'
import { chooseSource } from '../../../lib/cluster/collect/survey.ts'
import { undescribed } from '../../../lib/cluster/load/file/directors.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import type { Cluster } from '../../../lib/cluster/model/cluster.ts'
import { judgeRebootOutcome, type RebootOutcome } from '../../../lib/cluster/predict/reboot/judge.ts'
import type { HostView } from '../../../lib/cluster/wire/answer.ts'
import type { BootAnswer, BootFact } from '../../../lib/cluster/wire/boot.ts'
import type { OwnDescription } from '../../../lib/cluster/wire/description/description.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { nameDirectors } from '../../../lib/objects/plan/directors.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { cleanCommand } from '../../../lib/plugin/output/show-command.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { describeConfig, instance, repack, unpack } from '../description/support.ts'
import { clusterOf } from '../model.ts'
import { reportOf } from '../support.ts'

const [vip, web] = ['192.0.2.10', '192.0.2.21']
const service = `virtual_server ${vip} 80 {\nlb_algo rr\nlb_kind DR\nprotocol TCP\nreal_server ${web} 80 {\nTCP_CHECK {\n}\n}\n}\n`

interface Scene {
  /** Lines of the instance of d1. */
  readonly more?: string
  /** Lines of its global_defs. */
  readonly global?: string
  /** Its agent does not send whether it has dynamic_interfaces. */
  readonly isOld?: true
  readonly description?: Partial<OwnDescription>
  readonly reports?: readonly Report[]
}

/** d1 is MASTER. */
function listSources({ more, global, isOld, description }: Scene = {}) {
  return ['d1', 'd2'].map((name, at) => {
    const config: string =
      instance(at === 0 ? { priority: 150, more } : {}) +
      service +
      (global ? `global_defs {\n${global}\n}\n` : '')
    const known = { hostName: name, addresses: [`192.0.2.${at + 2}`], ...(at === 0 && description) }
    const sent: string = describeConfig(config, known)
    const answer = readDescription(
      isOld ? repack(sent, unpack(sent).replace('dynamicInterfaces', 'x')) : sent,
    )
    return chooseSource({ named: undescribed({ name, address: `192.0.2.${at + 2}` }), answer }, 0)
  })
}

function makePair(scene: Scene = {}): Cluster {
  const [sources, reports = []] = [listSources(scene), scene.reports]
  const views: HostView[] = [
    { host: 'd1', instances: [{ name: 'WEB', role: 'MASTER', held: [vip], notHeld: [] }] },
    { host: 'd2', instances: [{ name: 'WEB', role: 'BACKUP', held: [], notHeld: [vip] }] },
  ]
  const layout = describeCluster(makeClusterPlan(sources, emptySite), sources, emptySite)
  return clusterOf(sources, { layout, reports, views })
}

function judge(
  host: string,
  facts: readonly BootFact[],
  scene?: Scene,
  more: Partial<BootAnswer> = {},
): RebootOutcome {
  return judgeRebootOutcome(
    makePair(scene),
    host,
    success({ facts, gaps: [], hasSystemd: true, entries: [], unknown: 0, ...more }),
  )
}

const listStates = ({ concerns }: RebootOutcome): string[] =>
  concerns.map(({ state, rule }) => `${state} ${rule}`)
const format = ({ concerns }: RebootOutcome): string[] =>
  concerns.flatMap(({ text, because = '', actions }) => [text, because, formatHint(actions) ?? ''])

const keepalived: BootFact = {
  kind: 'keepalived',
  name: 'keepalived',
  effect: 'restored',
  place: '/lib/k.service',
}
const disabled = (name: string) => ({ effect: 'lost', obstacle: { reason: 'disabled', name } }) as const

describe('a director', () => {
  const forwarding: BootFact = {
    ...({ kind: 'setting', name: 'net.ipv4.ip_forward', value: '1', effect: 'lost' } as const),
    obstacle: { reason: 'other value', name: '/etc/sysctl.d/99-cis.conf:4', detail: '0' },
  }

  test('that restores everything has no concern', () => {
    expect(judge('d1', [keepalived])).toEqual({
      concerns: [],
      changes: [
        {
          effect: 'restored',
          subject: 'the loaded configuration',
          detail: 'by /etc/keepalived/keepalived.conf',
        },
        { effect: 'restored', subject: 'keepalived', detail: 'by /lib/k.service' },
      ],
      unseen: [],
      startsKeepalived: true,
    })
  })

  test('with a disabled keepalived hurts nobody, whatever else it loses', () => {
    const result = judge('d1', [{ ...keepalived, ...disabled('keepalived.service') }, forwarding])
    expect([result.startsKeepalived, ...listStates(result)]).toEqual([
      false,
      'WARNING lost-at-boot',
      'WARNING lost-at-boot',
    ])
    expect(format(result).slice(0, 3)).toEqual([
      'keepalived does not start',
      'keepalived.service is not enabled',
      'Run: systemctl enable keepalived.service',
    ])
  })

  test.each([
    ['d1', '', 'CRITICAL'],
    ['d1', 'nopreempt', 'WARNING'],
    ['d2', '', 'WARNING'],
  ])('only affects clients without ip_forward if it takes the VIPs back: %s %s', (host, more, state) => {
    expect(listStates(judge(host, [keepalived, forwarding], { more }))).toEqual([`${state} lost-at-boot`])
  })

  test.each<[Scene, boolean, string]>([
    [{}, false, ', and keepalived does not start'],
    [{ global: 'dynamic_interfaces' }, true, ''],
    [{ isOld: true }, true, ', and keepalived may not start'],
  ])('needs its interface for the start of keepalived, unless it waits for it: %j', (scene, starts, end) => {
    const link: BootFact = { kind: 'interface', name: 'eth0', type: 'vlan', ...disabled('vlan.service') }
    const result = judge('d1', [keepalived, link], scene)
    expect([result.startsKeepalived, format(result)[0]]).toEqual([starts, `the interface eth0 is gone${end}`])
  })

  test('gets a command that writes a setting of IPVS, and loads the module before it', () => {
    using folder = makeDirectory()
    const setting: BootFact = {
      kind: 'setting',
      name: 'net.ipv4.vs.sync_threshold',
      value: '1 10',
      effect: 'not found',
    }
    const command: string = judge('d1', [keepalived, setting]).concerns[0]?.actions[0]?.command ?? ''
    execFileSync('sh', ['-c', cleanCommand(command).replace(/\/etc\/[\w.-]+/g, folder.path)])
    expect(readdirSync(folder.path).map(name => readFileSync(join(folder.path, name), 'utf8'))).toEqual([
      'net.ipv4.vs.sync_threshold = 1 10\n',
      'ip_vs\n',
    ])
  })

  test('gets advice about a bond', () => {
    expect(
      listStates(
        judge('d1', [keepalived, { kind: 'interface', name: 'eth0', type: 'bond', effect: 'restored' }]),
      ),
    ).toEqual(['OK deaf-at-boot'])
  })

  test.each<[string, Scene, BootAnswer['strict'], string[], boolean]>([
    ['an unknown keyword', { more: 'colour red' }, undefined, [], true],
    [
      'the same with reload_check_config',
      { more: 'colour red' },
      'yes',
      ['WARNING file-prevents-start'],
      false,
    ],
    ['only reload_check_config', {}, 'yes', [], true],
    ['the same with an insecure script', {}, 'insecure', ['WARNING file-prevents-start'], false],
    [
      'a missing interface',
      { description: { interfaces: ['lo'] } },
      undefined,
      ['WARNING file-prevents-start'],
      false,
    ],
    ['an edited file', { description: { loaded: 'no' } }, undefined, ['WARNING file-not-loaded'], true],
    [
      'a file that may be edited',
      { description: { loaded: 'unknown' } },
      undefined,
      ['UNKNOWN boot-unknown'],
      true,
    ],
  ])('with %s', (_, scene, strict, states, starts) => {
    const result = judge('d1', [keepalived], scene, { strict })
    expect([listStates(result), result.startsKeepalived]).toEqual([states, starts])
  })

  test.each([
    ['d1', 'rules-file-error', '/etc/ipvsadm.rules', true, 'CRITICAL lost-at-boot'],
    ['d2', 'rules-file-error', '/etc/ipvsadm.rules', true, 'WARNING lost-at-boot'],
    ['d1', 'rules-file-error', '/etc/ipvsadm.rules', false, 'WARNING not-found-at-boot'],
    ['d1', 'rules-file-error', '/etc/sysconfig/ipvsadm', true, 'WARNING not-found-at-boot'],
  ] as const)('%s does not get its table back with %s in %s', (host, rule, file, losesService, expected) => {
    const values = { file, line: 2, losesService }
    const reports = [
      reportOf({ host, check: 'check_ipvs_drift' }, rule, `ipvsadm stops at ${file}:2`, { values }),
    ]
    const result = judge(host, [keepalived], { reports })
    expect(listStates(result)).toEqual([expected])
    expect(result.concerns[0]?.because).toContain(`${file}:2`)
    expect(result.changes.find(({ subject }) => subject === 'the IPVS table')?.effect).toMatch(
      /lost|not found/,
    )
  })

  test('may lose what only ipvsadm has set', () => {
    const about = { services: [`TCP ${vip}:80`], realServers: [web] }
    const reports = [
      reportOf({ host: 'd1', check: 'check_ipvs_drift' }, 'weight-differs', 'weight 0, expected 1', {
        about,
      }),
    ]
    expect(format(judge('d1', [keepalived], { reports }))[0]).toBe(
      `the weight of ${web} in TCP ${vip}:80 may be gone`,
    )
  })
})

describe('a real server', () => {
  const program: BootFact = { kind: 'service', name: 'TCP 80', effect: 'restored' }
  const address: BootFact = { kind: 'vip', name: vip, device: 'lo', effect: 'not found' }
  const arp: BootFact = {
    kind: 'setting',
    name: 'net.ipv4.conf.all.arp_ignore',
    value: '1',
    effect: 'not found',
  }
  const ofWindows = {
    effect: 'lost',
    obstacle: { reason: 'line ends', line: 1, name: '/etc/init.d/lvs_real' },
  } as const

  test('with a script that cannot run has one concern', () => {
    const result = judge(web, [program, { ...address, ...ofWindows }, { ...arp, ...ofWindows }])
    expect(listStates(result)).toEqual(['CRITICAL lost-at-boot'])
    expect(format(result).slice(0, 2)).toEqual([
      `the VIP ${vip} on lo and net.ipv4.conf.all.arp_ignore = 1 are gone, and the clients that the directors send there get no answer`,
      '/etc/init.d/lvs_real cannot run: it has Windows line ends (CR LF)',
    ])
  })

  test.each<[string, BootFact[], string[]]>([
    ['a VIP that was not found', [program, address], ['WARNING not-found-at-boot']],
    [
      'a VIP that a closed file may restore',
      [program, { ...address, hiddenBy: 0 }],
      ['UNKNOWN boot-unknown'],
    ],
    [
      'the VIP without arp_ignore',
      [program, { ...address, effect: 'restored' }, { ...arp, ...ofWindows }],
      ['CRITICAL lost-at-boot'],
    ],
    [
      'neither service nor VIP',
      [
        { ...program, ...disabled('a.service') },
        { ...address, ...ofWindows },
      ],
      ['WARNING lost-at-boot', 'WARNING lost-at-boot'],
    ],
    [
      'an address that the directors use',
      [{ ...address, kind: 'address', name: web }],
      ['WARNING not-found-at-boot'],
    ],
    ['another address', [{ ...address, kind: 'address', name: '192.0.2.99' }], []],
  ])('%s', (_, facts, states) => {
    const gaps = [{ subject: 'a script', reason: 'permission denied', actions: [] }]
    expect(listStates(judge(web, facts, {}, { gaps }))).toEqual(states)
  })

  test('with an older agent: it cannot tell, and shows the way out', async () => {
    const cluster: Cluster = makePair()
    const directors = nameDirectors(listSources(), new Set())
    const plan = makeClusterPlan(directors, emptySite)
    const host = plan.hosts.find(({ kind }) => kind === 'real server') ?? expect.fail()
    const asked: string[] = []
    const command: Probes['command'] = async (_, argv) => {
      asked.push(argv.at(-1) ?? '')
      return success({
        exitCode: 3,
        signal: undefined,
        stdout: "LVS CLUSTER UNKNOWN - unknown option '--boot'\n",
        stderr: '',
        cut: false,
      })
    }
    const asking = {
      probes: { ...probesThatAnswer(failure('missing', 'no such file')), command },
      deadline: makeManualDeadline(),
      checks: { check_lvs_realserver: async () => check },
      site: { ...emptySite, transport: 'ssh' },
      options: {},
    } as unknown as AgentContext
    const result = judgeRebootOutcome(
      cluster,
      host.address,
      await askAboutBoot(host, { directors, plan, asking }),
    )
    expect(asked).toEqual([
      expect.stringMatching(`--call 'check_lvs_realserver .*--vip ${vip} -p 80.*' --boot$`),
    ])
    expect([listStates(result), format(result)[2]]).toEqual([
      ['UNKNOWN boot-unknown'],
      'Upgrade this host: install the current package nagios-plugins-lvs there',
    ])
  })
})
