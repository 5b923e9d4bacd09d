import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findOutputs, readMoment, share } from '../../lib/cluster/collect/shared.ts'
import { checksum } from '../../lib/host/data/checksum.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { startDeadline } from '../../lib/plugin/run/clock.ts'
import { AbortableSignal } from '../../lib/plugin/run/signal.ts'
import { bundleQuick, quickScripts, root } from '../../scripts/build/bundle.ts'
import { type Run, runBinary, runProgram } from '../support/binary.ts'
import { makeDirectory } from '../support/temporary.ts'

const folder = makeDirectory()
const env = { LVS_CHECKS_CACHE: folder.path }
const site: string = join(root, 'scripts/build/warm-site.yaml')
const cluster: string = `--site ${site} --check-nrpe /bin/false`
const relay: string = `--relay --site ${site} --on 127.0.0.1 --nrpe lvs_director --call check_lvs_director`
const previous: string = '--previous HARD,0,OK,OK,OK,'

/** It prints the name of the script to which the quick one hands over. */
const start: string = `eval(fs.readFileSync(process.argv[1], 'latin1'))(name => name === 'lvs-checks' ? console.log(name) : require(name))`

function runQuick(name: keyof typeof quickScripts, words: string): Promise<Run> {
  return runProgram([process.execPath, '-e', start, join(folder.path, name), ...words.split(' ')], { env })
}

beforeAll(async () => {
  for (const [name, allowed] of Object.entries(quickScripts))
    folder.write(name, await bundleQuick(name, allowed))
  await runBinary('check_lvs_cluster', `${cluster} --shared 600,new`.split(' '), { env })
  const deadline = startDeadline(60, new AbortableSignal())
  const moment = (await readMoment(realProbes, deadline)) ?? expect.fail()
  deadline.stop()
  const write = async (name: string, text: string) =>
    success(folder.write(`user-${process.getuid?.()}/${name}`, text))
  const outputs: string = JSON.stringify([[['check_lvs_director'], 0, 'LVS DIRECTOR OK - fine\n']])
  const probes = { ...realProbes, store: { ...realProbes.store, write } }
  await share(findOutputs({ site, 'ssh-option': [] }, '127.0.0.1'), outputs, moment, probes)
})
afterAll(() => folder[Symbol.dispose]())

// If one of these fails, its code has gained an import(). Add it to quickScripts, unless it writes a file or asks a host.
test.each([
  ['quick-result', `--alarm 2 --about clients ${previous}`, /^LVS CLUSTER OK - No further alarm/],
  ['quick-result', `${relay} --shared 600,HARD,OK`, /^LVS DIRECTOR OK - fine/],
  ['quick-snapshot', `${cluster} --shared 600,HARD,OK`, /share one snapshot/],
  [
    'quick-snapshot',
    `${cluster} --about redundancy --shared 600,HARD,OK ${previous}`,
    /^LVS CLUSTER [A-Z]+ - (?!internal)/,
  ],
] as const)('%s has all code for a generated service (%#)', async (name, words, output) => {
  expect((await runQuick(name, words)).stdout).toMatch(output)
})

test.each([
  ['quick-result', `${relay} --shared 600,SOFT,WARNING`],
  ['quick-result', `${cluster} --shared 600`],
  ['quick-snapshot', `${cluster} --shared 600,SOFT,WARNING`],
] as const)('%s prints nothing if a call needs the whole check (%#)', async (name, words) => {
  expect((await runQuick(name, words)).stdout).toBe('lvs-checks\n')
})

test('the binary then runs the whole check', async () => {
  const words: string[] = `${relay} --shared 600,SOFT,WARNING`.split(' ')
  expect((await runBinary('check_lvs_cluster', words, { env })).stdout).toMatch(
    /^LVS CLUSTER UNKNOWN - NRPE gets no results/,
  )
})

test.each(['', 'shop', '["/etc/lvs-checks/商店.yaml","lvs1"]'])(
  'stored names keep their checksum: %s',
  text => {
    expect(checksum(text)).toBe(crc32(text))
  },
)
