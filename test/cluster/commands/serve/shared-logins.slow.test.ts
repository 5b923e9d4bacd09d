import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { SshConnections } from '../../../../lib/cluster/commands/serve/runner/ssh-connections.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'

/** A real sshd that allows one session on each connection. */
async function prepare({
  sockets = 'ssh',
  life,
  more = [],
  lookupSeconds,
}: {
  sockets?: string
  life?: number
  more?: string[]
  /** The time that sshd needs for its first lookup of a key, as with a slow directory. */
  lookupSeconds?: number
} = {}) {
  const folder = makeDirectory()
  const path = (name: string) => join(folder.path, name)
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', path('key')])
  mkdirSync('/run/sshd', { recursive: true })
  const port = 20_000 + Math.floor(Math.random() * 10_000)
  const keys: string =
    lookupSeconds === undefined
      ? `AuthorizedKeysFile ${path('key.pub')}`
      : `AuthorizedKeysFile none\nAuthorizedKeysCommandUser root
    AuthorizedKeysCommand /bin/sh -c "mkdir ${path('asked')} && sleep ${lookupSeconds}; cat ${path('key.pub')}"`
  writeFileSync(
    path('config'),
    `ListenAddress 127.0.0.1:${port}\nHostKey ${path('key')}\n${keys}\nPidFile none
    StrictModes no\nMaxSessions 1\nKexAlgorithms curve25519-sha256\n`,
  )
  const sshd: ChildProcess = spawn('/usr/sbin/sshd', ['-D', '-f', path('config'), '-E', path('log')])
  const readLog = () => (existsSync(path('log')) ? readFileSync(path('log'), 'utf8') : '')
  await until('sshd to listen', () => readLog().includes('listening') || undefined)

  const logged: string[] = []
  const note = (text: string) => void logged.push(text)
  const open = async () => {
    const opened = new SshConnections({ event: note, seldom: note }, life)
    await opened.open(path(sockets))
    return opened
  }
  const connections = await open()
  onTestFinished(async () => {
    await connections.close()
    sshd.kill()
    folder[Symbol.dispose]()
  })
  const settings = [
    ...more,
    'BatchMode=yes',
    'StrictHostKeyChecking=no',
    'UserKnownHostsFile=/dev/null',
    'LogLevel=ERROR',
  ]
  const login = [
    '-F',
    '/dev/null',
    ...settings.flatMap(each => ['-o', each]),
    '-i',
    path('key'),
    '-p',
    `${port}`,
  ]
  const run = async (command: string, seconds = 60) => {
    using deadline = startDeadline(seconds, new AbortController().signal)
    return await connections.run([...login, '--', '127.0.0.1', command], false, deadline)
  }
  /** The process of sshd for the connection. */
  const findServer = async (before = '') => {
    const outcome = await run(`${before}echo $PPID`)
    expect(outcome, readLog()).toMatchObject({ value: { exitCode: 0 } })
    return Number(outcome.ok && outcome.value.stdout)
  }
  return {
    connections,
    open,
    run,
    findServer,
    readLog,
    logged,
    findMaster: () => {
      const socket: string = join(path(sockets), readdirSync(path(sockets))[0] ?? '')
      const words: string[] = ['-F', '/dev/null', '-S', socket, '-O', 'check', 'any']
      return Number(/pid=(\d+)/.exec(spawnSync('ssh', words, { encoding: 'utf8' }).stderr)?.[1])
    },
    listSockets: () => readdirSync(path(sockets)),
  }
}

const untilEnded = (pid: number) =>
  until('its end', () => (existsSync(`/proc/${pid}`) ? undefined : true), 30)

need('sshd', 'root')('the kept connections of serve', () => {
  test('calls share one login, but never at the same time', async () => {
    const { connections, findServer, readLog, listSockets } = await prepare({ sockets: '100% s' })
    const pid = await findServer()
    const [first, second] = await Promise.all([findServer('sleep 1; '), findServer()])
    expect([first, second === pid, await findServer()]).toEqual([pid, false, pid])
    expect(readLog().match(/Accepted/g)).toHaveLength(2)
    expect(readLog()).not.toContain('no more sessions')
    await connections.close()
    await untilEnded(pid)
    expect(listSockets()).toEqual([])
  })

  test('an old connection ends, but finishes its call', async () => {
    const { findServer } = await prepare({ life: 1_000 })
    const pid = await findServer('sleep 2; ')
    await untilEnded(pid)
    expect(await findServer()).not.toBe(pid)
  })

  test('a call logs in again if its connection is silent, or has ended', async () => {
    const { findServer } = await prepare()
    const frozen = await findServer()
    process.kill(frozen, 'SIGSTOP')
    const next = await findServer().finally(() => process.kill(frozen, 'SIGKILL'))
    expect(next).not.toBe(frozen)
    process.kill(next)
    expect(await findServer()).not.toBe(next)
  })

  test('a connection ends after a call that hangs, and at the start of the next serve', async () => {
    const { open, run, findServer } = await prepare()
    const pid = await findServer()
    expect(await run('while echo; do sleep 0.2; done', 1)).toMatchObject({ kind: 'timeout' })
    await untilEnded(pid)
    const next = await findServer()
    await open()
    await untilEnded(next)
  })

  test('a master process that hangs costs one call, and leaves no socket', async () => {
    const { run, findServer, findMaster, listSockets } = await prepare()
    await findServer()
    const [frozen, [socket = '']] = [findMaster(), listSockets()]
    process.kill(frozen, 'SIGSTOP')
    onTestFinished(() => void process.kill(frozen, 'SIGKILL'))
    expect(await run('true', 1)).toMatchObject({ kind: 'timeout' })
    expect(await findServer()).toBe(await findServer())
    await until('the old socket to vanish', () => !listSockets().includes(socket) || undefined, 30)
  }, 90_000)

  test('a slow login keeps its connection', async () => {
    const { findServer, readLog } = await prepare({ lookupSeconds: 5 })
    expect(await findServer()).toBe(await findServer())
    expect(readLog()).not.toContain('preauth')
  }, 90_000)

  test('a login that is too slow for a kept connection is not tried again', async () => {
    const { connections, run, findServer } = await prepare({ lookupSeconds: 9 })
    expect(await run('true')).toMatchObject({ value: { exitCode: 255 } })
    expect(await findServer()).not.toBe(await findServer())
    expect(connections.count).toBe(0)
  }, 90_000)

  test("the administrator's own ControlPath counts", async () => {
    const { connections, findServer, listSockets } = await prepare({ more: ['ControlPath=/nonexistent'] })
    expect(await findServer()).not.toBe(await findServer())
    expect([listSockets(), connections.count]).toEqual([[], 0])
  })

  test('a directory that cannot have a socket costs no result', async () => {
    const { findServer, logged } = await prepare({ sockets: 'long'.repeat(30) })
    expect(await findServer()).not.toBe(await findServer())
    expect(logged).toEqual([expect.stringContaining('each check logs in')])
  })
})
