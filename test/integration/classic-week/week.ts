/** A site begins with the six checks, changes its cluster, and takes everything back. */
import { expect } from 'vitest'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import {
  expectGreen,
  expectSameHistory,
  listTouchedHosts,
  listUnnamedChanges,
  type Snapshots,
  takeSnapshots,
} from './expectations.ts'
import { firstPools, type Pool } from './keepalived.ts'
import { ownServices } from './own-objects.ts'
import type { Name } from './plan.ts'
import { install, Play, renamedSiteFile, settings, setup, siteFile, undo } from './play.ts'
import type { Site } from './site.ts'

/** Returns the number of commands for each task. */
export async function playWeek(site: Site): Promise<string> {
  const play = new Play(site, 'week', { app1: 'shop-app-01' })
  play.results = await expectGreen(site, ownServices)
  const before: Snapshots = await setUp(play)
  await changeSettings(play)
  await changeCluster(play)
  await play.expectSettings('app4')
  await undoAll(play, before)
  return play.admin.describeCounts()
}

/** The plan names this package, but not the work of its install script. */
const ofNrpePackage: RegExp = /^lb-b: added .*(?:nagios-nrpe-server|\/var\/lib\/nagios$)/

/** Returns the state of all hosts after the installation of the package on the monitoring host. */
async function setUp(play: Play): Promise<Snapshots> {
  const { admin, site } = play
  const task: string = 'from the package to green services, with a dry run'
  admin.begin(task)
  await admin.type(install)
  const before: Snapshots = await takeSnapshots(site)
  await admin.type(`${setup} --dry-run`)
  expect.soft(await listUnnamedChanges(site, before), 'after the dry run').toEqual([])

  const screen: string = await admin.type(setup)
  await play.expectWell()
  expect(admin.counts.get(task)).toBeLessThanOrEqual(3)
  const unnamed: string[] = await listUnnamedChanges(site, before, screen)
  expect
    .soft(
      unnamed.filter(change => !ofNrpePackage.test(change)),
      'changes beyond the plan',
    )
    .toEqual([])
  return before
}

async function changeSettings(play: Play): Promise<void> {
  const { admin, site } = play
  admin.begin('set a threshold and a contact')
  await admin.type(`echo ${quoteWord(settings)} | sudo tee -a ${siteFile}`)
  expect.soft(await listTouchedHosts(site, () => admin.type(setup))).toEqual([])
  await play.expectWell()
  await play.expectSettings('app3')
}

interface Change {
  readonly task: string
  readonly pools: readonly Pool[]
  /** The hosts on which the setup must write files. */
  readonly touched: readonly Name[]
}

const web: Pool = { port: 80, servers: ['app1', 'app2', 'app3', 'app4'] }
const api: Pool = { port: 8080, servers: ['app1', 'app4'] }

const changes: readonly Change[] = [
  { task: 'add a real server', pools: [web], touched: ['app4'] },
  { task: 'add a virtual server', pools: [web, api], touched: ['app1', 'app4'] },
  { task: 'add a sorry server', pools: [{ ...web, sorry: 'sorry' }, api], touched: ['sorry'] },
  {
    task: 'remove a real server',
    pools: [{ port: 80, servers: ['app1', 'app2', 'app4'], sorry: 'sorry' }, api],
    touched: ['app3'],
  },
]

async function changeCluster(play: Play): Promise<void> {
  const { admin, site } = play
  const readSiteFile = (): Promise<string> => site.monitor.shell(`cat ${siteFile}`)
  const edited: string = await readSiteFile()
  for (const { task, pools, touched } of changes) {
    admin.begin(task)
    await play.changePools(pools)
    expect.soft(await listTouchedHosts(site, () => admin.type(setup)), task).toEqual(touched)
    await play.expectWell()
  }
  expect.soft(await readSiteFile()).toBe(edited)
}

const mayStay: readonly RegExp[] = [
  renamedSiteFile,
  // A purge of Debian's NRPE keeps its user.
  /^(?:lb-b|app4|sorry): added (?:user nagios|group nagios|file \/var\/lib\/nagios)$/,
]

async function undoAll(play: Play, before: Snapshots): Promise<void> {
  const { admin, site } = play
  admin.begin('undo')
  await admin.type(undo)
  await expectSameHistory(site, play.results, await expectGreen(site, ownServices))
  await play.expectUndisturbed()

  // The test takes back the administrator's own changes.
  await play.changePools(firstPools)
  const left: string[] = await listUnnamedChanges(site, before)
  expect.soft(left.filter(change => !mayStay.some(pattern => pattern.test(change)))).toEqual([])
}
