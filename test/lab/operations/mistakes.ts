import { scenario as vipFirst } from '../../scenarios/lvs/real-server/removed-in-wrong-order.ts'
import { load, restartKeepalived } from '../topologies/lvs/changes.ts'
import {
  awaitDirector,
  isMaster,
  isStandby,
  type Step,
  startService,
  stopService,
} from '../topologies/lvs/cluster.ts'
import { directors, vips } from '../topologies/lvs/network.ts'
import {
  complete,
  newVip,
  raised,
  reloadKeepalived,
  ungrouped,
  withAdvertisedVip,
  withNopreempt,
} from './changes.ts'
import { isOk, type Mistake } from './operation.ts'

const rip = '192.0.2.21'
const untilRemoved = `until [ "$(ipvsadm -Ln | grep -c '${rip}:80 ')" = 0 ]; do sleep 0.2; done`

const holding = (all: readonly string[]) => ({ vips: { all, held: all.length } })
const clearLog: Step = { d2: 'sleep 2\n: >/var/log/messages\nrm -f /var/log/messages.0' }
/** Its timer runs out after 3.6 s. */
const staysStandby: readonly Step[] = [{ d2: `sleep 8\n! ip address | grep -F ' ${vips.web}/' || exit 1` }]

export const mistakes: readonly Mistake[] = [
  {
    title: 'Removing the VIP while the service is still running',
    why: 'The health checks use the own address of the real server, and they still pass. So the directors still forward clients to it, but it drops their packets. Only adding the VIP again helps. Always stop the service first.',
    on: ['r1'],
    commands: ['ip address del 192.0.2.10/32 dev lo'],
    inLab: [vipFirst.cause ?? [], { m: 'sleep 2' }],
    expects: (vipFirst.expect.alarms ?? []).map(({ by, state, rule }) => ({ by, state, rule })),
    // Clients that still wait try again, the last ones after four seconds.
    fixes: [vipFirst.repair ?? [], { m: 'sleep 4' }],
  },
  {
    title: 'Stopping the service while it still has clients',
    why: 'The order is right, but the weight was not set to 0 before. Open connections break, and new ones are refused until a health check has failed. Do this only if you must remove the real server at once.',
    on: ['r1'],
    commands: ['systemctl stop nginx'],
    inLab: [{ r1: stopService }, { d1: untilRemoved }, { d2: untilRemoved }],
    expects: [
      { by: 'real server r1', state: 'CRITICAL', rule: 'service-down' },
      { by: 'drift d1', state: 'WARNING', rule: 'real-server-missing' },
    ],
    fixes: [{ r1: startService() }],
  },
  {
    title: 'Adding a new VIP to virtual_ipaddress',
    why: `Each advert contains the VIPs of virtual_ipaddress. Up to keepalived 2.3.2, a director rejects adverts with other VIPs than its own. So the standby becomes a second MASTER three advert intervals after its reload, until the other director has the same file. Only a sync group holds it back, if another of its instances still accepts adverts. Add ${newVip} to virtual_ipaddress_excluded instead.`,
    on: ['d2'],
    commands: [reloadKeepalived],
    inLab: [
      ...directors.map(name => load(name, config => ungrouped(complete(config)))),
      { d2: 'sleep 2' },
      load('d2', config => ungrouped(withAdvertisedVip(config))),
      awaitDirector('d2', holding([vips.web, newVip])),
      awaitDirector('d1', isMaster),
    ],
    expects: [{ by: 'conflict of the VIP', state: 'CRITICAL', rule: 'split-brain' }],
    fixes: [
      load('d2', config => ungrouped(complete(config))),
      awaitDirector('d2', isStandby),
      ...directors.map(name => load(name, complete)),
      clearLog,
    ],
  },
  {
    title: 'Adding a new VIP to virtual_ipaddress of an instance in a sync group',
    why: 'The other instances of the group still accept adverts, so the standby keeps its role, and clients notice nothing. But its log fills up until both directors have the same file, and check_lvs_director reports it for 15 minutes.',
    isVariant: true,
    on: ['d2'],
    commands: [reloadKeepalived],
    inLab: [load('d2', withAdvertisedVip), ...staysStandby],
    expects: [{ by: 'director d2', state: 'CRITICAL', rule: 'log-errors' }],
    fixes: [load('d2', complete), clearLog],
  },
  {
    title: 'Raising the priority of a standby that has nopreempt',
    why: 'The VIPs do not move: with nopreempt, a director accepts every living MASTER. Stop keepalived on the active director instead.',
    on: ['d2'],
    commands: [reloadKeepalived],
    inLab: [
      ...directors.map(name => load(name, withNopreempt)),
      { d2: 'sleep 2' },
      load('d2', config => raised(withNopreempt(config))),
      ...staysStandby,
    ],
    expects: [isOk('conflict of the VIP')],
    // Without nopreempt, the same priority moves them.
    fixes: [
      load('d2', config => raised(complete(config))),
      awaitDirector('d2', isMaster),
      ...directors.map(name => load(name, complete)),
    ],
  },
  {
    title: 'Restarting the active director to load its file',
    why: 'A restart removes the IPVS table and the VIPs. No director holds the VIPs until the other one has taken over, and then they move back: clients may have to wait twice. A connection breaks if the sync daemon has not sent it to the other director yet. A reload keeps the table and the VIPs.',
    on: ['d1'],
    commands: ['systemctl restart keepalived'],
    inLab: [{ d1: restartKeepalived }],
    expects: [],
    fixes: [],
  },
]
