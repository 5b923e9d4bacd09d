/** Today's code reads what the setup of a release has left. Only root runs the record of an agent and the units: see setup-upgrade.slow.test.ts. */
import { existsSync, readFileSync } from 'node:fs'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { readAllowed } from '../../../lib/checks/runtime/privileged-helper/settings.ts'
import type { NamedDirector } from '../../../lib/cluster/commands/setup/directors.ts'
import { locateRecords, readSetupRecord, sharedRecords } from '../../../lib/cluster/commands/setup/record.ts'
import { planServeUndo } from '../../../lib/cluster/commands/setup/serve.ts'
import type { SetupSession } from '../../../lib/cluster/commands/setup/session.ts'
import { planSiteUndo } from '../../../lib/cluster/commands/setup/site.ts'
import { planSetupUndo } from '../../../lib/cluster/commands/setup/undo.ts'
import { planReplacement } from '../../../lib/cluster/commands/ssh/plan-replacement.ts'
import { planUndo } from '../../../lib/cluster/commands/ssh/plan-undo.ts'
import { listSetupKeys } from '../../../lib/cluster/load/file/setup-keys.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { setupKey } from '../../../lib/objects/site/ssh-login.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { askKey } from '../../support/restricted-key.ts'
import { listReleasesSince } from '../fixtures.ts'
import { allowedOption, locateHosts, releasesWithHosts } from './scene.ts'

const host = vi.hoisted(() => ({ root: '' }))

// Our paths are fixed, so the functions that read them get those of the fixture.
vi.mock('node:fs', async original => {
  const real: Record<string, (...values: unknown[]) => unknown> = await original()
  const move = (path: unknown): unknown =>
    /^\/(?:etc|var\/lib)\/lvs-checks/.test(`${path}`) ? host.root + path : path
  const readers = ['existsSync', 'openSync', 'opendirSync', 'readdirSync', 'readFileSync', 'statSync'].map(
    name => [name, (path: unknown, ...rest: unknown[]) => real[name]?.(move(path), ...rest)],
  )
  return { ...real, ...Object.fromEntries(readers) }
})

const cluster: string = 'shop0'
const site: string = `/etc/lvs-checks/${cluster}.yaml`
const session = { readText: async (path: string) => readFileSync(path, 'utf8') } as SetupSession

describe.each(releasesWithHosts)('after the setup of %s', release => {
  beforeEach(() => {
    host.root = locateHosts(release, 'monitor')
  })

  test('a second setup knows the choices of the first one', () => {
    expect(readSetupRecord(cluster)).toMatchObject({
      format: 'icinga2',
      folder: '/etc/icinga2/conf.d',
      opensDoor: true,
      hadObjects: false,
      hadAgents: false,
    })
    for (const path of [locateRecords(cluster).reload, sharedRecords.serveSettled])
      expect(existsSync(path), path).toBe(true)
  })

  test('the undo finds serve and the CA', () => {
    expect(planServeUndo(session, cluster)[0]?.details).toContainEqual(
      expect.stringContaining('Remove the CA'),
    )
    expect(readFileSync(sharedRecords.serve, 'utf8')).toBe('lvs-checks@nagios\n')
  })

  test('the undo knows that nobody has changed the site file', async () => {
    const step = await planSiteUndo(session, { path: site, cluster, site: undefined })
    expect(step?.title).toBe(`Remove ${site}.`)
  })

  test('the undo finds each host, although no director answers', async () => {
    const silent = { targets: [], isIncomplete: true, files: [] }
    expect(await planUndo(site, silent, async () => silent, realProbes)).toMatchObject({
      hosts: [{ address: 'shop0-lvs1' }, { address: 'shop0-lvs2' }],
      isIncomplete: false,
    })
  })

  test('the privileged helper still allows its further option', async () => {
    host.root = locateHosts(release, 'director')
    const call: string = `check_lvs_director --${allowedOption}`
    await expect(askKey(call)).rejects.toThrow('does not allow')
    await askKey(call, ...(readAllowed('lvs-checks') ?? []))
  })
})

describe.each(listReleasesSince('0.13.0'))('after %s has begun to replace the key', release => {
  beforeEach(() => {
    host.root = locateHosts(release, 'replacing-monitor')
  })

  test('the checks offer both keys', async () => {
    const describeFile = async (path: string) =>
      existsSync(path) ? success({} as never) : failure('missing', 'it does not exist')
    expect(await listSetupKeys('shop0-lvs2', { ...realProbes, describeFile })).toEqual([
      setupKey,
      `${setupKey}.old`,
    ])
  })

  test('the replacement continues with the host that has the old key', async () => {
    expect(await planReplacement(site, realProbes)).toMatchObject({
      hasBegun: true,
      holders: [{ address: 'shop0-lvs2' }],
    })
  })
})

test.each(listReleasesSince('0.14.0'))('an undo that %s has begun skips the finished host', async release => {
  host.root = locateHosts(release, 'undoing-monitor')
  const directors = ['shop0-lvs1', 'shop0-lvs2'].map(
    name => ({ login: { host: name }, machine: { name }, aliases: [name] }) as unknown as NamedDirector,
  )
  const context = { probes: realProbes, deadline: makeManualDeadline() }
  const ask = (_: unknown, work: (given: typeof context) => unknown): unknown => work(context)
  const undoing = { ...session, program: context, ask } as unknown as SetupSession
  const { steps } = await planSetupUndo(
    undoing,
    {} as never,
    { path: site, cluster, site: undefined },
    directors,
  )
  expect(steps.flatMap(({ title }) => /^Remove the agent from ([\w-]+)/.exec(title)?.[1] ?? [])).toEqual([
    'shop0-lvs2',
  ])
})
