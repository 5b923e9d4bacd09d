/**
 * The keeper is the only part of the door that runs as root. It reads nothing from a caller: it hands each connection to a new reader.
 * It has a script of its own, with only the files that it imports here.
 */
import { execFileSync, spawn } from 'node:child_process'
import { chownSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { doorFolder, locateDoor, readerStore } from '../../core/door.ts'
import { environment, giveOnly, obeyOrders } from './orders.ts'
import { findChangeable } from './ownership.ts'

const mostReaders: number = 16
/** Longer than the longest -t. */
const readerMs: number = 3_700_000
const upgradeMs: number = 10_000

/** `lvs-checks door --keep USER`. It ends with 3 if no restart would help. */
export function keepDoor(user: string): void {
  const program: string = process.execPath
  const inode: number | undefined = inspectProgram(program)
  const uid = Number(execFileSync('id', ['-u', '--', user], { env: environment }))
  const socket: string = locateDoor(uid)
  let readers: number = 0
  const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, caller => {
    caller.on('error', () => undefined)
    if (inspectProgram(program) === undefined) return void caller.destroy()
    readers++
    void startReader(program, user, caller)
      .catch(() => caller.destroy())
      .finally(() => readers--)
  })
  server.maxConnections = mostReaders
  process.umask(0o022)
  mkdirSync(doorFolder, { recursive: true })
  process.umask(0o077)
  // A caller finds the old socket or the new one, and never concludes that it has no door.
  const draft: string = `${socket}.new`
  rmSync(draft, { force: true })
  server.listen(draft, () => {
    chownSync(draft, uid, 0)
    renameSync(draft, socket)
    setInterval(() => {
      if (readers > 0) return
      if (!existsSync(socket)) process.exit(0)
      const isReplaced: boolean = statSync(program, { throwIfNoEntry: false })?.ino !== inode
      if (isReplaced && inspectProgram(program) !== undefined)
        process.execve?.(program, [program, ...process.argv.slice(2)], {})
    }, upgradeMs)
  })
}

/** Returns its inode, which an upgrade changes. undefined if it is missing, as it may be during an upgrade. */
function inspectProgram(program: string): number | undefined {
  if (!existsSync(program)) return undefined
  const changeable: string | undefined = findChangeable(program)
  if (changeable === undefined) return statSync(program).ino
  console.error(`The door is refused, because another user than root may change ${changeable}.`)
  process.exit(3)
}

/** The reader prints its result to the caller. Its exit code follows, after a zero byte. */
async function startReader(program: string, user: string, caller: Socket): Promise<void> {
  const rights: string[] = giveOnly('dac_read_search', findProcessGroup())
  const reader = spawn('setpriv', [...rights, program, 'door', '--read', user], {
    cwd: '/',
    env: { ...environment, LVS_CHECKS_CACHE: readerStore },
    stdio: [caller, caller, 'inherit', 'pipe'],
    timeout: readerMs,
    killSignal: 'SIGKILL',
  })
  const ended = new Promise(resolve => reader.once('exit', resolve).once('error', () => resolve(null)))
  obeyOrders(reader.stdio[3] as Socket, () => reader.kill('SIGKILL'))
  caller.end(`\0${await ended}`, () => caller.destroy())
}

/** If /proc is mounted with hidepid, this group sees all processes. The group root could also change files. */
function findProcessGroup(): string | undefined {
  return /^\S+ \/proc proc \S*\bgid=([1-9]\d*)/m.exec(readFileSync('/proc/mounts', 'latin1'))?.[1]
}
