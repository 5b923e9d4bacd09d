/** `.ci/run` starts this in its clean checkout. The first word is the number of seconds that the checkout has taken. */
import { formatTime, runStages } from './run.ts'
import { chooseStages, stages } from './steps.ts'

const [checkoutSeconds = '0', ...words] = process.argv.slice(2)

try {
  if (words.includes('--list')) listSteps()
  else process.exitCode = await runGate()
} catch (error) {
  console.error(`gate: ${error instanceof Error ? error.message : error}`)
  process.exitCode = 2
}

function listSteps(): void {
  console.log('.ci/run [--all | STEP...]\n')
  for (const { name, about, isSlow } of stages.flat())
    console.log(`  ${name.padEnd(14)}${about}${isSlow ? ' (with --all)' : ''}`)
}

async function runGate(): Promise<number> {
  const stop = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop.abort())
  const results = await runStages(chooseStages(words), {
    print: text => process.stdout.write(text),
    signal: stop.signal,
  })
  // A CI service may keep only the end of the log.
  for (const { name, failures } of results) if (failures) console.log(`== ${name}:\n${failures}\n`)
  for (const { name, stalls = [] } of results) for (const line of stalls) console.log(`== ${name}: ${line}`)
  for (const { name, outcome, seconds } of results)
    console.log(`${name.padEnd(14)}${formatTime(seconds).padStart(5)}  ${outcome}`)
  const hasPassed = results.every(({ outcome }) => outcome === 'passed')
  const time = formatTime(Number(checkoutSeconds) + process.uptime())
  console.log(`== the gate has ${hasPassed ? 'passed' : 'FAILED'} after ${time}`)
  return hasPassed ? 0 : 1
}
