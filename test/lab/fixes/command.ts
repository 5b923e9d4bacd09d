/** npm run oracle -- fixes */

import { readOptions } from '../../../scripts/options.ts'
import { stayOffline } from '../../support/offline.ts'
import { describeMissing } from '../../support/requirements.ts'
import { buildGuest } from '../machine/build.ts'
import { chooseScenarios, type Listed, loadScenarios } from '../runner/catalog.ts'
import { Pool } from '../runner/pool.ts'
import { chosen, unreached } from './chosen.ts'
import { listTriedKinds, playTrial } from './try.ts'

const usage: string = `npm run oracle -- fixes [--list] [NAME]...

Follows the first fix of each scenario, or the advice for a healthy cluster. Real clients judge it, also after a failover.
NAME is as in npm run lab. Default: one scenario for each kind of command that changes a host.

  --list   lists the kinds of commands that each scenario tries, and plays nothing`

try {
  const { values, positionals } = readOptions(usage, { list: 'flag' }, Infinity)
  const scenarios: Listed[] = chooseScenarios(
    await loadScenarios('.'),
    positionals.length > 0 ? positionals : chosen,
  )
  if (values.list) await list(scenarios)
  else await tryAll(scenarios)
} catch (error) {
  console.error(`fixes: ${error instanceof Error ? error.message : String(error)}`)
  process.exitCode = 3
}

async function list(scenarios: readonly Listed[]): Promise<void> {
  for (const each of scenarios)
    console.log(`${each.name}: ${(await listTriedKinds(each)).join(', ') || 'no command'}`)
  for (const { kinds, why } of unreached) console.log(`not reached: ${kinds.join(', ')}: ${why}`)
}

async function tryAll(scenarios: readonly Listed[]): Promise<void> {
  const needs = new Set(scenarios.flatMap(({ topology }) => topology.needs))
  if (needs.has('lab')) await buildGuest(console.log)
  const missing: string | undefined = describeMissing([...needs])
  if (missing !== undefined) throw new Error(missing)
  stayOffline()
  await using pool = new Pool()
  for (const scenario of scenarios) {
    const began: number = Date.now()
    const { recording, problems } = await playTrial(pool, scenario).catch(error => ({
      recording: undefined,
      problems: [String(error)],
    }))
    const { outcome = 'failed', note = '', commands = [] } = recording?.followed ?? {}
    console.log(`${outcome}: ${scenario.name}, after ${Math.round((Date.now() - began) / 1000)} s`)
    for (const line of [...commands.map(each => `# ${each}`), note, ...problems].filter(Boolean))
      console.log(line.replace(/^/gm, '  '))
    if (outcome === 'failed') process.exitCode = 2
  }
}
