/** The first run after an upgrade converts the files of the state directory. It may die, or meet a later format. */

import { spawnSync } from 'node:child_process'
import { chmodSync, cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { occurrencesSchema } from '../../lib/cluster/wire/occurrences.ts'
import { clusterFiles } from '../../lib/cluster/wire/stored-files.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { openStored } from '../../lib/host/state/stored-file.ts'
import { storedFiles } from '../../lib/host/state/stored-files.ts'
import { makeDirectory } from '../support/temporary.ts'
import { listReleasesSince } from './fixtures.ts'
import { locateStored } from './stored/scene.ts'

const lib = join(import.meta.dirname, '../../lib')

afterEach(() => void vi.unstubAllEnvs())

/** A state directory with one file of a release. */
function upgrade(release: string, store: string, start: string) {
  const folder = makeDirectory()
  const own = join(folder.path, `user-${process.getuid?.()}`)
  const source = locateStored(release, store)
  const [found = expect.fail(start)] = globSync(`**/${start}*`, { cwd: source })
  const name = basename(found)
  // root keeps the files that it shares at the top.
  const path = join(start === 'sightings-' && process.getuid?.() === 0 ? folder.path : own, name)
  mkdirSync(own, 0o700)
  cpSync(join(source, found), path)
  chmodSync(path, 0o600)
  vi.stubEnv('LVS_CHECKS_CACHE', folder.path)
  return { ...folder, file: path, key: name.slice(name.indexOf('-') + 1) }
}

const kinds = [
  {
    name: 'clusterFiles.occurrences',
    store: 'store',
    start: 'sightings-',
    open: (key: string) => openStored(clusterFiles.occurrences, key, realProbes, occurrencesSchema),
  },
  {
    name: 'storedFiles.traffic',
    store: 'director/store',
    start: 'traffic-HAProxy',
    open: (key: string) => openStored<never>(storedFiles.traffic, key, realProbes),
  },
]

/** Loads and saves a file in a process that dies in this function of node:fs. A write stops after half of its text. */
function dieIn(step: string, kind: string, key: string) {
  const script = `
    const fs = require('node:fs')
    const write = fs.writeFileSync
    fs.${step} = (file, text) => {
      if ('${step}' === 'writeFileSync') write(file, text.slice(0, text.length / 2))
      process.kill(process.pid, 'SIGKILL')
    }
    const { openStored } = require('${lib}/host/state/stored-file.ts')
    const { storedFiles } = require('${lib}/host/state/stored-files.ts')
    const { clusterFiles } = require('${lib}/cluster/wire/stored-files.ts')
    const { diskStateDirectory: store } = require('${lib}/host/state/on-disk.ts')
    const file = openStored(${kind}, '${key}', { store }, { parse: content => content })
    file.load().then(content => file.save(content))`
  return spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' })
}

describe.each(kinds)('$name', ({ name, store, start, open }) => {
  describe.each(listReleasesSince('0.13.0'))('of %s', release => {
    test.each(['writeFileSync', 'renameSync'])('loses nothing if its first run dies in %s', async step => {
      using host = upgrade(release, store, start)
      const [text, content] = [readFileSync(host.file, 'utf8'), await open(host.key).load()]
      expect(JSON.stringify(content)).toMatch(/"(?:list|buckets)":\[\{/)

      expect(dieIn(step, name, host.key)).toMatchObject({ signal: 'SIGKILL', stderr: '' })
      expect(readFileSync(host.file, 'utf8')).toBe(text)

      const next = open(host.key)
      expect(await next.save((await next.load()) as never)).toBe(true)
      expect(readFileSync(host.file, 'utf8')).toMatch(/^\{"format":2,(?!.*"(?:stretches|lastHarm|harm ))/)
      expect(await open(host.key).load()).toEqual(content)
    })
  })

  test('in a later format is named, and neither removed nor overwritten', async () => {
    using host = upgrade('0.14.0', store, start)
    const content = await open(host.key).load()
    writeFileSync(host.file, '{"format":3,"other":[]}')
    const [loading, saving] = [open(host.key), open(host.key)]
    expect(await loading.load()).toBeUndefined()
    for (const file of [loading, saving]) {
      expect(await file.save(content as never)).toBe(false)
      expect(file.failure?.text).toMatch(/^a later version has saved the file .*, in format 3$/)
    }
    expect(readFileSync(host.file, 'utf8')).toBe('{"format":3,"other":[]}')
  })
})
