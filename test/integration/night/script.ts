import type { Condition, Event, Question } from './events.ts'

const start = (...conditions: Condition[]): Event => ({ kind: 'start', conditions })
const end = (...conditions: Condition[]): Event => ({ kind: 'end', conditions })
const acknowledge = (service: Question): Event => ({ kind: 'acknowledge', service })
const reload: Event = { kind: 'reload' }

export const noHaproxy: Condition[] = ['HAProxy is stopped on lvs1', 'HAProxy is stopped on lvs2']

/** Each event with its mails. `+` marks a numbered service. model.test.ts compares these mails with the model. */
type Script = readonly (readonly [Event, ...mails: string[]])[]

const noNetwork: Condition[] = ['the network is down on lvs1', 'the network is down on lvs2']

const stopByHand: Script = [
  [start('keepalived is stopped on lvs1'), 'PROBLEM Redundancy'],
  [end('keepalived is stopped on lvs1'), 'RECOVERY Redundancy'],
]

/** A usual week. Nobody wants a mail about a repair or a deploy, and only one about the monitoring host. */
const week: Script = [
  // The roles change more often than the rule flapping accepts.
  ...stopByHand,
  ...stopByHand,
  ...stopByHand,
  [start('port 80 fails'), 'PROBLEM Clients'],
  [end('port 80 fails'), 'RECOVERY Clients'],
  [start('app1 is stopped')],
  [end('app1 is stopped')],
  [start('app2 is stopped')],
  [end('app2 is stopped')],
  [start('the network is down on lvs1'), 'PROBLEM Redundancy'],
  [start('the monitoring host is cut off'), 'PROBLEM Clients'],
  [end('the monitoring host is cut off'), 'RECOVERY Clients'],
  [end('the network is down on lvs1'), 'RECOVERY Redundancy'],
  [start('the monitoring host is overloaded'), 'PROBLEM Clients'],
  [end('the monitoring host is overloaded'), 'RECOVERY Clients'],
  [start(...noNetwork), 'PROBLEM Clients'],
  [end(...noNetwork), 'RECOVERY Clients'],
]

export const script: Script = [
  ...week,
  [start('port 443 fails'), 'PROBLEM Clients'],
  [end('port 443 fails'), 'RECOVERY Clients'],

  // Only the standby can show why a port fails.
  [start('the agent is silent on lvs1'), 'PROBLEM Redundancy'],
  [start('port 80 fails'), 'PROBLEM Clients'],
  [end('port 80 fails'), 'RECOVERY Clients'],
  [end('the agent is silent on lvs1'), 'RECOVERY Redundancy'],

  // Maintenance without a downtime, and then the other director fails.
  [start('keepalived is stopped on lvs1'), 'PROBLEM Redundancy'],
  [start('HAProxy is stopped on lvs2'), 'PROBLEM Clients'],
  [end('HAProxy is stopped on lvs2'), 'RECOVERY Clients'],
  [end('keepalived is stopped on lvs1'), 'RECOVERY Redundancy'],

  // A port fails, and then a total outage hides that for a while.
  [start('HAProxy is stopped on lvs1'), 'PROBLEM Redundancy'],
  [start('port 443 fails'), 'PROBLEM Clients'],
  [start('keepalived is stopped on lvs2'), 'PROBLEM Clients+'],
  [end('keepalived is stopped on lvs2'), 'RECOVERY Clients+'],
  [end('port 443 fails'), 'RECOVERY Clients'],
  [end('HAProxy is stopped on lvs1'), 'RECOVERY Redundancy'],

  // A total outage after these short ones. With flap detection, Nagios would send nothing.
  [start(...noHaproxy), 'PROBLEM Clients'],
  [end(...noHaproxy), 'RECOVERY Clients'],

  // Maintenance with a downtime, and trouble on the last director.
  [start('lvs1 has a downtime')],
  [start('keepalived is stopped on lvs1')],
  [start('the agent is silent on lvs2'), 'PROBLEM Redundancy'],
  [end('the agent is silent on lvs2'), 'RECOVERY Redundancy'],

  // Two outages during this maintenance. The first is acknowledged, and ends first.
  [start('port 80 fails'), 'PROBLEM Clients'],
  [acknowledge('Clients'), 'ACKNOWLEDGEMENT Clients'],
  [start('port 443 fails'), 'PROBLEM Clients+'],
  [reload],
  [end('port 80 fails'), 'RECOVERY Clients+'],
  [end('port 443 fails'), 'RECOVERY Clients'],
  [end('keepalived is stopped on lvs1')],
  [end('lvs1 has a downtime')],

  // A WARNING becomes CRITICAL for a while: first without an acknowledgement, then with one.
  [start('port 8080 is slow'), 'PROBLEM Clients'],
  [start('port 8080 fails'), 'PROBLEM Clients'],
  [end('port 8080 fails'), 'PROBLEM Clients'],
  [acknowledge('Clients'), 'ACKNOWLEDGEMENT Clients'],
  [start('port 8080 fails'), 'PROBLEM Clients+'],
  [end('port 8080 fails'), 'RECOVERY Clients+'],
  [end('port 8080 is slow'), 'RECOVERY Clients'],

  // A director is off the network, and somebody breaks the file of the other.
  [start('the network is down on lvs1'), 'PROBLEM Redundancy'],
  [start('keepalived.conf has a mistake on lvs2'), 'PROBLEM Redundancy+'],
  [end('the network is down on lvs1'), 'RECOVERY Redundancy+'],
  [end('keepalived.conf has a mistake on lvs2'), 'RECOVERY Redundancy'],
]
