import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Disk } from './disk.ts'

export interface Ended {
  readonly exitCode: number
  /** Both stdout and stderr. */
  readonly output: string
}

/** Debian's kernel in QEMU, without a network device. */
export interface Guest extends Disposable {
  /** Runs a script of bash (with -e) as root on d1. It may use the functions of guest/hosts.sh. */
  run(script: string): Promise<Ended>
  /** The same, but it throws an error if the script fails. */
  shell(script: string): Promise<string>
  reboot(): Promise<void>
}

/** Without KVM and on a busy machine, a boot takes several minutes. */
const patience = 20 * 60_000

export async function bootGuest({ image, kernel, initrd }: Disk, folder: string): Promise<Guest> {
  const share = join(folder, 'share')
  const log = join(folder, 'console.log')
  mkdirSync(share)
  const words = [
    ...['-nodefaults', '-nic', 'none', '-display', 'none', '-cpu', 'Westmere', '-m', '3G'],
    // The clock of the guest counts instructions, so a busy machine causes no timeout and no failover.
    ...['-accel', 'tcg,tb-size=1024', '-icount', 'shift=0,sleep=on'],
    ...['-kernel', kernel, '-initrd', initrd],
    ...['-append', 'root=/dev/vda rw console=ttyS0 quiet mitigations=off nokaslr norandmaps'],
    ...['-drive', `file=${image},format=raw,if=virtio,cache=unsafe`, '-device', 'virtio-rng-pci'],
    ...['-virtfs', `local,path=${share},mount_tag=share,security_model=none`],
    ...['-serial', `file:${log}`, '-serial', 'stdio'],
  ]
  // QEMU ends with this process, even if that is killed.
  const qemu = spawn('setpriv', ['--pdeathsig', 'KILL', 'qemu-system-x86_64', ...words], {
    stdio: ['pipe', 'pipe', 'inherit'],
    detached: true,
  })
  const answers = new EventEmitter()
  const ended = new AbortController()
  qemu.once('close', () => ended.abort())
  createInterface({ input: qemu.stdout }).on('line', line => {
    const [id = '', exitCode] = line.trim().split(' ')
    answers.emit(id, Number(exitCode))
  })
  const waitFor = async (id: string): Promise<number> => {
    const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(patience)])
    const [exitCode] = await once(answers, id, { signal }).catch(() => {
      throw new Error(
        `the guest does not answer. Its console shows:\n${readFileSync(log, 'utf8').slice(-2_000)}`,
      )
    })
    return exitCode
  }
  let jobs = 0
  const start = (script: string): string => {
    const id = `job-${++jobs}`
    writeFileSync(join(share, `${id}.sh`), `. /vm/hosts.sh\n${script}\n`)
    qemu.stdin.write(`${id}\n`)
    return id
  }
  const run: Guest['run'] = async script => {
    const id = start(script)
    return { exitCode: await waitFor(id), output: readFileSync(join(share, `${id}.out`), 'utf8') }
  }
  await waitFor('ready')
  return {
    run,
    async shell(script) {
      const { exitCode, output } = await run(script)
      if (exitCode !== 0) throw new Error(`${script}\n${output}(exit ${exitCode})`)
      return output
    },
    async reboot() {
      start('systemctl reboot')
      await waitFor('ready')
    },
    [Symbol.dispose]: () => void qemu.kill('SIGKILL'),
  }
}
