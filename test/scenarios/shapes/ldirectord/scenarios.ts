import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { staysHealthy } from '../../../lab/topologies/shape/usual.ts'

/** The guest has no Perl, so it runs the ldirectord of this machine. */
const startLdirectord: string = `perl=/host/usr/lib/x86_64-linux-gnu
folders=$(echo $perl/perl-base $perl/perl5/* $perl/perl/5.*.* /host/usr/share/perl5 /host/usr/share/perl/5.*.* | tr ' ' :)
LD_LIBRARY_PATH=$perl PERL5LIB=$folders /host/usr/bin/perl /host/usr/sbin/ldirectord /lab/shape/ldirectord.cf start`

const stop: string = 'kill $(cat /run/service.pid)'
const start: string = '. /run/start-service'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'One director with ldirectord, and without keepalived',
  hosts: {
    lvs1: director('', {
      links: [{ addresses: ['192.0.2.2/24', '192.0.2.10/32'] }],
      lacksKeepalived: true,
      setup: startLdirectord,
    }),
    web1: realServer('192.0.2.21', { setup: 'add_vip' }),
    web2: realServer('192.0.2.22', { setup: 'add_vip' }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: ['check_vip_ping 192.0.2.10', 'check_vip_service -I 192.0.2.10'],
  needs: ['ldirectord'],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  'service-stopped': {
    title: 'The web server of web2 has stopped, and ldirectord has removed it from the table',
    topology: inGuest(shape, { isSeenHealthy: true }),
    cause: { web2: stop },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'web2',
      alarms: [
        { by: 'web2: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' },
        { by: 'lvs1: check_ipvs_drift', state: 'WARNING', rule: 'real-server-missing' },
      ],
    },
    reader: { byHand: { web2: start } },
  },
  'services-stopped': {
    title: 'Both web servers have stopped before the monitoring has seen them in the table',
    topology: inGuest(shape),
    cause: { web1: stop, web2: stop },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'no-real-server',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'no-real-server' }],
    },
  },
  'ldirectord-stopped': {
    title: 'ldirectord has stopped, and has cleared the table',
    topology: inGuest(shape, { isSeenHealthy: true }),
    cause: { lvs1: 'kill $(cat /run/ldirectord*.pid)' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'virtual-server-missing',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'virtual-server-missing' }],
    },
  },
}
