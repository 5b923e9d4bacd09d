import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Run, runBinary } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { type Daemon, startDaemon } from './daemon.ts'
import { builtChecks, type Nagios } from './nagios.ts'

export interface ServeOptions {
  /** It waits until it works for this Nagios. */
  readonly nagios?: Pick<Nagios, 'folder'>
  /** The DataDir of an Icinga. It waits until it listens. */
  readonly icinga?: string
  readonly words?: readonly string[]
  readonly host?: Host
}

/** The built `lvs-checks serve`, in a folder of its own. It ignores the monitoring systems of this machine. */
export interface Serve extends Daemon {
  readonly folder: string
  status(): Promise<Run>
  /** The password for Icinga; undefined while it makes no offer. */
  password(): string | undefined
  /** Sends a signal, and waits for the end of the process. */
  end(signal: NodeJS.Signals): Promise<void>
}

const unit: string = readFileSync(
  new URL('../../../packaging/systemd/lvs-checks@.service', import.meta.url),
  'utf8',
)
const unitEnvironment: string[] = unit.match(/(?<=^Environment=).*/gm) ?? []

export async function startServe({ nagios, icinga, words = [], host }: ServeOptions): Promise<Serve> {
  const folder = makeDirectory()
  const none = join(folder.path, 'none')
  const call = [
    ...['env', ...unitEnvironment],
    ...[join(builtChecks, 'lvs-checks'), 'serve', '--folder', folder.path, '--icinga', icinga ?? none],
    ...['--nagios', nagios === undefined ? none : join(nagios.folder, 'rw/nagios.qh'), ...words],
  ]
  const expected = [
    'has started',
    ...(nagios ? ['working for Nagios'] : []),
    ...(icinga ? ['working for Icinga'] : []),
  ]
  const printed = () => readFileSync(join(folder.path, 'printed.txt'), 'utf8')
  const ready = () => (expected.every(text => printed().includes(text)) ? true : undefined)
  const daemon = await startDaemon(call, { folder: folder.path, host, ready })
  return {
    ...daemon,
    folder: folder.path,
    status: () => runBinary('lvs-checks', ['serve', '--status', '--folder', folder.path]),
    password: () => readdirSync(join(folder.path, 'icinga'))[0],
    end: async signal => {
      daemon.signal(signal)
      await until('lvs-checks serve to end', () => (daemon.isRunning() ? undefined : true), 60)
    },
    [Symbol.asyncDispose]: async () => {
      await daemon[Symbol.asyncDispose]()
      folder[Symbol.dispose]()
    },
  }
}
