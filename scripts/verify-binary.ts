/**
 * Runs each built check in hostile conditions: without an environment, with variables that disturb Node or OpenSSL,
 * without streams. It must always exit with 0 to 3, print its result in the first line, and leave no files behind.
 * Only a failed write may appear on stderr.
 *
 * All checks share the code that handles the environment. So --sample tries each environment with only a few calls.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { Semaphore } from '../lib/host/probes/semaphore.ts'
import { type BinaryCase, listCalls, listMoreCalls } from './build/binary-cases.ts'
import { bare, type Environment, hostile } from './build/hostile-environments.ts'
import { program } from './build/output.ts'
import { readOptions } from './options.ts'

interface Ended {
  readonly exitCode: number | null
  readonly signal: string | null
  readonly stdout: string
  readonly stderr: string
  readonly files: readonly string[]
}

/** A process that runs longer than this hangs, however busy the machine is. */
const patience = 60_000
const verdict = /^[A-Z][A-Z ]* (OK|WARNING|CRITICAL|UNKNOWN) - \S/
const usage: string = 'node scripts/verify-binary.ts [--sample] [DIR]'
const { values, positionals } = readOptions(usage, { sample: 'flag' }, 1)
const dist = resolve(positionals[0] ?? 'dist')

process.exitCode = await main()

async function main(): Promise<number> {
  const checks = findChecks()
  if (checks.length === 0) {
    process.stderr.write(`verify-binary: no checks in ${dist}, run npm run build first\n`)
    return 2
  }
  const server = createServer((_, response) => response.end('hello')).listen(0, '127.0.0.1')
  await new Promise(done => server.once('listening', done))
  const { port } = server.address() as AddressInfo
  const complaints: string[] = []
  let calls = 0
  const verify = async (environment: Environment) => {
    const found = await verifyEnvironment(environment, checks, String(port))
    calls += found.calls
    complaints.push(...found.complaints)
    const result = found.complaints.length === 0 ? 'ok' : `${found.complaints.length} problems`
    process.stdout.write(`${String(found.calls).padStart(3)} calls, ${result}: ${environment.name}\n`)
  }
  // Many of the calls only wait for a time-out.
  const turns = new Semaphore(3)
  await Promise.all([bare, ...hostile].map(environment => turns.run(() => verify(environment))))
  server.closeAllConnections()
  server.close()
  process.stdout.write(`${complaints.map(line => `${line}\n`).join('')}`)
  process.stdout.write(`${checks.length} checks, ${calls} calls, ${complaints.length} problems\n`)
  return complaints.length === 0 ? 0 : 1
}

function findChecks(): string[] {
  try {
    return readdirSync(dist).filter(name => name.startsWith('check_') && statSync(join(dist, name)).isFile())
  } catch {
    return []
  }
}

async function verifyEnvironment(
  environment: Environment,
  checks: readonly string[],
  port: string,
): Promise<{ calls: number; complaints: string[] }> {
  const isThorough: boolean = environment === bare && !values.sample
  const cases: BinaryCase[] = chooseCases(environment, checks)
  const calls = [...cases, ...(isThorough ? checks.flatMap(listMoreCalls) : [])].flatMap(binaryCase => {
    const argv = binaryCase.argv.map(word => (word === 'PORT' ? port : word))
    const direct = { each: binaryCase, file: join(dist, binaryCase.check), argv }
    const viaProgram = { each: binaryCase, file: join(dist, program), argv: [binaryCase.check, ...argv] }
    return isThorough && cases.includes(binaryCase) ? [direct, viaProgram] : [direct]
  })
  const complaints: string[] = []
  for (const { each, file, argv } of calls) {
    const problem = findProblem(each, environment, await call(file, argv, environment))
    if (problem !== undefined)
      complaints.push(`${environment.name}: ${each.check} ${argv.join(' ')}: ${problem}`)
  }
  return { calls: calls.length, complaints }
}

function chooseCases(environment: Environment, checks: readonly string[]): BinaryCase[] {
  if (environment === bare) return checks.flatMap(listCalls)
  // The further calls of most checks load no other part of Node.js, so one environment is enough for them.
  const cases: BinaryCase[] = checks.flatMap(check =>
    listCalls(check).filter(({ argv }, at) => at === 0 || argv.includes('PORT')),
  )
  if (!values.sample || environment.affectsProbes) return cases
  // Only check_vip_service loads TLS, which reads more variables. The other calls take turns.
  const isAlways = ({ check }: BinaryCase): boolean => check === 'check_vip_service'
  const others: BinaryCase[] = cases.filter(binaryCase => !isAlways(binaryCase))
  const turn: number = hostile.indexOf(environment) % others.length
  return [...cases.filter(isAlways), ...others.slice(turn, turn + 1)]
}

async function call(file: string, argv: readonly string[], environment: Environment): Promise<Ended> {
  const cwd = mkdtempSync(join(tmpdir(), 'verify-'))
  // The shell only redirects the streams: name and environment of the check stay the same.
  const { redirect } = environment
  const words =
    redirect === undefined ? [] : ['-c', `${prepare(redirect)} exec "$0" "$@" ${streams(redirect)}`]
  const child = spawn(
    redirect === undefined ? file : '/bin/sh',
    [...words, ...(redirect ? [file] : []), ...argv],
    {
      cwd,
      env: environment.variables,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: patience,
      killSignal: 'SIGKILL',
    },
  )
  if (environment.deafReader) child.stdout.destroy()
  const ended = new Promise<[number | null, string | null]>((done, fail) => {
    child.once('close', (exitCode, signal) => done([exitCode, signal]))
    child.once('error', fail)
  })
  const stdout = environment.deafReader ? '' : text(child.stdout)
  const [[exitCode, signal], out, err] = await Promise.all([ended, stdout, text(child.stderr)])
  const files = readdirSync(cwd)
  rmSync(cwd, { recursive: true })
  return { exitCode, signal, stdout: out, stderr: err, files }
}

/** `; ulimit -n 24` comes before the call, `<&-` after it. */
function prepare(redirect: string): string {
  return redirect.startsWith(';') ? `${redirect.slice(1)};` : ''
}

function streams(redirect: string): string {
  return redirect.startsWith(';') ? '' : redirect
}

function findProblem(binaryCase: BinaryCase, environment: Environment, ended: Ended): string | undefined {
  const { exitCode, signal, stdout, stderr, files } = ended
  if (signal !== null) return `ended by ${signal}`
  if (exitCode === null || ![0, 1, 2, 3].includes(exitCode))
    return `exit code ${exitCode}: ${stderr.slice(0, 200)}`
  const { failedWrite } = environment
  const expected = binaryCase.exitCodes.map(code => (code === 0 && failedWrite !== undefined ? 3 : code))
  if (!expected.includes(exitCode)) return `exit code ${exitCode}: ${stdout.trim()}`
  if (!(failedWrite ?? /^$/).test(stderr)) return `stderr: ${JSON.stringify(stderr.slice(0, 200))}`
  if (files.length > 0) return `left files: ${files.join(' ')}`
  if (environment.deafReader || environment.redirect?.includes('>')) return undefined
  const lines = stdout.trimEnd().split('\n')
  if (binaryCase.prose) return stdout === '' ? 'no text' : undefined
  if (!verdict.test(lines[0] ?? '')) return `first line ${JSON.stringify(lines[0])}`
  if (binaryCase.oneLine && lines.length > 1) return `${lines.length} lines`
  return undefined
}
