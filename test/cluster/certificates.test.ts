import { describe, expect, test } from 'vitest'
import { renderFiles } from '../../lib/cluster/commands/objects/write/render.ts'
import type { ClusterOptions } from '../../lib/cluster/load/options/options.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { addSavedCertificates } from '../../lib/cluster/save/certificates.ts'
import { readSavedSnapshot, writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { checks, pair, siteOf } from '../support/plan.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { withCertificates } from './certificates.ts'
import { renderMetrics, unreadable } from './metrics/scenes.ts'
import { ask } from './pager/support.ts'
import { healthy, recorded } from './support.ts'

const day = 86_400_000
const all = (days: number) => ({ vip: days, r1: days, r2: days })
const outage = { vip: 'refused', r1: 'refused', r2: 'refused' } as const

function tell(snapshot: Snapshot): string {
  const { state, line } = ask(snapshot, '--certificates', 'only')
  return `${state} - ${line}`
}

const askAbout = (about: string, snapshot: Snapshot) =>
  ask(snapshot, '--about', about, '--certificates', 'ignore')

/** The directors serve port 443 themselves, and the certificate of the standby has so many days left. */
function withStandby(days: number, doesHurt = false): Snapshot {
  const key = 'TCP 192.0.2.10:443'
  const services = healthy.layout.services.map(each =>
    each.key === key ? { ...each, scheduler: undefined, servers: [] } : each,
  )
  const answer = (host: string, left: number) =>
    ({ host, key, from: 'agent', certificateEnd: healthy.ended + left * day }) as const
  const problem = { rule: 'certificate-expires', symptom: 'certificate', doesHurt } as const
  const direct = [answer('d1', 80.5), { ...answer('d2', days), problem }]
  return withCertificates({ vip: 80.5 }, { ...healthy, layout: { ...healthy.layout, services }, direct })
}

describe('--certificates only', () => {
  test.each([
    [
      all(80.5),
      'OK - No certificate needs a renewal yet. The certificate of www.example.com at 192.0.2.10:443 expires in 80 days',
    ],
    [
      all(9.5),
      'WARNING - The certificate of www.example.com at 192.0.2.10:443 expires in 9 days. Renew it, and reload the service',
    ],
    [all(6.5), expect.stringMatching(/^CRITICAL - .* expires in 6 days\. /)],
    [all(-3.5), expect.stringMatching(/^CRITICAL - .* expired 3 days ago\. /)],
    [
      { ...all(80.5), r2: 9.5 },
      'WARNING - The certificate of www.example.com on r2 expires in 9 days. Copy the newer one from r1, and reload the service',
    ],
    [
      { vip: { issuer: 9.5 } },
      expect.stringMatching(/^WARNING - The intermediate certificate of .* expires in 9 days/),
    ],
    [{ ...all(80.5), r2: 'refused' }, expect.stringMatching(/^OK - .* \(not checked: r2\)$/)],
    [outage, 'UNKNOWN - The check cannot see the certificate of 192.0.2.10:443'],
  ] as const)('%j', (seen, expected) => {
    expect(tell(withCertificates(seen))).toEqual(expected)
  })

  test('it names a standby', () => {
    expect(tell(withStandby(9.5))).toMatch(/^WARNING - The certificate of www.example.com on d2 .* from d1, /)
  })

  test('the thresholds and --state of the service count', () => {
    expect(tell(withCertificates(all(20), healthy, '-C', '30,21'))).toMatch(/^CRITICAL/)
    expect(tell(withCertificates(all(3), healthy, '--state', 'certificate-expires=warning'))).toMatch(
      /^WARNING/,
    )
  })

  test('a saved snapshot has the same answer', () => {
    const snapshot = withStandby(9.5)
    const read = readSavedSnapshot(writeSavedSnapshot({ snapshot }))
    expect(read.ok && tell(read.value.snapshot)).toBe(tell(snapshot))
  })

  test('an outage neither begins nor ends the alarm, but a confirmation ends it', async () => {
    const files = new Map<string, string>()
    const probes = { store: makeStateDirectory(files) } as Probes
    const options = { site: '/etc/shop.yaml', config: [], 'ssh-option': [] } as unknown as ClusterOptions
    const run = async (snapshot: Snapshot) => tell(await addSavedCertificates(snapshot, options, probes))
    const later = (days: number, snapshot = healthy): Snapshot => ({
      ...snapshot,
      ended: healthy.ended + days * day,
    })
    await run(withCertificates(all(80.5)))
    expect(await run(withCertificates(outage, later(0.25)))).toMatch(
      /^OK - The check cannot see .* as seen 6 h ago$/,
    )
    await run(withCertificates({ ...all(80.5), r2: 12.5 }))
    expect(await run(later(1, unreadable))).toMatch(
      /^WARNING - .* on r2 expires in 11 days, as seen 24 h ago\. /,
    )
    const withoutR2 = { ...all(80.5), r2: 'refused' } as const
    expect(await run(withCertificates(withoutR2, later(2)))).toMatch(/^WARNING/)
    expect(await run(withCertificates(withoutR2, later(9)))).toMatch(/^CRITICAL - .* as seen 9 days ago/)
    const confirmed = { ...later(10), occurrences: { list: [], confirmed: later(10).ended } }
    expect(await run(withCertificates(withoutR2, confirmed))).toMatch(/^OK - .*not checked: r2/)
    for (const name of files.keys()) files.set(name, '[{')
    expect(await run(withCertificates(outage, later(10)))).toMatch(/^UNKNOWN/)
  })
})

describe('--certificates ignore', () => {
  test.each([
    ['all servers', withCertificates(all(3))],
    ['one real server', withCertificates({ ...all(80), r2: 9 })],
    ['the standby', withStandby(9)],
  ])('Redundancy only reports the certificate of %s without this option', (_, snapshot) => {
    expect(ask(snapshot, '--about', 'redundancy').state).toBe('WARNING')
    expect(askAbout('redundancy', snapshot).state).toBe('OK')
  })

  test('the certificate hides no other fault of the same service', () => {
    const refusing = (days: number) => withCertificates({ ...all(days), r2: 'refused' })
    expect(askAbout('redundancy', refusing(3))).toEqual(askAbout('redundancy', refusing(80)))
    expect(askAbout('clients', refusing(3))).toEqual(askAbout('clients', refusing(80)))
    expect(askAbout('redundancy', withCertificates(all(3), recorded('keepalived-stopped'))).line).toContain(
      'keepalived',
    )
  })

  test('an expired certificate stays a fault', () => {
    expect(askAbout('clients', withCertificates(all(-3))).state).toBe('CRITICAL')
    expect(askAbout('redundancy', withStandby(-3, true)).state).toBe('WARNING')
  })
})

test('an unknown issuer is a risk, and affects no client', () => {
  const snapshot = withCertificates({ vip: 'private', r1: 'private', r2: 'private' }, healthy, '--any-name')
  expect(askAbout('clients', snapshot).state).toBe('OK')
  expect(askAbout('redundancy', snapshot).state).toBe('WARNING')
})

test('in the metrics, a certificate ends with its issuer', () => {
  const text = renderMetrics(withCertificates({ vip: { issuer: 9 } }))
  const ends = text.match(/(?<=^lvs_\w*certificate_expiry.*\} ).*/gm)?.map(Number)
  expect(ends).toEqual(Array(2).fill((healthy.ended + 9 * day) / 1000))
})

describe('the generated objects', () => {
  const tls = 'services: { "192.0.2.10:443": { check: https } }\n'
  const own = `${tls}notify: { redundancy: { contacts: { groups: [web] }, period: workhours } }`
  function find(format: 'nagios' | 'icinga2', yaml: string, pattern: RegExp): string[] {
    const plan = makeClusterPlan(pair, siteOf(yaml), { site: '/etc/shop.yaml' })
    const [, objects] = renderFiles(format, plan, siteOf(yaml), checks)
    return objects?.text.split('\n\n').filter(each => pattern.test(each)) ?? []
  }

  test('Nagios repeats the mail daily, to the contacts of Redundancy', () => {
    const [service = ''] = find('nagios', own, /Certificates/)
    expect(service).toMatch(/--certificates only --shared '70,/)
    expect(service).toMatch(
      /notifications_enabled +1\n.*contact_groups +web\n +notification_period +workhours\n/s,
    )
    expect(service).toMatch(/notification_interval +1440\n +notification_options +w,c,r\n/)
    expect(
      find('nagios', own, /--certificates ignore/).map(each => /description +(.*)/.exec(each)?.[1]),
    ).toEqual(['Clients', 'Redundancy'])
  })

  test.each([
    [own, /^object Notification.*"web".*"workhours".*states = \[ OK, Warning, Critical \]/s],
    [tls, /^template Notification \S+ default /],
  ])('so does Icinga 2: %s', (yaml, expected) => {
    expect(find('icinga2', yaml, /"Certificates".*interval = 86400s/s)).toEqual([
      expect.stringMatching(expected),
    ])
  })

  test('without TLS, nothing changes', () => {
    const plain = 'services: { "192.0.2.10:443": { check: tcp }, "192.0.2.11:443": { check: tcp } }'
    expect(find('nagios', plain, /certificates/i)).toEqual([])
  })
})
