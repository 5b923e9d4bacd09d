import { cpSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Format } from '../../lib/cluster/commands/objects/files.ts'
import { readEarlierOutput } from '../../lib/cluster/commands/objects/publish/earlier-output.ts'
import { previewPublication } from '../../lib/cluster/commands/objects/publish/publish.ts'
import { renderFiles } from '../../lib/cluster/commands/objects/write/render.ts'
import { withoutCommand } from '../cluster/commands/objects/classic/support.ts'
import { runBinary } from '../support/binary.ts'
import { checks, pair, siteOf as parseSite, planOf } from '../support/plan.ts'
import { makeDirectory } from '../support/temporary.ts'
import { clusters, fixtures, listClassicWords, promisedReleases, readFiles, siteOf } from './fixtures.ts'
import { generate } from './generate.ts'
import { listNames } from './object-names.ts'
import { listWithoutStep, readSteps, stepAdvice } from './upgrade-steps.ts'

const allFormats = ['nagios', 'icinga2', 'nrpe', 'sudoers'] satisfies Format[]

/** A configuration whose folder conf.d has the files of a release. */
function prepare(format: Format, release: string) {
  const top = makeDirectory()
  const folder = join(top.path, 'conf.d')
  mkdirSync(folder)
  cpSync(join(fixtures, release, format), folder, { recursive: true })
  const upgrade = (cluster: string) =>
    generate(format, cluster, readEarlierOutput({ folder, cluster, format }))
  return { ...top, folder, upgrade }
}

describe.each(promisedReleases)('the files of %s', release => {
  test.each([...allFormats, 'prometheus', 'grafana'] as const)(
    '%s: they can be replaced, and each name stays or has a step',
    async format => {
      using old = prepare(format, release)
      const kept = new Set<string>()
      for (const cluster of clusters) {
        const files = await old.upgrade(cluster)
        expect(previewPublication({ folder: old.folder, cluster, format, files }).refused).toEqual([])
        for (const name of listNames(format, files)) kept.add(name)
      }
      const removed: string[] = listNames(format, readFiles(old.folder)).filter(name => !kept.has(name))
      expect(listWithoutStep(removed, readSteps(release)), stepAdvice).toEqual([])
    },
  )
})

describe.each(promisedReleases)('the files of %s for the six checks', release => {
  test.each(['nagios', 'icinga2'] as const)('%s: --classic replaces each of them', async format => {
    using old = makeDirectory()
    using empty = makeDirectory()
    cpSync(join(fixtures, release, 'classic', format), old.path, { recursive: true })
    const texts: Record<string, string>[] = []
    for (const { path } of [old, empty]) {
      expect(await runBinary('lvs-checks', listClassicWords(format, path))).toMatchObject({ exitCode: 0 })
      texts.push(withoutCommand(Object.fromEntries(readFiles(path).map(file => [file.path, file.text]))))
    }
    expect(texts[0]).toEqual(texts[1])
  })

  test('the basket for Icinga Director keeps each object and its UUID, or has an upgrade step', () => {
    const [before, today] = [
      join(fixtures, release, 'basket.json'),
      join(import.meta.dirname, '../../nagios-cfg/icinga-director/basket-1.11.json'),
    ].map(listBasketObjects)
    const removed: string[] = before?.filter(name => !today?.includes(name)) ?? []
    expect(listWithoutStep(removed, readSteps(release)), stepAdvice).toEqual([])
  })
})

/** The key of a data field is only a number within one basket. */
function listBasketObjects(path: string): string[] {
  const basket: Record<string, Record<string, { varname?: string; uuid?: string }>> = JSON.parse(
    readFileSync(path, 'utf8'),
  )
  return Object.entries(basket).flatMap(([type, objects]) =>
    Object.entries(objects).map(([key, { varname = key, uuid = '' }]) => `${type} ${uuid} ${varname}`),
  )
}

test('each setting of a site file of format 1 has its effect', async () => {
  const texts = async (format: Format) =>
    (await generate(format, 'every-key')).map(({ path, text }) => path + text).join()
  const expected = {
    nagios: [
      'www',
      '/login',
      '-w 2',
      '-p 7',
      '-t 8',
      'my-host',
      'my-service',
      'on-call',
      'network',
      'workhours',
      '5667!41',
      'wiki.example.org',
      '/var/backups/lvs2.conf',
      'TCP 443',
    ],
    icinga2: [
      'zones.d/dmz/',
      'zones.d/everywhere/',
      'satellite1',
      '5664',
      'centre',
      '90s',
      '30s',
      'max_check_attempts = 4',
    ],
    nrpe: ['/opt/plugins/check_lvs_director -i lvs1', '192.0.2.5'],
    sudoers: ['monitor ALL='],
  }
  for (const format of allFormats) {
    const text = await texts(format)
    expect(expected[format].filter(each => !text.includes(each))).toEqual([])
  }
  expect(await texts('nagios')).not.toMatch(
    /TCP 25|command.*--realserver|define host \{\n.*\n +host_name +web1/,
  )
})

test('a command that only just fits into a line of NRPE is still accepted', () => {
  const yaml = `options: { check_lvs_director: { log: /${'x'.repeat(1_960)} } }`
  const [file] = renderFiles('nrpe', planOf(pair, yaml), parseSite(yaml), checks)
  expect(file?.text).toContain('command[lvs_director]=/usr/lib/nagios/plugins/check_lvs_director --log /xxx')
  expect(file?.text).not.toMatch(/^.{2047}/m)
})

describe('directors that share a file with @ID lines', () => {
  const shared = readFileSync(join(siteOf('mail'), '../mail.conf'), 'utf8').replace(
    '@mx2 priority 100',
    '$&\n@mx2 unicast_src_ip 127.0.0.3\n@mx2 unicast_peer {\n@mx2 127.0.0.2\n@mx2 }',
  )
  const objects = async (directors: string) => {
    using folder = makeDirectory()
    for (const name of ['both', 'mx1', 'mx2']) folder.write(`${name}.conf`, shared)
    const site = folder.write('site.yaml', `monitoring: [127.0.0.1]\ndirectors: [${directors}]`)
    return await runBinary('lvs-checks', [
      'objects',
      'nagios',
      '--offline',
      '--site',
      site,
      '--main',
      folder.write('main', ''),
    ])
  }

  test.each([
    ['their names', '{ name: mx1, config: both.conf }, { name: mx2, config: both.conf }'],
    [
      'their host names',
      '{ name: mx1.example.org, config: both.conf }, { name: mx2.example.org, config: both.conf }',
    ],
    ['the names of their copies', '{ config: mx1.conf }, { config: mx2.conf }'],
  ])('%s show which lines are for whom', async (_, directors) => {
    const { exitCode, stdout, stderr } = await objects(directors)
    expect([exitCode, stderr.includes('has lines for')]).toEqual([0, false])
    expect(stdout).toMatch(/host_name +mx2.*\n.*\n +address +127\.0\.0\.3/)
  })

  test('the comparison of the copies gets both ids, but an agent knows its own', async () => {
    const director = (name: string) => `{ name: ${name}, config: both.conf, copy: /${name} }`
    expect((await objects(`${director('mx1')}, ${director('mx2')}`)).stdout).toContain('-i mx1 --peer-id mx2')
    expect((await generate('nrpe', 'mail'))[0]?.text).not.toMatch(/config-id| -i /)
  })

  test('another name is accepted, with the advice to name the id', async () => {
    const { exitCode, stderr } = await objects('{ name: left, address: 127.0.0.2, config: both.conf }')
    expect(exitCode).toBe(0)
    expect(stderr).toContain('both.conf has lines for mx1 and mx2, but none for left')
  })

  test('a mistyped id is refused', async () => {
    const { exitCode, stdout } = await objects('{ name: mx1, config-id: mx3, config: both.conf }')
    expect([exitCode, stdout]).toEqual([3, expect.stringContaining('but none for mx3')])
  })
})
