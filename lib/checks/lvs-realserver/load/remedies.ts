import type { Remedies } from '../../../core/remedy.ts'
import type { loadRules } from './rules.ts'

export const loadRemedies = {
  load: {
    means: 'This host has more work than its processors can do. Users of this real server wait.',
    confirm: [
      {
        run: 'ps -eo pcpu,stat,comm --sort=-pcpu',
        text: 'It shows which processes use the processor. If many have STAT D, they wait for a disk or a file server.',
      },
      { run: 'vmstat 1 5', text: 'si and so above 0: the memory is too small. High wa: the disk is slow.' },
      {
        run: 'ipvsadm -Ln',
        text: 'Run this on the director. It shows whether this real server gets more clients.',
      },
    ],
    fix: [
      { text: 'Stop what does not belong here: a backup, a cron job, a process that hangs.' },
      {
        text: 'If only this real server is overloaded, lower its weight on both directors and reload keepalived.',
      },
      { text: 'If all are overloaded, check whether one is down. Otherwise add real servers.' },
    ],
    never: 'Do not remove this real server while the others are overloaded too: they would fail next.',
  },
  'load-unreadable': {
    means: 'The check cannot read the load. It does not know whether this host is overloaded.',
    confirm: [
      { run: 'cat /proc/loadavg', text: 'Run this as the user of the check. It prints five values.' },
    ],
    fix: [
      { text: 'If /proc is hidden, remove ProcSubset=pid from the systemd unit of the agent.' },
      { text: 'Or remove -w and -c: the check then ignores the load.' },
    ],
  },
} as const satisfies Remedies<typeof loadRules>
