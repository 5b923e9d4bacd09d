import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { stripVTControlCharacters } from 'node:util'
import { findStalls } from './stalls.ts'
import type { GateStep } from './steps.ts'

export interface StepResult {
  readonly name: string
  readonly outcome: 'passed' | 'FAILED' | 'not run'
  readonly seconds: number
  /** The beginning of Vitest's report about failed tests. */
  readonly failures?: string
  /** The lines about stalls of the machine. */
  readonly stalls?: readonly string[]
}

export interface GateEnvironment {
  print(text: string | Buffer): void
  /** Ends the steps that run, and starts no other one. */
  readonly signal: AbortSignal
}

/** A failure stops only the steps that need the failed one, so one run shows every fault. */
export async function runStages(
  stages: readonly (readonly GateStep[])[],
  around: GateEnvironment,
): Promise<StepResult[]> {
  const results: StepResult[] = []
  const hasPassed = (name: string) =>
    results.some(result => result.name === name && result.outcome === 'passed')
  for (const stage of stages) {
    // Only the first step prints at once, so that the lines of the steps do not mix.
    const kept: (string | Buffer)[][] = stage.map(() => [])
    const running = stage.map((step, at): StepResult | Promise<StepResult> => {
      const print = at === 0 ? around.print : (text: string | Buffer) => void kept[at]?.push(text)
      return !around.signal.aborted && (step.needs ?? []).every(hasPassed)
        ? runStep(step, { print, signal: around.signal })
        : { name: step.name, outcome: 'not run', seconds: 0 }
    })
    results.push(...(await Promise.all(running)))
    for (const text of kept.flat()) around.print(text)
  }
  return results
}

async function runStep(
  { name, about, script }: GateStep,
  { print, signal }: GateEnvironment,
): Promise<StepResult> {
  const began = performance.now()
  print(`== ${name}: ${about}\n`)
  const child = spawn('bash', ['-ec', `exec 2>&1\n${script}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
  })
  const output: Buffer[] = []
  child.stdout.on('data', print).on('data', (text: Buffer) => output.push(text))
  // After SIGTERM, Vitest may compute for ever if its folder is gone.
  const end = () => child.pid !== undefined && child.exitCode === null && process.kill(-child.pid, 'SIGKILL')
  signal.addEventListener('abort', end)
  const [exitCode] = await once(child, 'close')
  signal.removeEventListener('abort', end)
  const seconds = (performance.now() - began) / 1000
  const outcome = exitCode === 0 ? 'passed' : 'FAILED'
  print(`== ${name}: ${outcome} after ${formatTime(seconds)}\n\n`)
  const text: string = stripVTControlCharacters(`${Buffer.concat(output)}`)
  return {
    name,
    outcome,
    seconds,
    stalls: findStalls(text),
    ...(exitCode !== 0 && { failures: findFailures(text) }),
  }
}

function findFailures(output: string): string {
  const reports: string[] = output.split(/^(?= FAIL )/m).slice(1, 4)
  return reports.map(report => report.split('\n', 15).join('\n').slice(0, 1_500)).join('\n')
}

export function formatTime(seconds: number): string {
  const whole = Math.round(seconds)
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`
}
