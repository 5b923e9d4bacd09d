import { type Action, fix, runCommand } from '../../core/action.ts'
import { TableError } from './table-error.ts'

const saveIt = fix('Save the table', 'ipvsadm -Sn')
const listing = /^ +Total Incoming Outgoing|^Timeout \(tcp|^(?:master|backup) sync daemon/m

/** Texts that people save by mistake: a pattern for the beginning, a description, and what to do. */
const shapes: readonly (readonly [RegExp, string, Action])[] = [
  [
    /Can't initialize ipvs: Permission denied|you must be root/,
    'only root can read the table with ipvsadm',
    fix('Copy /proc/net/ip_vs, which every user may read, or run', 'sudo ipvsadm -Sn'),
  ],
  [
    /Can't initialize ipvs|ip_vs: No such file or directory/,
    'the kernel has no IPVS table: the module ip_vs is not loaded',
    runCommand('modprobe ip_vs'),
  ],
  [
    /^(?:[^\n]{0,100}: )?ipvsadm: (?:command )?not found/m,
    'ipvsadm is not installed there',
    fix('Copy /proc/net/ip_vs'),
  ],
  [/^No such service$/m, 'ipvsadm could not find the virtual server that it was asked for', saveIt],
  [/^(?:ipvsadm v\d|Usage:|Try `ipvsadm)/m, 'this is the help of ipvsadm, not an IPVS table', saveIt],
  [/^IPVS connection entries|^Pro FromIP /m, 'this is a list of connections, not an IPVS table', saveIt],
  [listing, 'these are statistics or settings of IPVS, not its table', saveIt],
  [/^\s{0,100}<(?:!doctype|html|\?xml)/i, 'this is a web page, not an IPVS table', saveIt],
  [
    /^\s{0,9}(?:virtual_server|vrrp_instance|global_defs)\b/m,
    'this is a keepalived.conf, not an IPVS table',
    saveIt,
  ],
  [/^(?:\ufffd\ufffd|\ufeff|[\x09-\x7e]\0|\0[\x09-\x7e])/, 'this is UTF-16, not plain text', saveIt],
  [/\0/, 'this is a binary file, not an IPVS table', saveIt],
]

/** Throws an error if the text is clearly not a table. */
export function refuseForeign(text: string): void {
  const start = text.slice(0, 2_000)
  // Compiling the patterns takes a millisecond.
  if (start.split('\n', 2)[1]?.startsWith('Prot LocalAddress:Port Scheduler Flags')) return
  const found = shapes.find(([shape]) => shape.test(start))
  if (found !== undefined) throw new TableError(found[1], found[2])
}
