import type { Rules } from '@lvs/host/findings'

/**
 * The shared fields of the rules about a resource limit that an agent has found on its own host.
 * It is a WARNING before the limit is reached, and on a standby.
 */
const shortage = {
  state: 'CRITICAL',
  basis: 'observed',
  cases: { 'until clients meet it': 'WARNING' },
  clients: 'some fail',
  traits: ['of own host'],
} as const

/** The rules about resources that the programs behind the ports run out of, and about packets that the kernel loses. */
export const resourceRules = {
  'disk-full': {
    ...shortage,
    explains: ['commits-hang:disk', 'commits-hang:unknown'],
    when: 'a program logs that it has no space, and a file system confirms it; or nginx or a database needs one with almost no space or inodes left',
  },
  'no-connections': {
    ...shortage,
    explains: ['not-accepted', 'listen-overflows'],
    when: 'nginx uses 90 % of its worker_connections, or logs that they are not enough',
  },
  'no-files': {
    ...shortage,
    explains: ['not-accepted', 'listen-overflows'],
    when: 'nginx has logged in the last seconds that it has too many open files',
  },
  'no-ports': {
    ...shortage,
    when: 'the connections of a host to one address and port use 90 % of its local ports',
  },
  'no-tasks': {
    ...shortage,
    explains: ['not-accepted', 'listen-overflows'],
    when: 'the program behind a port uses 90 % of the processes and threads that its unit allows',
  },
  'out-of-memory': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'some fail',
    traits: ['of own host'],
    when: 'the kernel has killed a process of the program behind a port for lack of memory, within the last 5 minutes',
  },
  'listen-overflows': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    traits: ['of own host', 'of traffic', 'hides clients'],
    when: 'the full queue of a port has dropped at least 20 attempts to connect, and 2 % of all, since the last check run',
  },
  'segments-resent': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    traits: ['of own host', 'of traffic', 'hides clients'],
    explains: ['packets-lost', 'loss'],
    when: 'a host resends 3 % of its TCP segments, and pings to its neighbours get lost too; or it resends 4 %, to many peers',
  },
} as const satisfies Rules
