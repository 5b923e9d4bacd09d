import { basename, dirname, join } from 'node:path'
import { type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import type { LogFileEnd } from './log-file.ts'
import { listNames } from './text-file.ts'

const child = /_(vrrp|check|bfd)(?=[_.]|$)/
const children = { vrrp: 'vrrp', check: 'checkers', bfd: 'bfd' } as const
const nameLimit = 5_000

/** With --log-file, each process of keepalived writes its own file: the roles are in `keepalived_vrrp.log`. */
export async function addChildren(
  parent: LogFileEnd,
  read: (path: string) => Promise<Outcome<LogFileEnd>>,
  probes: Pick<Probes, 'listFolder'>,
): Promise<Outcome<LogFileEnd>> {
  if (parent.lines.some(line => line.pid !== undefined || line.child !== undefined)) return success(parent)
  const names = await listNames(dirname(parent.path), nameLimit, probes)
  const files = [parent]
  for (const name of names) {
    const kind = child.exec(name)?.[1] as keyof typeof children | undefined
    if (kind === undefined || name.replace(child, '') !== basename(parent.path)) continue
    const file = await read(join(dirname(parent.path), name))
    if (!file.ok) return file
    files.push({ ...file.value, lines: file.value.lines.map(line => ({ ...line, child: children[kind] })) })
  }
  return success(files.length === 1 ? parent : joinFiles(parent, files))
}

function joinFiles(parent: LogFileEnd, files: readonly LogFileEnd[]): LogFileEnd {
  const cuts = files.flatMap(({ cutAt }) => cutAt ?? [])
  const gaps = files.flatMap(({ gap }) => gap ?? []).toSorted((one, other) => one.until - other.until)
  return {
    ...parent,
    from: `${parent.from} and the files of its child processes`,
    lines: files.flatMap(({ lines }) => lines).toSorted((one, other) => (one.time ?? 0) - (other.time ?? 0)),
    completeSince: Math.max(...files.map(({ completeSince = 0 }) => completeSince)),
    cutAt: cuts.length === 0 ? undefined : Math.max(...cuts),
    gap: gaps.at(-1),
    knowsKeepalived: files.some(({ knowsKeepalived }) => knowsKeepalived),
    modified: Math.max(...files.map(({ modified }) => modified)),
  }
}
