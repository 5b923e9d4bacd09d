import type { Program } from '../../core/systems.ts'

const needed: readonly Program[] = [
  'arping',
  'ip',
  'ipvsadm',
  'ndisc6',
  'ping',
  'setcap',
  'setfacl',
  'tcpdump',
  'visudo',
]

/** Programs of the checks, and tools that grant access. The checks do without all other programs. */
export function isNeeded(program: string): program is Program {
  return needed.some(each => each === program)
}
