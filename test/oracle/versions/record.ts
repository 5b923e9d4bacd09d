import { mkdirSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isNewer } from '../../../lib/host/keepalived-conf/version.ts'
import { readOptions } from '../../../scripts/options.ts'
import { pack } from '../packed.ts'
import { recordJudgements } from '../recording.ts'
import { record } from './play.ts'
import { versionOf } from './program.ts'
import { scenes } from './scenes/index.ts'

const help = `npm run record -- keepalived PROGRAM [WHAT...]

Writes what a keepalived reports to test/fixtures/versions/VERSION. It needs root.

  PROGRAM        the path of any keepalived
  SCENE...       only these logs: ${Object.keys(scenes).join(', ')}
  health-checks  only the logs of health checks; needs the lab
  dumps          only the state of keepalived with each valid configuration of the oracle; needs the lab
  judgements     only the messages of keepalived -t about the configurations of the oracle
`

/** The scenes mostly wait. */
const atOnce = 6

const [program, ...chosen] = readOptions(help, {}, Infinity).positionals
if (program === undefined) console.log(help)
else await recordAll(program)

async function recordAll(program: string): Promise<void> {
  const version = versionOf(program)
  const folder = fileURLToPath(new URL(`../../fixtures/versions/${version}/`, import.meta.url))
  mkdirSync(folder, { recursive: true })
  const write = (name: string, contents: string | Buffer) => {
    writeFileSync(`${folder}${name}`, contents)
    console.log(`${version}/${name}`)
  }
  const isChosen = (name: string) => chosen.length === 0 || chosen.includes(name)

  const left = Object.entries(scenes).filter(
    ([name, { since }]) => isChosen(name) && !isNewer(since, version),
  )
  const player = async () => {
    for (let next = left.shift(); next !== undefined; next = left.shift()) {
      const [name, scene] = next
      write(`${name}.log`, await record(scene, program))
    }
  }
  await Promise.all(Array.from({ length: atOnce }, player))
  process.env.LAB_KEEPALIVED = program
  if (isChosen('health-checks')) {
    const { recordHealthChecks } = await import('./health-checks.ts')
    for await (const [name, log] of recordHealthChecks()) write(`${name}.log`, log)
  }
  // The valid configurations use keywords that older versions lack.
  if (isChosen('dumps') && !isNewer('2.3.0', version)) {
    const { recordDumps } = await import('./dumps.ts')
    write('dumps.json.br', pack(await recordDumps()))
  }
  if (isChosen('judgements')) write('judgements.json.br', pack(await recordJudgements(program, version)))
}
