import { describe, expect, test } from 'vitest'
import { check as driftCheck } from '../../../lib/checks/ipvs-drift/check.ts'
import { check as configCheck } from '../../../lib/checks/keepalived-config/check.ts'
import { check as directorCheck } from '../../../lib/checks/lvs-director/check.ts'
import type { LocalDirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { Check } from '../../../lib/checks/runtime/check.ts'
import type { LogError } from '../../../lib/host/log/parse/event.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { parseOptions } from '../../../lib/plugin/options/parse.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { makeHost } from '../../support/drift.ts'
import { configFiles, mainPath, probesOf, scriptFacts } from '../../support/keepalived-config.ts'
import { applyHabit, harmless, mistakes, plain } from './habits.ts'
import { type Recording, readRecordings } from './recordings.ts'

const recordings: Readonly<Record<string, Recording>> = readRecordings()
const loaded: number = Date.parse('2026-03-01T11:59:00Z')
const peerPath: string = '/var/backups/lvs2.conf'

function recordingOf(name: string): Recording {
  const found: Recording | undefined = recordings[name]
  if (found === undefined) throw new Error(`${name} is not recorded: npm run record -- habits`)
  return found
}

/** The file of the other director is a copy with a lower priority. */
function hostWith(config: string, modified: number = loaded): Probes {
  const peer: string = config.replace(/priority\s+100/, 'priority 90')
  return probesOf({
    configs: {
      [mainPath]: success(configFiles(config, { version: '2.2.7' })),
      [peerPath]: success(configFiles(peer, { version: '2.2.7', path: peerPath })),
    },
    files: { [mainPath]: { modified }, '/bin/true': scriptFacts, '/bin/sh': scriptFacts },
  })
}

async function firstLine(check: Check, argv: readonly string[], probes: Probes): Promise<string> {
  const { stdout } = await run(check, argv, new AbortController().signal, { probes, colour: false })
  return stdout.split('\n', 1).join('')
}

/** What check_lvs_director finds in the log of this recording. */
async function findTroubles({ log }: Recording, host: Probes): Promise<LogError[]> {
  const bytes = Buffer.from(log.map(line => `2026-03-01T11:59:00+00:00 d1 ${line}\n`).join(''))
  const readFileEnd = async (path: string) =>
    path === 'messages' ? success({ bytes, offset: 0, modified: loaded }) : failure('missing', 'no such file')
  const [mode] = directorCheck.modes
  const parsed = parseOptions({ ...commonOptions, ...mode.options }, ['--log', 'messages', '--no-ping'])
  if (!parsed.ok) throw new Error(parsed.problem)
  const { signal } = new AbortController()
  const deadline = { signal, seconds: 10, elapsed: () => 0, today: () => loaded + 1_000 }
  const options = parsed.values as Parameters<typeof mode.gather>[0]
  const { local } = (await mode.gather(options, { ...host, readFileEnd }, deadline)) as {
    local: LocalDirectorFacts
  }
  if (local.log?.ok !== true) throw new Error('the check has not read the log')
  const { lines, troubles, lasting = [] } = local.log.value
  expect(lines).toBe(log.length)
  return [...lasting, ...troubles]
}

async function findErrors(recording: Recording, host: Probes): Promise<string[]> {
  const logErrors: LogError[] = await findTroubles(recording, host)
  return logErrors.filter(({ state }) => state !== 'advice').map(({ text }) => formatPhrase(text))
}

describe.each(Object.entries(harmless))('%s', (name, habit) => {
  const config: string = applyHabit(habit)

  test('works', () => {
    const { hasVip, table } = recordingOf(name)
    expect(hasVip).toBe(true)
    expect(table).toMatch(/^TCP {2}C000020A:0050 rr/m)
    expect(table.match(/-> C00002(?:15|16):0050 +Route/g)).toHaveLength(2)
  })

  test('is at most advice for check_keepalived_config', async () => {
    expect(await firstLine(configCheck, ['--peer', peerPath], hostWith(config))).toMatch(
      /^KEEPALIVED CONFIG OK/,
    )
  })

  test('is not an error in the log, also after the next edit of the file', async () => {
    expect(await findErrors(recordingOf(name), hostWith(config))).toEqual([])
    expect(await findErrors(recordingOf(name), hostWith(`\n${config}`, loaded + 5_000))).toEqual([])
  })

  test('is not a drift', async () => {
    const { probes, argv } = makeHost({ files: { '/proc/net/ip_vs': recordingOf(name).table } })
    const host: Probes = { ...probes, configFiles: hostWith(config).configFiles }
    expect(await firstLine(driftCheck, argv, host)).toMatch(/^IPVS DRIFT OK/)
  })
})

test.each(Object.entries(mistakes))('%s alarms in both checks', async (name, habit) => {
  const host: Probes = hostWith(applyHabit(habit))
  expect(await firstLine(configCheck, [], host)).toMatch(/^KEEPALIVED CONFIG (?:WARNING|CRITICAL)/)
  const errors: string[] = await findErrors(recordingOf(name), host)
  expect(errors).not.toEqual([])
  expect(errors.join()).not.toContain('nat_mask')
})

test.each(['is not running', 'does not answer'])('a mail server that %s is advice', async how => {
  const name = `a mail server that ${how}`
  expect(await findTroubles(recordingOf(name), hostWith(plain))).toMatchObject([
    { id: 'mail-failed', state: 'advice' },
  ])
})

describe('a complaint that the file on the disk does not explain', () => {
  const repaired: string = plain

  test('is an error if keepalived has loaded this file', async () => {
    expect(await findErrors(recordingOf('lb_kind dr'), hostWith(repaired))).toEqual([
      expect.stringContaining('line 21'),
    ])
  })

  test('is an error after an edit too, if keepalived did not know a keyword', async () => {
    expect(await findErrors(recordingOf('a mistyped keyword'), hostWith(repaired, loaded + 5_000))).toEqual([
      expect.stringContaining('lb_allgo'),
    ])
  })
})
