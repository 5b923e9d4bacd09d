/**
 * Reads the environment, working directory and umask that keepalived passes to its scripts: from the running process, or
 * else from its systemd unit.
 */

import { readlinkSync } from 'node:fs'
import { readTextFile } from '@lvs/host/files'
import {
  type ChildRole,
  type Keepalived,
  processOf,
  readService,
  scriptSearchPath,
} from '@lvs/host/keepalived'
import { isNewer } from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'

/** What a script inherits from keepalived. */
export interface ScriptEnvironment {
  readonly environment: Readonly<Record<string, string>>
  readonly folder: string
  readonly umask: number
  /** What this command cannot imitate, as sentences. */
  readonly limits: readonly string[]
}

/** The umask of keepalived unless its configuration sets one. */
const defaultUmask = 0o177
const fileLimit = 1_048_576

/**
 * Returns what a script inherits. `role` chooses the child process of keepalived that starts it.
 * `running` is undefined if keepalived does not run.
 * From keepalived 2.4.0 on, a script does not get IFS, LD_PRELOAD and LD_LIBRARY_PATH.
 */
export async function readInherited(
  running: Keepalived | undefined,
  role: ChildRole,
  version: string,
  probes: Probes,
): Promise<Outcome<ScriptEnvironment>> {
  const found =
    running === undefined ? await readFromUnit(probes) : await readFromProcess(running, role, probes)
  if (!found.ok || isNewer('2.4.0', version)) return found
  const kept = Object.entries(found.value.environment).filter(
    ([name]) => !['IFS', 'LD_PRELOAD', 'LD_LIBRARY_PATH'].includes(name),
  )
  return success({ ...found.value, environment: Object.fromEntries(kept) })
}

async function readFromUnit(probes: Probes): Promise<Outcome<ScriptEnvironment>> {
  const service = await readService(probes)
  const source: string = service === undefined ? 'the defaults of systemd' : 'the variables of its unit'
  return success({
    environment: { PATH: scriptSearchPath.join(':'), ...Object.fromEntries(service?.environment ?? []) },
    folder: service?.folder ?? '/',
    umask: defaultUmask,
    limits: [
      `keepalived is not running, so this run used ${source} and the default umask.`,
      'A sandbox, a network namespace or SELinux may restrict the script under keepalived.',
    ],
  })
}

/** Reads the environment from /proc. It also compares keepalived with this process, to list the restrictions that a run lacks. */
async function readFromProcess(
  running: Keepalived,
  role: ChildRole,
  probes: Probes,
): Promise<Outcome<ScriptEnvironment>> {
  const { pid } = processOf(running, role)
  const variables = await readTextFile(`/proc/${pid}/environ`, fileLimit, probes)
  if (!variables.ok) return variables
  const readItsAndOwn = (file: string): Promise<string[]> =>
    Promise.all(
      [pid, 'self'].map(async each => {
        const text = await readTextFile(`/proc/${each}/${file}`, fileLimit, probes)
        return text.ok ? text.value : ''
      }),
    )
  const [[status = '', ownStatus = ''], [label = '', ownLabel]] = await Promise.all([
    readItsAndOwn('status'),
    readItsAndOwn('attr/current'),
  ])
  const sandboxOf = (text: string): string => `${text.match(/^(?:CapBnd|NoNewPrivs|Seccomp):.*/gm)}`
  // `attr/current` has the label of SELinux or AppArmor. It is empty without them.
  const isConfined: boolean = label !== ownLabel && !/^$|unconfined/.test(label)
  const pairs = variables.value.split('\0').flatMap(part => {
    const at: number = part.indexOf('=')
    return at < 1 ? [] : [[part.slice(0, at), part.slice(at + 1)] as const]
  })
  const [, umask] = /^Umask:\s*([0-7]+)$/m.exec(status) ?? []
  return success({
    environment: Object.fromEntries(pairs),
    folder: readlinkSync(`/proc/${pid}/cwd`),
    umask: umask === undefined ? defaultUmask : Number.parseInt(umask, 8),
    limits: [
      // `root` is only set if keepalived sees other files than this process.
      running.root !== undefined &&
        'keepalived sees other files, as with PrivateTmp or ProtectSystem in its unit.',
      sandboxOf(status) !== sandboxOf(ownStatus) &&
        'keepalived has other capabilities or system calls than your shell.',
      isConfined &&
        'SELinux or AppArmor confines keepalived. Look for its refusals: ausearch -m avc -ts recent',
    ].filter(each => each !== false),
  })
}
