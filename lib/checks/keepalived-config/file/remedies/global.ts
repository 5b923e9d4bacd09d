import { bfdRules } from '../../../../parsers/keepalived/rules/bfd.ts'
import { globalRules } from '../../../../parsers/keepalived/rules/global.ts'
import { adverts, completeRemedies, log, showVersion } from './steps.ts'

export const globalRemedies = completeRemedies(globalRules, {
  'global-value': {
    means: 'keepalived ignores this line, or uses the value that the alarm names.',
    confirm: [{ run: 'man keepalived.conf', text: 'It shows which values this keyword accepts.' }],
    fix: [
      'Write a value as the alarm suggests, or remove the line to use the default.',
      'Changed names of a namespace, an instance or a process take effect when keepalived restarts.',
    ],
  },
  'global-twice': {
    means: 'keepalived uses the first of the two lines. The one that somebody added later has no effect.',
    fix: 'Keep the correct line, and remove the other one. It may be in an included file.',
  },
  'global-deprecated': {
    means: 'The keyword still works, or does nothing. A later version of keepalived may not know it.',
    confirm: [showVersion],
    fix: 'Use the keyword that the alarm names instead.',
  },
  'global-script': {
    means: 'This script never runs, so nobody gets its messages.',
    fix: 'Put the full path of the program and its arguments into one pair of double quotes: startup_script "/usr/local/sbin/lvs-start all".',
  },
  'sync-daemon-option': {
    means:
      'keepalived synchronises connections with other settings, or not at all. After a failover, clients may have to connect again.',
    confirm: [
      { run: 'ipvsadm -L --daemon', text: 'It shows the sync daemons with their interface and syncid.' },
    ],
    fix: [
      'Write the line like this: lvs_sync_daemon IFACE INSTANCE id 1. Other options are inst, maxlen, port, ttl and group.',
      'Write times in seconds: lvs_timeouts tcp 900 tcpfin 120 udp 300.',
    ],
  },
  'multicast-group': {
    means:
      'keepalived may send its adverts to the default group instead. A director that uses the configured group does not hear them, and both become MASTER.',
    confirm: [adverts('It shows to which group each director sends.')],
    fix: 'Write vrrp_mcast_group4 224.0.0.18 and vrrp_mcast_group6 ff02::12, or other multicast addresses. Use the same on both directors, and a link-local one for IPv6.',
  },
  'router-id-missing': {
    means: 'Mails and traps contain the name of the host. Nothing else depends on it.',
    confirm: [{ run: 'hostname', text: 'Each director must have a different name.' }],
    fix: 'Write router_id with the name of this director into global_defs, if mails should show it.',
  },
})

export const bfdRemedies = completeRemedies(bfdRules, {
  'bfd-instance-lost': {
    means:
      'There is no BFD session with this neighbour. A VRRP instance or real server that tracks it does not notice when the neighbour fails.',
    confirm: [log('It names the bfd_instance that keepalived ignores.')],
    fix: [
      'Give each bfd_instance a unique name of up to 31 characters, a neighbor_ip, and a source_ip of the same family.',
      'Remove a second session with the same two addresses.',
    ],
  },
  'bfd-value': {
    means:
      'keepalived ignores this value and uses its default. It notices a failed neighbour earlier or later than expected, or with another weight.',
    fix: 'Write a number in the range that the alarm names: min_rx and min_tx in milliseconds, multiplier 1 to 255, max_hops up to the ttl.',
  },
})
