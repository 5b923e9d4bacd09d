/** `npm run test:prepare [-- TIER...]` installs and downloads everything that these tiers of tests need. Default: all. */

import { execFileSync, spawnSync } from 'node:child_process'
import { findProgram } from '../lib/host/probes/programs/command.ts'
import { type Requirement, requirements, requirementsOfTier } from '../test/support/requirements.ts'
import { readOptions } from './options.ts'

const { positionals } = readOptions('npm run test:prepare [-- TIER...]', {}, Infinity)
const tiers: string[] = positionals.length > 0 ? positionals : Object.keys(requirementsOfTier)
const needed = new Set<string>(
  tiers.flatMap(tier => requirementsOfTier[tier] ?? fail(`unknown tier '${tier}'`)),
)
const all: [string, Requirement][] = Object.entries(requirements).filter(([name]) => needed.has(name))
const packages: string[] = [...new Set(all.flatMap(([, each]) => each.packages ?? []))]

if (process.getuid?.() !== 0) fail('Run this command as root: it installs packages.')
if (findProgram('apt-get') === undefined)
  fail(`This command needs Debian. It installs: ${packages.join(' ')}`)

const toInstall: string[] = listUninstalled()
if (toInstall.length > 0 || listDownloads().length > 0) runApt('update')
if (toInstall.length > 0) {
  console.log(`installing ${toInstall.join(' ')}`)
  // A machine of CI lives for one run, so dpkg need not wait for the disk after each file.
  const quick = process.env.CI === 'true' ? ['-o', 'Dpkg::Options::=--force-unsafe-io'] : []
  runApt('install', '--no-install-recommends', ...quick, ...toInstall)
}
const failures = await Promise.all(listDownloads().map(download))
if (failures.some(Boolean)) fail(failures.filter(Boolean).join('\n'))
console.log(`Everything is ready for ${tiers.map(tier => `npm run test:${tier}`).join(', ')}.`)

function listUninstalled(): string[] {
  const format = '--showformat=${Package} ${db:Status-Status}\n'
  const lines = execFileSync('dpkg-query', ['--show', format], { encoding: 'utf8' }).split('\n')
  return packages.filter(name => !lines.includes(`${name} installed`))
}

function listDownloads(): [string, Requirement][] {
  return all.filter(([, each]) => each.download !== undefined && !each.met())
}

/** Returns the reason if the download fails. */
async function download([name, requirement]: [string, Requirement]): Promise<string | undefined> {
  console.log(`downloading the files for ${name}`)
  try {
    await requirement.download?.()
    return requirement.met() ? undefined : `${name} is still missing after its download`
  } catch (error) {
    return `cannot download the files for ${name}: ${error instanceof Error ? error.message : error}`
  }
}

function runApt(...words: readonly string[]): void {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const { status } = spawnSync('apt-get', ['-qq', ...words], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  if (status !== 0) fail(`apt-get ${words[0]} has failed`)
}

function fail(text: string): never {
  console.error(text)
  process.exit(1)
}
