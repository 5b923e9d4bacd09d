import type { Tool } from '../../core/systems.ts'

export const neededPrograms: readonly Tool[] = [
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
export function isNeeded(program: string): program is Tool {
  return neededPrograms.some(each => each === program)
}
