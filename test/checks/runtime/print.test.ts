import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { type Run, runBinary, runProgram } from '../../support/binary.ts'
import { findRefusingPort } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'

const program = fileURLToPath(new URL('../../../dist/lvs-checks', import.meta.url))
const runScript = (script: string, ...words: string[]): Promise<Run> =>
  runProgram(['bash', '--norc', '-c', script, program, ...words])
const full = 'LVS UNKNOWN - cannot write the output: the file system is full\n'

test('a full disk is not a success', async () => {
  expect(await runScript('"$0" explain refused >/dev/full')).toMatchObject({ exitCode: 3, stderr: full })
})

test('an outage keeps its exit code and its diagnosis', async () => {
  const port = `${await findRefusingPort()}`
  const { exitCode, stderr } = await runScript('"$0" check_vip_service -H 127.0.0.1 -p $1 >/dev/full', port)
  expect(exitCode).toBe(2)
  expect(stderr).toContain(`${full}VIP SERVICE CRITICAL`)
})

test('a check reports a full disk although it hides the messages of Node', async () => {
  const { stdout } = await runScript('NODE_USE_SYSTEM_CA=1 "$0" check_vip_ping -V 2>&1 >/dev/full | cat')
  expect(stdout).toContain(full)
})

test('a short write leaves no half file, but earlier content stays', async () => {
  using folder = makeDirectory()
  const [fresh, log] = [folder.write('fresh', ''), folder.write('log', 'earlier\n')]
  const script = 'ulimit -f 1; "$0" docs site-file >$1; echo $?; "$0" docs site-file >>$2; echo $?'
  expect((await runScript(script, fresh, log)).stdout).toBe('3\n3\n')
  expect(readFileSync(fresh, 'utf8')).toBe('')
  expect(readFileSync(log, 'utf8')).toMatch(/^earlier\n/)
})

test('a closed pipe is not a success, but needs no message', async () => {
  const script = 'exec 3> >(true); wait $!; "$0" explain refused >&3'
  expect(await runScript(script)).toMatchObject({ exitCode: 3, stderr: '' })
})

test('status shows its answer although it cannot write the page', async () => {
  const call = `check_vip_service 127.0.0.1 -p ${await findRefusingPort()}`
  const run = await runBinary('lvs-checks', [
    'status',
    '--call',
    call,
    '--html',
    '/no/a.html',
    '--output',
    'json',
  ])
  expect(run).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('its directory does not exist') })
  expect(JSON.parse(run.stdout).state).toBe('CRITICAL')
})

test('a wall screen that cannot print does not end as a success', async () => {
  const { exitCode, stderr } = await runScript('"$0" status --site /no.yaml --every 30s >/dev/full')
  expect([exitCode, stderr]).toEqual([3, full])
})
