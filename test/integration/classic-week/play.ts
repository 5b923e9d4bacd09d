/** The parts that both plays of the week have. */
import { expect } from 'vitest'
import { expectStates } from '../../docs/monitoring-system.ts'
import { Administrator } from './administrator.ts'
import {
  expectAllChecked,
  expectGreen,
  expectOwnNrpe,
  expectSameHistory,
  type Results,
  takeMails,
} from './expectations.ts'
import { firstPools, type Pool } from './keepalived.ts'
import { type Name, vip } from './plan.ts'
import { type HostNames, listServices, vipHost } from './services.ts'
import { mailbox, type Site, setPools } from './site.ts'

export const siteFile: string = '/etc/lvs-checks/lvs.yaml'
export const install: string = 'sudo apt-get install -y ./nagios-plugins-lvs_*.deb'
/** The later runs are the same command. */
export const setup: string = 'lvs-checks setup lb-a lb-b --classic --package nagios-plugins-lvs_*.deb'
export const undo: string = 'lvs-checks setup lb-a lb-b --undo'

/** The undo keeps a site file that the user has edited. */
export const renamedSiteFile: RegExp = /^monitor: added file \/etc\/lvs-checks(?:\/lvs\.yaml\.undone)?$/

/** By default, a pool only warns below 50 %, and notifies the administrators of the monitoring system. */
export const settings: string = `contacts: { groups: [shop-team] }
services: { "${vip}:80": { pool: { warning: "80:" } } }`

export class Play {
  readonly site: Site
  readonly admin: Administrator
  pools: readonly Pool[] = firstPools
  /** The last results that were all OK. */
  results: Results = new Map()
  private readonly names: HostNames

  constructor(site: Site, title: string, names: HostNames) {
    this.site = site
    this.admin = new Administrator(site.monitor, `${title}-${site.system.format}`)
    this.names = names
  }

  listServices(): string[] {
    return listServices(this.pools, this.names)
  }

  async changePools(pools: readonly Pool[]): Promise<void> {
    this.pools = pools
    await setPools(this.site.hosts, pools)
  }

  /** Everything is monitored and OK, nothing of the site is lost, and nobody was notified. */
  async expectWell(): Promise<void> {
    const results: Results = await expectGreen(this.site, this.listServices(), this.admin.lastStart)
    this.admin.log(`${results.size} hosts and services are OK`)
    await expectAllChecked(this.site, results)
    await expectSameHistory(this.site, this.results, results)
    this.results = results
    await this.expectUndisturbed()
  }

  async expectUndisturbed(): Promise<void> {
    await expectOwnNrpe(this.site)
    const mails: string[] = takeMails(this.site)
    if (mails.length > 0) this.admin.log(`needless:\n${await this.site.monitor.shell(`cat ${mailbox}.text`)}`)
    expect.soft(mails, 'needless notifications').toEqual([])
  }

  /** Stops one of three or four web servers. Only with both `settings` does shop-team hear about the pool. */
  async expectSettings(server: Name): Promise<void> {
    const { monitor, system, hosts } = this.site
    const pool: string = `${vipHost}!Pool TCP 80`
    const mails: string[] = []
    const waitForMail = async (kind: string, state: number): Promise<void> => {
      const check = async (): Promise<string[]> => {
        await expectStates(monitor, system, { [pool]: state }, new Date(Date.now() + 1000))
        mails.push(...takeMails(this.site))
        return mails.filter(mail => mail.includes(kind) && mail.includes('Pool TCP 80'))
      }
      await expect.poll(check, { interval: 500, timeout: 180_000 }).not.toEqual([])
    }
    const stopped = new Date()
    await hosts[server].shell('systemctl stop nginx')
    await waitForMail('PROBLEM', 1)
    await hosts[server].shell('systemctl start nginx')
    await waitForMail('RECOVERY', 0)
    this.results = await expectGreen(this.site, this.listServices(), stopped)
    mails.push(...takeMails(this.site))
    this.admin.log(`notifications:\n${mails.join('\n')}`)
    // `Health checks` of this server notifies too if it has run often enough meanwhile.
    expect
      .soft(mails.filter(mail => !mail.includes('Health checks')))
      .toEqual([
        expect.stringMatching(/PROBLEM.*Pool TCP 80.*WARNING.* shop-team@example.org$/i),
        expect.stringMatching(/RECOVERY.*Pool TCP 80.* shop-team@example.org$/),
      ])
  }
}
