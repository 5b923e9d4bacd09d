import type { Remedies } from '../../core/remedy.ts'
import type { resourceRules } from './resources.ts'

export const resourceRemedies = {
  'disk-full': {
    means:
      'The program cannot create or extend files. nginx then answers 500 to each large upload, and cuts large answers. Small pages still work, so health checks pass. A database still answers, but its writes fail or hang.',
    confirm: [
      { run: 'df -h', text: 'A deleted file keeps its space while a process has it open.' },
      { run: 'df -i', text: 'The inodes of each file system.' },
    ],
    fix: [
      { text: 'Delete the files that nobody needs, or enlarge the file system.' },
      { text: 'Find out what has filled it. Rotate that log, or give that cache a max_size.' },
      {
        text: 'Never delete files of a database. Drop an unused replication slot, or use PURGE BINARY LOGS.',
      },
    ],
  },
  'no-connections': {
    means:
      'Each worker of nginx has a fixed number of connections. A request to a back end needs two. At the limit, nginx drops new clients, or answers 500.',
    confirm: [
      { run: 'grep worker_connections /var/log/nginx/error.log', text: 'The times at which they ran out.' },
      { run: 'ss -Htn state established', text: 'Who has the connections.' },
    ],
    fix: [
      { text: 'Raise worker_connections, set worker_rlimit_nofile to twice that, and reload nginx.' },
      { text: 'If most connections wait for a back end, find out why it is slow.' },
    ],
  },
  'no-files': {
    means:
      'Each connection needs a file descriptor. At its peaks nginx has none left, so clients wait or get 500.',
    confirm: [
      { run: 'grep "open files" /proc/PID/limits', text: 'The first number is the limit of this worker.' },
    ],
    fix: [{ text: 'Set worker_rlimit_nofile to twice the worker_connections, and reload nginx.' }],
  },
  'no-ports': {
    means:
      'Each connection to the same address and port needs a local port of its own. A closed one keeps it for a minute. Without a free port, new connections fail.',
    confirm: [
      { run: 'sysctl net.ipv4.ip_local_port_range', text: 'The first and the last port.' },
      { run: 'ss -Htan dst ADDRESS:PORT', text: 'The connections. Those in the state TIME-WAIT are closed.' },
    ],
    fix: [
      { run: 'sysctl -w net.ipv4.tcp_tw_reuse=1', text: 'If most of them are closed.' },
      {
        text: 'Let the program reuse its connections: keepalive in an upstream of nginx, http-reuse in HAProxy.',
      },
      { text: 'If most of them are open, widen the range, or give that server a second address.' },
    ],
  },
  'no-tasks': {
    means:
      'systemd limits the processes and threads of a unit. At the limit, the program cannot start one for a new client.',
    confirm: [{ run: 'systemctl status SERVICE', text: 'The line Tasks shows the number and the limit.' }],
    fix: [
      {
        run: 'systemctl set-property SERVICE TasksMax=NUMBER',
        text: 'It works at once, and after a reboot.',
      },
      {
        text: 'If old processes or threads never end, restart the program, and report the error to its authors.',
      },
    ],
  },
  'out-of-memory': {
    means:
      'The unit or its host had no memory left, so the kernel killed a process. Its requests have failed. The warning ends after 5 minutes, or with a new limit.',
    confirm: [
      { run: 'journalctl -k -g oom', text: 'Which process was killed, and whose limit was reached.' },
      { run: 'systemctl status SERVICE', text: 'The line Memory shows the use and the limit.' },
    ],
    fix: [
      { text: 'If the host has free memory, raise MemoryMax of the unit with systemctl set-property.' },
      { text: 'Otherwise start fewer workers, or add memory.' },
    ],
  },
  'listen-overflows': {
    means:
      'New connections wait in a queue until the program accepts them. This queue was full, so clients had to try again, and waited for seconds. The warning ends a minute after the last drop.',
    confirm: [
      { run: 'ss -lntm', text: 'Send-Q is the length of the queue. The number after d counts its drops.' },
      { run: 'nstat -az TcpExtListenOverflows', text: 'The drops of all ports. Run it twice.' },
    ],
    fix: [
      { text: 'If the program is busy or pauses, give it more workers.' },
      { text: 'If clients come in bursts, raise the backlog of the program, and net.core.somaxconn.' },
    ],
  },
  'segments-resent': {
    means:
      'Packets get lost, so TCP sends them again. Each loss costs a client at least 0.2 s. Small health checks usually still pass.',
    confirm: [
      { run: 'ip -s -s link', text: 'Errors and drops of each interface. Run it twice.' },
      {
        run: 'ping -c 200 -i 0.01 ADDRESS',
        text: 'Ask the gateway and a neighbour. If both lose packets, suspect this host.',
      },
      { run: 'ss -tin', text: 'retrans counts the resent segments of each connection.' },
    ],
    fix: [
      { text: 'Replace the cable or the transceiver, or use another switch port.' },
      { text: 'Until then, move the VIP to another director, or drain the real server.' },
      { text: 'If all real servers report it, check the director, the switch and the uplink.' },
    ],
  },
} as const satisfies Remedies<typeof resourceRules>
