/** Two satellites of Icinga 2.14 watch two clusters. They are set up as docs/site-file.md says, and each stops during an alarm. */
import { copyFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { blocksIn, readPage, stepSeconds } from '../../docs/guide.ts'
import { allowLogins, useCheapKeyExchange } from '../../support/booted-ssh.ts'
import { hideLoad } from '../../support/hosts/host.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'
import {
  backEndAddress,
  type Cluster,
  news,
  shop,
  startBackEnds,
  startDirector,
  startVisitors,
} from './clusters.ts'
import { type Mail, type Result, readMails, readResults, startZone } from './zone.ts'

const patience: number = 300

const addresses = {
  master: backEndAddress,
  lvs1: '192.0.2.2',
  lvs2: '192.0.2.3',
  lvs3: '192.0.2.4',
  satellite1: '192.0.2.5',
  satellite2: '192.0.2.6',
}

/** Only the services that notify are quick, because all hosts share the processors of one machine. */
const pace: string = `check: { interval: 300 }
notify:
  clients: { check: { interval: 12, retry: 6, attempts: 2 } }
  redundancy: { check: { interval: 12, retry: 6, attempts: 2 } }`

const [steps = '', confirmRepair = ''] = blocksIn(readPage('site-file'), 'Satellites')

async function followManual(master: BootedHost, { name, directors }: Cluster): Promise<void> {
  const own: string = steps.replaceAll('shop', name).replace('lvs1 lvs2', directors.join(' '))
  await master.shell(own.replace("echo '", `echo '${pace}\n`), stepSeconds)
}

/** The steps of docs/serve.md for a satellite. Their comments name the host. */
async function startServe(satellite: BootedHost, master: BootedHost): Promise<void> {
  const page: string = readPage('serve')
  const [, request = '', sign = ''] = blocksIn(page, 'Icinga 2')
    .join('')
    .split(/^# .*$/m)
  await satellite.shell(request)
  copyFileSync(satellite.path('/etc/lvs-checks/icinga.csr'), master.path('/tmp/icinga.csr'))
  await master.shell(sign)
  copyFileSync(master.path('/tmp/icinga.crt'), satellite.path('/etc/lvs-checks/icinga.crt'))
  await satellite.shell(blocksIn(page, 'Switch it on').join(''))
}

/** The person on call, who gets the mails of the master. */
class Reader {
  readonly #master: BootedHost
  #read: number = 0

  constructor(master: BootedHost) {
    this.#master = master
  }

  /** Waits for these mails, and then until these satellites have run each service that notifies a few times. No other mail may come. */
  async expectMails(subjects: readonly string[], satellites: readonly BootedHost[]): Promise<void> {
    const listNew = (): Mail[] => readMails(this.#master).slice(this.#read)
    await until(subjects.join(', '), () => listNew().length >= subjects.length || undefined, patience)
    for (let round = 0; round < 3; round++) await this.#untilRound(satellites)
    const mails: Mail[] = listNew()
    this.#read += mails.length
    const texts: string = mails.map(({ subject, text }) => `${subject}: ${text}`).join('\n')
    expect(mails.map(({ subject }) => subject).sort(), texts).toEqual(subjects.toSorted())
    expect(texts).not.toContain('for the next')
  }

  async #untilRound(satellites: readonly BootedHost[]): Promise<void> {
    const since: number = Date.now()
    const names: string[] = satellites.map(({ name }) => name).sort()
    const isComplete = async (): Promise<true | undefined> => {
      const all: Result[] = await readResults(this.#master)
      const notifying: Result[] = all.filter(({ name }) => /!(Clients|Redundancy)/.test(name))
      const sources: string[] = [...new Set(notifying.map(({ source }) => source))].sort()
      return (`${sources}` === `${names}` && notifying.every(({ time }) => time > since)) || undefined
    }
    await until(`new results from ${names}`, isComplete, patience)
  }
}

/** After a long absence, the results that a satellite has missed need their time. A slow link has the same effect. */
async function returnSlowly(satellite: BootedHost, other: BootedHost): Promise<void> {
  await other.shell(`tc qdisc add dev eth0 root handle 1: htb
    tc class add dev eth0 parent 1: classid 1:1 htb rate 240kbit
    tc filter add dev eth0 parent 1: u32 match ip dst ${satellite.address} flowid 1:1`)
  await satellite.shell('systemctl start icinga2; sleep 25')
  await other.shell('tc qdisc delete dev eth0 root')
}

need(...bootNeeds, 'debian13')('a zone with two satellites', () => {
  test('notifies once about each fault and its end, while its satellites come and go', async () => {
    await using network = new Network(systemd, addresses)
    const hosts = await network.bootAll({ system: 'debian-13' })
    const { master, satellite1, satellite2, lvs1, lvs2, lvs3 } = hosts
    const both: BootedHost[] = [satellite1, satellite2]
    await Promise.all(Object.values(hosts).map(hideLoad))
    await startBackEnds(master)
    await Promise.all([startDirector(lvs1, shop), startDirector(lvs2, shop), startDirector(lvs3, news)])
    await allowLogins(master, [...both, lvs1, lvs2, lvs3])
    for (const satellite of both) await allowLogins(satellite, [lvs1, lvs2, lvs3])
    for (const node of [master, ...both]) useCheapKeyExchange(node)
    await startZone(master, both)

    // The other satellite starts each check as a program.
    await startServe(satellite2, master)
    for (const cluster of [shop, news]) await followManual(master, cluster)
    const reader = new Reader(master)
    await reader.expectMails([], both)
    expect(await satellite2.shell('lvs-checks serve --status')).toMatch(/Icinga 2 has sent [1-9]/)
    // Each step below needs this distribution.
    const results: Result[] = await readResults(master)
    expect(Object.fromEntries(results.map(({ name, source }) => [name, source]))).toMatchObject({
      'shop-cluster!Clients': 'satellite1',
      'shop-cluster!Redundancy': 'satellite2',
      'news-cluster!Clients': 'satellite2',
    })

    // The satellite that has reported an outage stops.
    await master.shell('touch /run/news-web-pool')
    await reader.expectMails(['PROBLEM news-cluster!Clients CRITICAL'], both)
    await satellite2.shell('systemctl stop icinga2')
    await reader.expectMails([], [satellite1])

    // It misses a second outage, and the loss of a source. Only a third run in a row reports that loss.
    await master.shell('touch /run/news-api-pool')
    await lvs2.shell('mv /run/haproxy/admin.sock /run/haproxy/away')
    await reader.expectMails(
      ['PROBLEM news-cluster!Clients 2 CRITICAL', 'PROBLEM shop-cluster!Redundancy UNKNOWN'],
      [satellite1],
    )
    await returnSlowly(satellite2, satellite1)
    await reader.expectMails([], both)

    // The other satellite stops, and misses the repairs.
    await satellite1.shell('systemctl stop icinga2')
    await master.shell('rm /run/news-*-pool')
    await lvs2.shell('mv /run/haproxy/away /run/haproxy/admin.sock')
    await reader.expectMails(
      ['news-cluster!Clients', 'news-cluster!Clients 2', 'shop-cluster!Redundancy'].map(
        service => `RECOVERY ${service} OK`,
      ),
      [satellite2],
    )

    // It also misses harm to real clients. After a failover, only the store of satellite2 still shows that.
    await master.shell('touch /run/shop-web-cart')
    await startVisitors(master, shop)
    await reader.expectMails(['PROBLEM shop-cluster!Clients CRITICAL'], [satellite2])
    await master.shell('systemctl stop visitors')
    await lvs1.shell('systemctl stop keepalived')
    await reader.expectMails(['PROBLEM shop-cluster!Redundancy WARNING'], [satellite2])
    await returnSlowly(satellite1, satellite2)
    await reader.expectMails([], both)

    // The alarm ends on one satellite, but stays in the store of the other.
    await satellite1.shell(`${confirmRepair.trim()} || true`)
    await reader.expectMails(['RECOVERY shop-cluster!Clients OK'], both)
    await satellite1.shell('systemctl stop icinga2')
    await reader.expectMails([], [satellite2])
  }, 3_000_000)
})
