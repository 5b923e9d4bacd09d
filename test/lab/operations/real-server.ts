import { startService, stopService } from '../topologies/lvs/cluster.ts'
import { outerVips, prefixed, vips } from '../topologies/lvs/network.ts'
import {
  complete,
  drained,
  edit,
  loadAndCopy,
  replaced,
  rips,
  typedLoad,
  untilSilent,
  without,
} from './changes.ts'
import { isNotLoaded, isOk, type Operation, runOn } from './operation.ts'

const onLo = (verb: 'add' | 'del') => outerVips.map(vip => `ip address ${verb} ${prefixed(vip)} dev lo`)
const ofReplaced = rips.join('|')

export const addRealServer: Operation = {
  title: 'Adding a real server',
  intro: `r2 (${rips.join(' and ')}) will offer the same services as its neighbours. Prepare it first, and add it to the directors last: until then it gets no clients.`,
  steps: [
    {
      on: [replaced],
      text: 'Start the service, and test it on the own address of the real server.',
      commands: ['systemctl start nginx'],
      inLab: [{ [replaced]: startService() }],
      expects: [isOk('r2 by its own address')],
    },
    {
      text: 'Set arp_ignore and arp_announce first, then add the VIPs to lo. In the other order the real server answers ARP for the VIPs at once, and takes clients from the director. Make both permanent, so that they survive a reboot. The health checks pass without the VIPs too, so `what-if --reload` asks the agent of r2.',
      question: { reload: complete, state: 'CRITICAL', because: `VIP ${vips.web} is missing from r2` },
      ...runOn(
        [replaced],
        ['sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2', ...onLo('add')],
      ),
      expects: [isOk('r2 before it is configured'), isOk('conflict of the VIP')],
    },
    {
      on: ['d2'],
      text: 'Add the real server to keepalived.conf on the standby director, and check the file before keepalived loads it. Until then check_ipvs_drift reports the difference.',
      guide:
        'Add the real server to keepalived.conf, and load the files. It gets clients as soon as d1 has loaded its file.',
      question: { reload: complete, state: 'OK' },
      writes: `virtual_server 192.0.2.10 80 {
    ...
    real_server 192.0.2.22 80 {
        HTTP_GET {
            ...
        }
    }
}`,
      commands: ['check_keepalived_config', 'keepalived -t'],
      inLab: [edit('d2', complete)],
      expects: [isOk('config d2'), isNotLoaded],
    },
    {
      on: ['d2'],
      text: 'Load the file on the standby director, and copy it to the monitoring host. The two files differ until the active director has the real server too.',
      isRoutine: true,
      commands: typedLoad('d2'),
      inLab: loadAndCopy('d2', complete),
      expects: [
        isOk('drift d2'),
        isOk('director d2'),
        { by: 'pair', state: 'WARNING', rule: 'pair-real-server' },
      ],
    },
    {
      on: ['d1'],
      text: 'Do the same on the active director: edit, check, load, copy. From now on r2 gets clients.',
      isRoutine: true,
      commands: ['check_keepalived_config', ...typedLoad('d1', ['m', replaced])],
      inLab: loadAndCopy('d1', complete, ['m', replaced]),
      expects: [isOk('config d1'), isOk('drift d1'), isOk('director d1'), isOk('pair')],
    },
    {
      on: ['m'],
      text: 'Test the service like a client, and check the real server with the new file. Then write the objects of the monitoring system again, and the commands of the new agent: `lvs-checks objects nagios --site shop.yaml -o /etc/nagios4/conf.d` (or `icinga2`), and `nrpe`.',
      commands: [],
      inLab: [],
      expects: [isOk('web IPv4'), isOk('persistent'), isOk('real server r2')],
    },
  ],
}

export const removeRealServer: Operation = {
  title: 'Removing a real server',
  intro: `r2 (${rips.join(' and ')}) will be removed. First its clients leave, then you stop its service, then you remove its VIPs, and last you remove it from the directors. \`what-if --stop r2\` shows at any time which step is next. Schedule a downtime for the host r2. With only the six checks, also schedule one for check_ipvs_drift and for the services of the VIPs: they report r2 as soon as its service has stopped.`,
  steps: [
    {
      on: ['d2'],
      text: 'Set its weight to 0 in all virtual servers, first on the standby director, and check the file before keepalived loads it. A virtual server with `lb_algo sh` needs `sh-fallback`, and `mh` needs `mh-fallback`. Without it, clients whose address leads to r2 are refused while its weight is 0.',
      guide:
        'Set its weight to 0 in all virtual servers, and load the files. Add `sh-fallback` to each virtual server with `lb_algo sh`, and `mh-fallback` for `mh`. Otherwise, clients whose address leads to r2 are refused while its weight is 0.',
      // Some services keep only one real server.
      question: { reload: drained, state: 'WARNING' },
      writes: `virtual_server fwmark 1 {
    lb_algo sh
    sh-fallback
    ...
    real_server 192.0.2.22 0 {
        weight 0
        ...
    }
}`,
      commands: ['check_keepalived_config', 'keepalived -t'],
      inLab: [edit('d2', drained)],
      expects: [isOk('config d2'), isNotLoaded],
    },
    {
      on: ['d2'],
      text: 'Load the file on the standby director, and copy it to the monitoring host.',
      isRoutine: true,
      commands: typedLoad('d2'),
      inLab: loadAndCopy('d2', drained),
      expects: [
        isOk('drift d2'),
        isOk('director d2'),
        { by: 'pair', state: 'WARNING', rule: 'pair-setting' },
      ],
    },
    {
      on: ['d1'],
      text: 'Do the same on the active director: edit, check, load, copy. From now on r2 gets no new connections.',
      question: {
        stop: replaced,
        state: 'WARNING',
        next: 'Set the weight of r2 to 0 in keepalived.conf of d1',
      },
      isRoutine: true,
      commands: ['check_keepalived_config', ...typedLoad('d1')],
      inLab: loadAndCopy('d1', drained),
      expects: [isOk('drift d1'), isOk('pair'), isOk('web IPv4')],
    },
    {
      on: ['m'],
      text: 'Wait until its connections have ended: `--stop` only exits with 0 if stopping the service affects nobody. Persistent clients only leave if net.ipv4.vs.expire_quiescent_template is 1 on the directors. A client that has vanished counts for 15 minutes. To find those, run `ipvsadm -Lnc` on d1: each packet sets the time of a connection back to 15:00. If all are silent for longer than any request takes, you need not wait.',
      commands: ['until lvs-checks what-if --site shop.yaml --stop r2; do sleep 10; done'],
      inLab: [untilSilent(ofReplaced)],
      expects: [isOk('director d1'), isOk('real server r2')],
    },
    {
      on: [replaced],
      text: 'Stop the service, but keep the VIPs for now: the health checks of the directors fail, and the directors remove r2.',
      commands: ['systemctl stop nginx'],
      inLab: [{ [replaced]: stopService }],
      expects: [
        { by: 'real server r2', state: 'CRITICAL', rule: 'service-down' },
        { by: 'drift d1', state: 'WARNING', rule: 'real-server-missing' },
        { by: 'web IPv4', state: 'WARNING', rule: 'realserver-failed' },
      ],
    },
    {
      text: 'Remove the VIPs.',
      question: { stop: replaced, state: 'OK', next: 'Remove the VIPs' },
      ...runOn([replaced], onLo('del')),
      expects: [{ by: 'real server r2', state: 'WARNING', rule: 'drained' }],
    },
    {
      on: ['d2'],
      text: 'Remove r2 from keepalived.conf on the standby director, load the file, and copy it.',
      guide:
        'Remove r2 from keepalived.conf, and load the files. Then write the objects of the monitoring system again, so that it no longer checks r2.',
      question: { stop: replaced, state: 'OK', next: 'If r2 leaves for good' },
      commands: ['check_keepalived_config', ...typedLoad('d2')],
      inLab: loadAndCopy('d2', without),
      expects: [isOk('drift d2'), { by: 'pair', state: 'WARNING', rule: 'pair-real-server' }],
    },
    {
      on: ['d1'],
      text: 'Do the same on the active director. All checks of the cluster are OK again. Write the objects of the monitoring system again, so that it no longer checks r2: `lvs-checks objects nagios --site shop.yaml -o /etc/nagios4/conf.d` (or `icinga2`).',
      isRoutine: true,
      commands: ['check_keepalived_config', ...typedLoad('d1')],
      inLab: loadAndCopy('d1', without),
      expects: [isOk('drift d1'), isOk('director d1'), isOk('pair'), isOk('web IPv4')],
    },
  ],
}
