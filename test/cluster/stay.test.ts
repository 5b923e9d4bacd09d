import { describe, expect, test } from 'vitest'
import { summarizeDirectorLog } from '../../lib/checks/lvs-director/log/summarize.ts'
import { findElectionStates } from '../../lib/cluster/agent/election-state.ts'
import type { HostView, Instance } from '../../lib/cluster/wire/answer.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { LogLine } from '../../lib/host/log/parse/event.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import { changedConfig, known, master, runningFor } from '../checks/lvs-director/edits.ts'
import { instance, modelOf } from './description/support.ts'
import { describeWhole, explainAll } from './diagnose.ts'
import { reportOf } from './support.ts'

const vip = '192.0.2.10'
const key = `TCP ${vip}:80`

interface Director {
  readonly config: string
  /** As keepalived 2.2.7 writes them. They are a minute old. */
  readonly log?: readonly string[] | 'unreadable'
  readonly roles?: Readonly<Record<string, Instance['role']>>
  readonly mistake?: readonly [rule: string, facts: Partial<SentProblem>]
  readonly isEdited?: true
  readonly isListening?: boolean
}

function view(host: string, usual: Instance['role'], director: Director): HostView {
  const { config, log = [], roles = {}, isEdited, isListening = usual === 'BACKUP' } = director
  const { instances } = modelOf(config)
  const facts = master(runningFor(600), changedConfig(isEdited ? 30 : 900), local => {
    const { now } = local
    const lines = [...(log === 'unreadable' ? [] : log)].map(
      (text): LogLine => ({ time: now - 60_000, source: 'keepalived', pid: 31, priority: undefined, text }),
    )
    const reading = { from: 'the journal', lines, completeSince: 0, knowsKeepalived: true, unread: [] }
    const expected = instances.map(({ name, candidate }) => ({
      name,
      interface: 'eth0',
      vips: [],
      candidate,
    }))
    Object.assign(known(local.expected), { instances: expected })
    Object.assign(local, {
      log:
        log === 'unreadable'
          ? undefined
          : success(summarizeDirectorLog(reading, now, now - 600_000, { now })),
    })
  })
  const standings = findElectionStates(facts.local ?? expect.fail())
  const sent = instances.map(({ name, vips }) => {
    const [role, addresses] = [roles[name] ?? usual, vips.map(({ address }) => address)]
    const [held, notHeld] = role === 'MASTER' ? [addresses, []] : [[], addresses]
    return { name, role, held, notHeld, standing: standings.get(name) }
  })
  const answer = readAnswer(JSON.stringify({ began: 0, ended: 0, reports: [], view: { instances: sent } }))
  const services = [{ key, isHeld: usual === 'MASTER', socket: isListening ? 'open' : 'closed' } as const]
  return { host, instances: answer?.view?.instances, services }
}

const about = { vips: [vip], services: [key] }
const refused = reportOf({ host: vip, check: 'check_vip_service', port: 80 }, 'refused', 'refused', {
  clients: 'all fail',
})
const dead = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'service-down', 'nothing listens', {
  about,
  clients: 'all fail',
  values: { role: 'holder' },
})

function cluster(d1: Director, d2: Director, reports: readonly Report[] = [refused, dead]): Snapshot {
  const directors = ['d1', 'd2'].map(name => ({ name, addresses: [] }))
  const layout = {
    name: 'shop',
    directors,
    realServers: [],
    vips: [vip],
    services: [{ key, vip, port: 80, servers: [] }],
  }
  const [rule, more] = d1.mistake ?? []
  const mistakes =
    rule === undefined ? [] : [reportOf({ host: 'd1', check: 'check_keepalived_config' }, rule, rule, more)]
  return {
    layout,
    began: 0,
    ended: 0,
    reports: [...reports, ...mistakes],
    views: [view('d1', 'MASTER', d1), view('d2', 'BACKUP', d2)],
  }
}

const script = (lines = '') => `vrrp_script chk {\nscript "/etc/chk.sh -psecret"\n${lines}\n}\n`
const track = 'track_script {\nchk\n}'
const api = (priority: number, more = '') =>
  instance({ name: 'API', id: 52, vips: ['192.0.2.11'], priority, more })
const group = (lines = '') => `vrrp_sync_group G {\ngroup {\nWEB\nAPI\n}\n${lines}\n}\n`
const web =
  (before: string, more = track) =>
  (priority: number) =>
    before + instance({ priority, more })
const succeeds = 'VRRP_Script(chk) succeeded'
const fails = [succeeds, 'Script `chk` now returning 1', 'VRRP_Script(chk) failed (exited with status 1)']
const priority = (from: number, to: number, name = 'WEB') =>
  `(${name}) Changing effective priority from ${from} to ${to}`
const became = '(WEB) Entering MASTER STATE'

type Case = readonly [config: (priority: number) => string, d1: Partial<Director>, d2?: Partial<Director>]

function pairOf([config, d1, d2]: Case, reports?: readonly Report[]): Snapshot {
  return cluster({ config: config(150), ...d1 }, { config: config(100), log: [succeeds], ...d2 }, reports)
}

const watchFile = web('track_file flag {\nfile /run/flag\nweight -10\n}\n', 'track_file {\nflag\n}')
const watchProcess = web(
  'vrrp_track_process web {\nprocess nginx\nweight -10\n}\n',
  'track_process {\nweb\n}',
)

const cases: Readonly<Record<string, Case>> = {
  'nothing is tracked': [web('', ''), {}],
  'the script succeeds': [web(script()), { log: [succeeds] }],
  'the script succeeds again': [
    web(script('weight -60')),
    { log: [...fails, 'Script `chk` now returning 0', succeeds] },
  ],
  'the script runs rarely': [web(script('interval 60')), { log: [succeeds] }],
  'no log, and no weight': [web(script()), { log: 'unreadable' }],
  'no log, and a small weight': [web(script('weight -20')), { log: 'unreadable' }],
  'the priorities become equal': [web(script('weight -50')), { log: [...fails, priority(150, 100)] }],
  'a small positive weight': [
    web(script('weight 2')),
    { log: [...fails, priority(152, 150)] },
    { log: [succeeds, priority(100, 102)] },
  ],
  nopreempt: [web(script('weight -60'), `${track}\nnopreempt`), { log: [...fails, priority(150, 90)] }],
  preempt_delay: [
    web(script('weight -60'), `${track}\npreempt_delay 300`),
    { log: [...fails, priority(150, 90)] },
  ],
  'fall, across a reload': [
    web(script('fall 30\ninterval 2')),
    { log: [...fails.slice(0, 2), 'Reloading ...', 'VRRP_Script(chk) considered successful on reload'] },
  ],
  'the script hangs': [
    web(script('interval 30\ntimeout 600')),
    { log: [succeeds, 'Track script chk is already running, expect idle - skipping run'] },
  ],
  'no log, and the script is missing': [
    web(script()),
    { log: 'unreadable', mistake: ['script-missing', { values: { script: '/etc/chk.sh' } }] },
  ],
  'no instance names the script': [
    web(script(), ''),
    { mistake: ['script-unused', { about: { trackers: ['chk'] } }] },
  ],
  'the script is defined too late': [
    at => web('')(at) + script(),
    { mistake: ['track-unknown', { about: { instances: ['WEB'] } }] },
  ],
  'the script is missing': [
    web(script()),
    { log: ['Script /etc/chk.sh cannot be accessed - No such file or directory'] },
  ],
  'the script has no path': [
    web(script().replace('/etc/chk.sh', 'pgrep')),
    { log: ['Permissions failure for script pgrep in path - disabling'] },
  ],
  'the script is unsafe': [
    web(script()),
    { log: ["Unsafe permissions found for script '/etc/chk.sh' - disabling."] },
  ],
  'the script was unsafe before a reload': [
    web(script()),
    { log: ["Unsafe permissions found for script '/etc/chk.sh' - disabling.", 'Reloading ...', succeeds] },
  ],
  'the script has no interpreter': [
    web(script('interval 30')),
    { log: ["Error exec-ing command '/etc/chk.sh', error 2: No such file or directory", succeeds] },
  ],
  'it fails on the standby too': [
    web(script('weight -60')),
    { log: [...fails, priority(150, 90)] },
    { log: [...fails, priority(100, 40)] },
  ],
  'the standby is in FAULT state': [
    web(script('weight -60')),
    { log: [...fails, priority(150, 90)] },
    { roles: { WEB: 'FAULT' } },
  ],
  'keepalived is stopped on the standby': [
    web(script('weight -60')),
    { log: [...fails, priority(150, 90)] },
    { roles: { WEB: 'stopped' } },
  ],
  'a weight in a member of a sync group': [at => web(script('weight -60'))(at) + api(at) + group(), {}],
  'only one member of a sync group loses': [
    at => web(script('weight -60'))(at) + api(at) + group('sync_group_tracking_weight'),
    { log: [...fails, priority(150, 90)] },
  ],
  'priority 255': [at => web(script('weight -200'))(at === 150 ? 255 : at), {}],
  'only the other instance has moved': [
    at => web(script(), '')(at) + api(at, track),
    { log: fails, roles: { API: 'FAULT' } },
    { roles: { API: 'MASTER' } },
  ],
  'a file reports nothing': [watchFile, {}],
  'a file has a small weight': [watchFile, { log: [priority(150, 140)] }],
  'a process has been missing from the start': [watchProcess, { log: [priority(150, 140)] }],
  'a process has ended': [watchProcess, { log: ['Quorum lost for tracked process web', priority(150, 140)] }],
  'notify_master has run': [
    web('', 'notify_master "/etc/up.sh secret"'),
    { log: [became] },
    { isListening: false },
  ],
  'notify_master starts a unit': [web('', 'notify_master "/bin/systemctl restart nginx"'), { log: [became] }],
  'notify_master is not executable': [
    web('', 'notify_master /etc/up.sh'),
    { log: ["WARNING - script '/etc/up.sh' is not executable for uid:gid 0:0 - disabling.", became] },
    { isListening: false },
  ],
  'the service does not need notify_master': [web('', 'notify_master /etc/mail.sh'), { log: [became] }],
}

test('the reasons why a VIP stays with a dead service', async () => {
  const lines = Object.entries(cases).flatMap(([title, each]) => {
    const [cause = expect.fail()] = explainAll(pairOf(each))
    return [
      `# ${title}`,
      describeWhole(cause),
      ...cause.steps.map(({ label, text }) => `${label}: ${text}`),
      '',
    ]
  })
  expect(lines.join('\n')).not.toContain('secret')
  await expect(lines.join('\n')).toMatchFileSnapshot('stay-wording.txt')
})

describe('a floating address', () => {
  const config = (at: number) => instance({ priority: at, vips: [], more: 'notify_master /etc/move.sh' })
  const diagnoseWith = (holder: string, reports: readonly Report[]) => {
    const facts = pairOf([config, { log: [became] }], reports)
    const layout = { ...facts.layout, floating: [{ address: vip, bound: 'master' } as const] }
    const views = facts.views.map(each => ({ ...each, addresses: each.host === holder ? [vip] : [] }))
    return explainAll({ ...facts, layout, views })[0]?.details
  }
  test('that has not followed the MASTER gets its notify script', () => {
    expect(diagnoseWith('d2', [])?.stay?.notify).toMatchObject({
      program: '/etc/move.sh',
      seconds: 60,
      task: 'address',
    })
  })
  test('stays with a dead service like a VIP', () => {
    expect(diagnoseWith('d1', [refused, dead])?.stay?.reason).toEqual({ kind: 'untracked' })
  })
})

describe('no reason is given', () => {
  const lowered = { log: [...fails, priority(150, 90)] }
  test.for<readonly [string, Case, (readonly Report[])?]>([
    ['while the standby takes over', [web(script('weight -60')), lowered]],
    ['while the instance enters the FAULT state', [web(script()), { log: fails }]],
    [
      'if only the owner has nopreempt',
      [at => web(script('weight -60'), `${track}\n${at === 150 ? 'nopreempt' : ''}`)(at), lowered],
    ],
    [
      'if a whole sync group loses',
      [
        at => web(script('weight -60'), '')(at) + api(at) + group(track),
        { log: [...lowered.log, priority(150, 90, 'API')] },
      ],
    ],
    ['without a log, if the weight is enough', [web(script('weight -60')), { log: 'unreadable' }]],
    ['if keepalived has not loaded its file', [web('', ''), { isEdited: true }]],
    ['if two directors have the VIP', [web('', ''), {}, { roles: { WEB: 'MASTER' } }]],
    ['if nothing points to the owner', [web('', ''), {}], [refused]],
  ])('%s', ([, each, reports]) => {
    const causes = explainAll(pairOf(each, reports))
    expect(causes).not.toEqual([])
    expect(causes.flatMap(({ details }) => details.stay ?? [])).toEqual([])
  })
})

describe('the advice to track the service', () => {
  const adviceOf = (facts: Snapshot) =>
    explainAll(facts)[0]?.steps.find(({ label }) => label === 'for the next failover')?.text
  const untracked: Case = [web('', ''), {}]
  test('keeps a standby out of FAULT if a notify script starts its service', () => {
    const facts = pairOf(untracked)
    expect(adviceOf(facts)).toContain('on all directors')
    const services = [{ key, isHeld: false, socket: 'not started' } as const]
    const views = facts.views.map(each => (each.host === 'd2' ? { ...each, services } : each))
    expect(adviceOf({ ...facts, views })).toContain('only on the MASTER')
  })
  test('is missing if a request of the director itself would succeed', () => {
    const more = { about, clients: 'all fail', values: { role: 'holder' } } as const
    const noRoute = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'no-route-back', 'no route', more)
    const facts = pairOf(untracked, [refused, noRoute])
    expect(explainAll(facts)[0]?.details.stay?.reason).toEqual({ kind: 'untracked' })
    expect(adviceOf(facts)).toBeUndefined()
  })
})
