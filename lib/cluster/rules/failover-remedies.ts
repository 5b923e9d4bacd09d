import type { Remedies, Remedy, Step } from '../../core/remedy.ts'
import { clusterRemedies } from './cluster-remedies.ts'
import type { failoverRules } from './failover.ts'

const whatIf: Step = {
  run: 'lvs-checks what-if --site FILE',
  text: 'Run it on the monitoring host. It lists each failure with its result, and changes nothing.',
}
const status: Step = {
  run: 'lvs-checks status --site FILE',
  text: 'If a host has a fault now, fix that first. The weakness may end with it.',
}
const reload: Step = {
  run: 'lvs-checks what-if --site FILE --reload HOST',
  text: 'After you have edited keepalived.conf, this shows what its reload does.',
}
const tables: Step = { run: 'ipvsadm -Ln', text: 'Run it on each director, and compare the tables.' }
const drift: Step = {
  run: 'check_ipvs_drift',
  text: 'Run it on the standby. It shows why its table differs from keepalived.conf.',
}

const explain = (means: string, fix: readonly (Step | string)[], ...confirm: readonly Step[]): Remedy => ({
  means,
  confirm: [whatIf, ...confirm],
  fix: fix.map(each => (typeof each === 'string' ? { text: each } : each)),
})

export const failoverRemedies = {
  'vip-would-stay': {
    ...explain(
      'If this tracker fails, the VIP stays with the dead service. A weight only lowers the priority. The standby takes over if its own priority is then higher, and never with nopreempt.',
      [
        status,
        'Use weight 0 on all directors: a failure then causes the FAULT state. Without nopreempt, a larger weight works too.',
        reload,
        'If the failure need not move the VIP, name the tracker under preferences: in the site file.',
      ],
      {
        run: 'grep -n -E "priority|weight|nopreempt" /etc/keepalived/keepalived.conf',
        text: 'Run it on each director. The weight must be larger than the difference of the priorities.',
      },
    ),
    never: 'Do not declare the only test of a service as a preference: its VIP would still stay.',
  },
  'vip-would-vanish': explain(
    'After this failure, no director has the VIP, and clients get no answer. The other directors are down, are in FAULT state, or lack its instance. Or the kernel removes the VIP together with the first address of its subnet.',
    [
      status,
      'Give each VIP an instance on at least two directors.',
      'If VIPs share a subnet in which the director has no address, add promote_secondaries to their instances.',
      reload,
    ],
  ),
  'vip-would-split': explain(
    'After this failure, several directors have the VIP, or it keeps moving. Standbys that do not hear each other stay quiet as long as both hear the MASTER.',
    [
      'List each of the other directors in unicast_peer, on every director.',
      'Use the same virtual_router_id, advert_int, authentication and sync groups on all directors.',
      reload,
    ],
    {
      run: 'grep -A 5 unicast_peer /etc/keepalived/keepalived.conf',
      text: 'Run it on each director. It must name all the others.',
    },
  ),
  'failover-slow': explain(
    'The VIP moves after this failure, but clients get no answer for a long time. preempt_delay also delays a failover that a weight causes.',
    [
      'Use weight 0 for the tracker on all directors, or lower preempt_delay.',
      'If keepalived notices the failure late, lower interval and fall of the script, or advert_int.',
      reload,
    ],
  ),
  'service-would-fail': explain(
    'The director that takes over cannot serve the clients: its program does not run, or it drops their packets, or does not forward them.',
    [status],
    { run: 'lvs-checks status', text: 'Run it on the standby.' },
  ),
  'service-untracked': explain(
    'The VIP moves if its director dies, but not if only the program behind it dies. keepalived does not watch this program, or only watches another one.',
    ['Test the service in a vrrp_script, and add that to track_script on all directors.', reload],
  ),
  'weight-is-preference': explain(
    'The VIP stays if this tracker fails. You have declared its weight as a preference, so this is not a problem.',
    ['If its failure must move the VIP, remove it from preferences: in the site file.'],
  ),
  'service-would-be-missing': explain(
    'The director that takes over lacks this virtual server. It answers for the VIP, but refuses the connections.',
    [drift, 'If its keepalived.conf lacks the virtual server, add it there.', reload],
    tables,
  ),
  'no-server-would-remain': explain(
    'After this failure, the virtual server has no real server, and its clients get no answer. A lost quorum removes the healthy real servers too.',
    [status, 'Add a real server on all directors, or lower the quorum.', reload],
    tables,
  ),
  'sorry-server-would-answer': explain(
    'After this failure, too few real servers remain, and clients get the sorry server instead of the service.',
    [status, 'Add a real server on all directors, or lower the quorum.', reload],
    tables,
  ),
  'quorum-would-be-lost': explain(
    'After this failure, the weights of the real servers are below the quorum. Clients are still served, but keepalived runs quorum_down.',
    ['Add a real server on all directors, or lower the quorum.', reload],
    tables,
  ),
  'fewer-servers-would-remain': explain(
    'The standby uses fewer real servers than the active director. After a failover, these get all the load.',
    [drift, 'Use the same real servers and weights on all directors.'],
    tables,
  ),
  'failure-would-go-unnoticed': explain(
    'This real server has no health check. If it dies, the director keeps sending clients to it.',
    [
      'Add a health check to its real_server, on all directors. For TCP, use TCP_CHECK or HTTP_GET. For UDP, use DNS_CHECK, UDP_CHECK or MISC_CHECK. A check for the wrong protocol removes all real servers.',
      reload,
    ],
  ),
  'clients-would-be-refused': explain(
    'After this failure, IPVS refuses some clients. sh, mh and dh keep choosing a real server with weight 0, or the remaining ones reach their uthreshold.',
    [
      'With sh or mh, add sh-fallback or mh-fallback to the virtual server on all directors.',
      'dh has no fallback, so use another scheduler, or remove inhibit_on_failure.',
      'With uthreshold, raise it, or add a real server.',
      reload,
    ],
  ),
  'clients-would-stay': explain(
    'inhibit_on_failure keeps a dead real server in the table, with weight 0. IPVS still sends persistent clients to it, and UDP clients that keep their port.',
    [
      { run: 'sysctl -w net.ipv4.vs.expire_quiescent_template=1', text: 'Run it on all directors.' },
      'For UDP, remove inhibit_on_failure, and set net.ipv4.vs.expire_nodest_conn to 1.',
      'Write these settings into a file in /etc/sysctl.d too.',
    ],
    { run: 'sysctl net.ipv4.vs.expire_quiescent_template', text: 'Run it on each director. It must be 1.' },
  ),
  'gateway-would-part': explain(
    'With NAT, the real servers send their answers to a gateway address. After this failure, that address and the VIP are on different directors, so clients get no answer.',
    ['Put the instances of the VIP and of the gateway into one vrrp_sync_group, on all directors.', reload],
  ),
  'dead-server-would-be-used': explain(
    'The standby has not noticed that a real server is dead. With ha_suspend, its health checks only begin when it has the VIP.',
    [status, 'Remove ha_suspend on all directors.', reload],
    tables,
  ),
  'servers-would-come-late': explain(
    'After a failover, the new director has no real server until its health checks have passed. alpha and ha_suspend together cause this.',
    ['Remove ha_suspend on all directors.', reload],
    tables,
  ),
  'drained-server-would-be-used': explain(
    'A real server has weight 0 on the active director, but not on the standby. After a failover, it gets new clients again.',
    ['Use the same weight on all directors, until the work on this real server has ended.'],
    tables,
  ),
  'sync-would-not-help': explain(
    'lvs_sync_daemon is configured, but the standby gets no copies of the connections. A failover breaks them all.',
    [
      {
        run: 'ipvsadm -L --daemon',
        text: 'Run it on each director. Interface, id, group and port must fit.',
      },
      'Let the packet filter accept the copies, by default on UDP port 8848.',
    ],
    {
      run: 'ipvsadm -Lnc',
      text: 'Run it on the standby. It must list the connections of the active director.',
    },
  ),
  'table-unknown': explain(
    'The agent of a director has not sent its IPVS table. The check cannot tell which real servers get the clients.',
    [
      {
        run: 'lvs-checks permissions',
        text: 'Run it on this director. It shows what the agent cannot read.',
      },
    ],
  ),
  'cannot-predict': explain(
    'The check cannot tell what this failure does. A director is silent, its agent is too old, a standby is untested, or the result depends on chance.',
    [
      status,
      'If only a failover can show it, test one. Then list the service under failover-tested: in the site file.',
      'Install version 0.10.0 or later of nagios-plugins-lvs on all directors.',
      'Use priorities and weights that never lead to a tie.',
    ],
  ),
  'cluster-unreadable': clusterRemedies['cluster-unreadable'],
} satisfies Remedies<typeof failoverRules>
