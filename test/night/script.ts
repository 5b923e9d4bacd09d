import type { Condition, Event, Question } from './events.ts'

const start = (...conditions: Condition[]): Event => ({ kind: 'start', conditions })
const end = (...conditions: Condition[]): Event => ({ kind: 'end', conditions })
const acknowledge = (service: Question): Event => ({ kind: 'acknowledge', service })
const reload: Event = { kind: 'reload' }

export const noHaproxy: Condition[] = ['HAProxy is stopped on lvs1', 'HAProxy is stopped on lvs2']

/** Each event with its mails. `+` marks a numbered service. model.test.ts compares these mails with the model. */
type Script = readonly (readonly [Event, ...mails: string[]])[]

/** The gate plays this: one mail of each kind. */
export const shortScript: Script = [
  [start('lvs1 has a downtime')],
  [start('keepalived is stopped on lvs1')],
  [start('port 80 fails'), 'PROBLEM Clients'],
  [acknowledge('Clients'), 'ACKNOWLEDGEMENT Clients'],
  [start('port 443 fails'), 'PROBLEM Clients+'],
  [end('port 80 fails'), 'RECOVERY Clients+'],
  [end('port 443 fails'), 'RECOVERY Clients'],
  [end('lvs1 has a downtime'), 'PROBLEM Redundancy'],
  [end('keepalived is stopped on lvs1'), 'RECOVERY Redundancy'],
]

export const script: Script = [
  [start('port 443 fails'), 'PROBLEM Clients'],
  [end('port 443 fails'), 'RECOVERY Clients'],

  // Maintenance without a downtime, and then the other director fails.
  [start('keepalived is stopped on lvs1'), 'PROBLEM Redundancy'],
  [start('HAProxy is stopped on lvs2'), 'PROBLEM Clients'],
  [end('HAProxy is stopped on lvs2'), 'RECOVERY Clients'],
  [end('keepalived is stopped on lvs1'), 'RECOVERY Redundancy'],

  // A total outage after these two short ones. With flap detection, Nagios would send nothing.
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
