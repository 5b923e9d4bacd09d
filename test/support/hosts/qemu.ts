/** The second machine of the driver in kernel.ts. */
import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Run } from '../binary.ts'

/** The files from which QEMU boots. The image needs the units in test/oracle/qemu/guest/. */
export interface Disk {
  readonly image: string
  readonly kernel: string
  readonly initrd: string
}

/** Debian's kernel and systemd in QEMU, without a network device. Each boot pauses before the network, until /run/wired exists. */
export interface Qemu extends Disposable {
  /** The host of the plan that is the guest itself. */
  readonly ownHost: string
  /** Runs a script of bash (with -e) as root on the guest itself. Several can run at the same time. */
  run(script: string): Promise<Run>
  reboot(): Promise<void>
}

/** Without KVM and on a busy machine, a boot takes several minutes. */
const patience: number = 20 * 60_000

export async function bootQemu(
  { image, kernel, initrd }: Disk,
  directory: string,
  ownHost: string,
): Promise<Qemu> {
  const share: string = join(directory, 'share')
  const log: string = join(directory, 'console.log')
  mkdirSync(share)
  const words: string[] = [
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
  // If QEMU has ended, waitFor reports it.
  qemu.stdin.on('error', () => undefined)
  createInterface({ input: qemu.stdout }).on('line', line => {
    const [id = '', exitCode] = line.trim().split(' ')
    answers.emit(id, Number(exitCode))
  })
  const waitFor = async (id: string): Promise<number> => {
    const signal: AbortSignal = AbortSignal.any([ended.signal, AbortSignal.timeout(patience)])
    const [exitCode] = await once(answers, id, { signal }).catch(() => {
      throw new Error(
        `the guest does not answer. Its console shows:\n${readFileSync(log, 'utf8').slice(-2_000)}`,
      )
    })
    return exitCode
  }
  let jobs: number = 0
  const start = (script: string): string => {
    const id: string = `job-${++jobs}`
    writeFileSync(join(share, `${id}.sh`), `${script}\n`)
    qemu.stdin.write(`${id}\n`)
    return id
  }
  await waitFor('ready')
  return {
    ownHost,
    async run(script) {
      const id: string = start(script)
      const exitCode: number = await waitFor(id)
      const read = (stream: string): string => readFileSync(join(share, `${id}.${stream}`), 'utf8')
      return { exitCode, signal: null, stdout: read('stdout'), stderr: read('stderr') }
    },
    async reboot() {
      start('systemctl reboot')
      await waitFor('ready')
    },
    [Symbol.dispose]: () => void qemu.kill('SIGKILL'),
  }
}
