import { onEachSystem } from '../../checks/remedy-steps.ts'
import type { Remedies } from '../../core/remedy.ts'
import { writeFor } from '../../core/systems.ts'
import type { clusterRules } from './cluster.ts'
import { resourceRemedies } from './resource-remedies.ts'

const showScripts = {
  run: 'journalctl -u keepalived -g script -n 10',
  text: 'Run it on each director: it shows the last results of the script.',
}

const announce = [
  {
    run: 'arping -U -c 3 -I IFACE VIP',
    text: 'On the director that has the VIP. It corrects all routers and hosts at once.',
  },
  {
    text: 'Add vrrp_garp_master_refresh 60 to global_defs on all directors, above the instances, and reload keepalived. The MASTER then announces its VIPs at once and every minute, also those of IPv6.',
  },
] as const

export const clusterRemedies = {
  'agent-silent': {
    means:
      'The monitoring host gets no results from this host. The host may work, but nobody would notice its faults.',
    confirm: [
      ...onEachSystem(
        ({ plugins }) => `${plugins}/check_nrpe -H HOST -c lvs_status`,
        'run it on the monitoring host. The answer must be JSON.',
      ),
      { run: 'lvs-checks status', text: 'Run it on the host itself, to see the results without NRPE.' },
    ],
    fix: [
      ...onEachSystem(
        ({ nrpe }) => `systemctl restart ${nrpe.unit}`,
        'run it on the host, if it refuses the connection.',
      ),
      {
        run: 'lvs-checks objects nrpe --site FILE -o agents',
        text: `If the command is not defined, copy the file of this host to ${writeFor(undefined, ({ nrpe }) => nrpe.folder)} there. Then restart NRPE.`,
      },
      { run: 'lvs-checks status --site FILE --ssh', text: 'Use ssh if the hosts have no NRPE.' },
      {
        run: 'lvs-checks ssh-setup --site FILE --run',
        text: 'With ssh, run it on the monitoring host if the login is refused, or the host key is unknown.',
      },
    ],
  },
  'floating-misplaced': {
    means:
      'A script should move this address to the MASTER of its instance. The addresses of the directors show that it has not.',
    confirm: [
      { run: 'ip -br address', text: 'Run it on each director.' },
      {
        run: 'journalctl -u keepalived -n 50',
        text: 'It shows the last change of role, and errors of its scripts.',
      },
    ],
    fix: [
      { text: 'Run the notify script by hand on the MASTER, and read its errors.' },
      {
        text: 'Remove the address from each other director. notify_backup, notify_fault and notify_stop should do that.',
      },
      {
        text: 'If all directors have the address on purpose, or none, write bound: all or bound: none in the site file.',
      },
    ],
  },
  'vip-not-announced': {
    means:
      'The monitoring host sends the packets for a VIP to a director that does not have it. Routers and clients in the same network probably do the same. This happens if they miss a failover, or after a short split brain that the MASTER has not noticed. The monitoring host may correct its entry within seconds, but a router can need hours.',
    confirm: [
      {
        run: 'ip neigh show to VIP',
        text: 'On routers and clients: should show the MAC of the director that has the VIP.',
      },
    ],
    fix: announce,
    never: 'Do not only correct the entry on the monitoring host: the alarm would end, but not the outage.',
  },
  'short-split-brain': {
    means:
      'A second director was MASTER for a while, and has announced the VIP. If the first one has not noticed that, the router still sends the packets to the second one. The check cannot see the router, so this is a guess.',
    confirm: [
      {
        run: 'ip neigh show to VIP',
        text: 'On the router: should show the MAC of the director that has the VIP.',
      },
    ],
    fix: announce,
  },
  'no-leader': {
    means:
      'The VIP follows the leader of a database, but no director passes the script that tests this role. Clients cannot write.',
    confirm: [showScripts],
    fix: [
      {
        text: 'If the database has no leader, promote the standby with the newest data. Use the tools of the database.',
      },
      { text: 'If it has one, run the script there as its script_user, and read its errors.' },
    ],
    never: 'Do not add the VIP by hand, and do not make the script pass on a standby.',
  },
  'two-leaders': {
    means:
      'Several directors pass the script that only the leader of the database should pass. If both accept writes, their data will differ.',
    confirm: [showScripts],
    fix: [
      {
        text: 'If the database has two leaders, stop the writes on the one without the VIP. Then make it a standby.',
      },
      { text: 'If it has one, correct the script: it must fail on a standby.' },
    ],
    never: 'Do not move the VIP before you know which host has the right data.',
  },
  'vip-not-on-leader': {
    means:
      'The VIP should follow the leader of a database, but it is on a standby. Clients cannot write there.',
    confirm: [showScripts],
    fix: [
      {
        text: 'Give the script weight 0 on all directors. A small weight or nopreempt keeps the VIP on a former leader.',
      },
      { text: 'If keepalived does not run on the leader, start it.' },
    ],
  },
  'gateway-apart': {
    means:
      'With NAT, the real servers send their answers to a gateway VIP. Only the director that has received the request can translate the answer. So this director needs both VIPs.',
    confirm: [{ run: 'ip -br address', text: 'Run it on each director. One of them must have both VIPs.' }],
    fix: [
      {
        text: 'Put the instances of both VIPs into one vrrp_sync_group, on all directors. Then reload keepalived.',
      },
      { text: 'Give the same director the higher priority in both instances.' },
    ],
    never: 'Do not add the gateway by hand: keepalived does not remove it at the next failover.',
  },
  'vip-not-routed': {
    means:
      'A router or a cloud decides where the packets of this address go. The checks cannot see that. After a failover, a script must change the route.',
    confirm: [
      {
        run: 'tcpdump -c 10 -ni any host VIP',
        text: 'Run it on each director while a client connects. It shows who gets the packets.',
      },
    ],
    fix: [
      { text: 'Point the route, or the address in the cloud, to the MASTER.' },
      { text: 'Run the notify script by hand there, and read its errors.' },
      {
        text: 'If no director gets the packets, check the packet filters on the way, such as security groups.',
      },
    ],
  },
  'not-checked': {
    means: 'A check of the cluster has no result, so its faults would not be reported.',
    confirm: [
      {
        run: 'lvs-checks status --site FILE -v',
        text: 'It lists each check without a result, and the reason.',
      },
    ],
    fix: [
      { run: 'lvs-checks status --site FILE -t 60', text: 'Allow more time, if the time was over.' },
      { text: 'Correct the options of this check in the site file, if the message names one.' },
    ],
  },
  'description-missing': {
    means:
      'The check uses the last known description of this director, if it has one. It would not notice a new VIP or service.',
    confirm: [
      {
        run: 'check_lvs_cluster --agent --describe',
        text: 'Run it on the director, as the user of its agent.',
      },
    ],
    fix: [
      { text: 'Install the same version of this package on all hosts.' },
      {
        run: 'lvs-checks objects nrpe --site FILE --ssh -o agents',
        text: 'If NRPE does not know the command, copy the file of this director there. Then restart NRPE.',
      },
      {
        run: 'lvs-checks permissions',
        text: 'Run it on the director, if the agent cannot read keepalived.conf.',
      },
    ],
  },
  'copy-outdated': {
    means:
      'The check follows the director. But it would use the copy if it knew nothing newer about a silent director.',
    confirm: [{ run: 'lvs-checks status --site FILE', text: 'It names the first setting that differs.' }],
    fix: [
      {
        text: 'Give each director a name and an address in the site file. Then remove config, and delete the copies.',
      },
      { text: 'If you want to keep the copy, copy the file again, with its included files.' },
    ],
  },
  'site-outdated': {
    means:
      'Somebody has changed the directors, or the site file has a mistake. The check still connects to each service of the site file.',
    confirm: [{ run: 'lvs-checks status --site FILE', text: 'Its picture shows what the directors have.' }],
    fix: [
      {
        text: 'If the change was intended, remove the entry from the site file. Then run lvs-checks objects again.',
      },
      {
        run: 'check_keepalived_config',
        text: 'Otherwise run it on each director: keepalived may ignore a block with a mistake.',
      },
    ],
  },
  'not-monitored': {
    means:
      'Nagios or Icinga 2 still has the hosts and services of an earlier configuration. The services of the whole cluster follow the directors.',
    confirm: [{ run: 'lvs-checks status --site FILE', text: 'Its picture shows what the directors have.' }],
    fix: [
      {
        text: 'Generate the files again, with the command that the alarm shows. Then reload Nagios or Icinga 2.',
      },
      {
        run: 'lvs-checks docs guide',
        text: 'Set up the agents again, if virtual or real servers have changed.',
      },
    ],
  },
  'port-not-monitored': {
    means:
      'Clients can use this port, but no check asks it. If only one director serves it, it fails after a failover.',
    confirm: [{ run: 'ss -lntp', text: 'Run this on each director, and compare the ports.' }],
    fix: [
      { text: 'Give each director the same ports, and add the port to services in the site file.' },
      { text: 'If clients do not use it, add it with check: none.' },
    ],
  },
  'not-enabled': {
    means: 'Somebody has started this service by hand. After the next reboot, this director would lack it.',
    confirm: [{ run: 'systemctl is-enabled SERVICE', text: 'It must print enabled.' }],
    fix: [
      { run: 'systemctl enable SERVICE', text: 'This does not restart it.' },
      { text: 'If you start it in another way on purpose, use --state not-enabled=ok.' },
    ],
  },
  'source-lost': {
    means:
      'The agent could read this source before. Without it, the checks may miss failing requests or servers. If an alarm has rested on it, clients may still be hurt.',
    confirm: [
      { run: 'lvs-checks status -v', text: 'On the monitoring host, it shows the source and the reason.' },
    ],
    fix: [
      {
        text: 'Follow the hint on the host that the alarm names. If the rotation of a log has changed its permissions, also correct the file of logrotate.',
      },
      {
        run: 'lvs-checks status --forget-sources',
        text: 'If you have removed the source on purpose, run this as root on the monitoring host.',
      },
    ],
  },
  'cannot-store': {
    means:
      'Clients do not notice this. But each service logs in by itself, incidents are missing from the history, and a silent director is unknown.',
    confirm: [
      {
        run: 'ls -ld /var/cache/lvs-checks/user-* /var/tmp/lvs-checks-*',
        text: 'Each folder must belong to the user whose id is in its name. Nobody else may write to it.',
      },
    ],
    fix: [
      { text: 'Run the command that the alarm shows, as root on the monitoring host.' },
      { run: 'df -h /var/cache', text: 'If this file system is full, free some space.' },
      { text: 'To work without a store, set LVS_CHECKS_CACHE=/dev/null for the monitoring system.' },
    ],
  },
  'website-failed': {
    means:
      'The check has asked the VIP for this website by its name, and got an error, no answer or a wrong certificate. The health checks of its servers do not show a fault.',
    confirm: [
      {
        run: 'check_vip_service -I ADDRESS -H NAME -p PORT',
        text: 'Use the VIP and the name of the website. Add -S for HTTPS.',
      },
    ],
    fix: [
      { text: 'Read the log of the application behind this website.' },
      { text: 'If you have closed this website, remove it from all directors.' },
      {
        text: 'If it works for clients, give it a url under websites in the site file, or exclude it with check: none.',
      },
    ],
  },
  'requests-failing': {
    means:
      'The counters or the log of a balancer or a real server show errors for real clients. Health checks only ask for one page, so they may still pass.',
    confirm: [
      { run: 'lvs-checks status -v', text: 'It shows the requests and failures of each pool and server.' },
    ],
    fix: [
      { text: 'Read the log of the application. If it has just been deployed, roll it back.' },
      { text: 'If this share is normal for a website, raise its limits with traffic in the site file.' },
      { text: 'If too few visitors come to prove your repair, run lvs-checks status --confirm-repair.' },
    ],
  },
  'requests-slow': {
    means:
      'Real clients get their answers, but much later than before, or than on the other servers of the pool.',
    confirm: [{ run: 'lvs-checks status -v', text: 'It shows the time of each pool and server.' }],
    fix: [
      { text: 'Check the load of the servers, and of the database behind them.' },
      { text: 'If this time is normal for a website, set slow under traffic in the site file.' },
    ],
  },
  'server-outlier': {
    means:
      'The balancer still sends clients to this server, but they get errors there, or wait. Its siblings work.',
    confirm: [
      {
        run: 'lvs-checks what-if --stop HOST',
        text: 'It shows whether the others can take over, and the steps.',
      },
    ],
    fix: [
      { text: 'Drain the server, if the others can take its load. Then read the log of its application.' },
      { text: 'Let the health check ask for a page that meets this fault.' },
      { text: 'If only its connections last longer, compare the keep-alive settings of the real servers.' },
    ],
  },
  ...resourceRemedies,
  'standby-failed': {
    means:
      'The standby got the same request as the VIP, and has failed it. Clients do not use it yet, but would get this answer after a failover.',
    confirm: [
      {
        run: 'check_vip_service -I ADDRESS -H NAME -p PORT',
        text: 'Run it with the address of each director, and with the options of the service in the site file.',
      },
    ],
    fix: [
      { text: 'Compare the settings and the certificate of the program on both directors.' },
      { text: 'Check that the standby reaches the servers behind it.' },
      {
        text: 'If a standby must answer differently, set ask-real-servers: false for this service in the site file.',
      },
    ],
  },
  'replica-outdated': {
    means:
      'The replica passes its health checks, but its data are old. A failover to it would lose the newer writes. An interruption counts after 30 s.',
    confirm: [
      {
        run: 'check_vip_service --tcp -H ADDRESS -p PORT --protocol mysql --read-only --auth-file FILE',
        text: 'Run it with the address of the replica, and with the protocol of the service.',
      },
    ],
    fix: [
      { text: 'Read the log of the replica. In MySQL and MariaDB, SHOW REPLICA STATUS has the error.' },
      { text: 'If somebody has paused it, use START REPLICA or pg_wal_replay_resume().' },
      { text: 'If the primary has removed the logs that the replica needs, copy the data again.' },
      { text: 'If it follows another replica on purpose, use --state replica-outdated=ok.' },
    ],
  },
  'monitoring-host-cut-off': {
    means:
      'No director, VIP or service answers, and neither does the router of the monitoring host. Clients may be served. But a failed switch or a power loss may have hit the cluster too.',
    confirm: [
      { run: 'ip neigh show', text: 'On the monitoring host: FAILED marks the hosts that do not answer.' },
      { text: 'Open one of your websites from another network.' },
    ],
    fix: [{ text: 'Check the cable, the switch port and the VLAN of the monitoring host.' }],
    never: 'Do not restart a director before you know that clients fail.',
  },
  'cluster-unreadable': {
    means:
      'The check does not know which hosts and services the cluster has. Nothing was checked. With status --at, the history has no look for that time: lvs-checks status --history lists its gaps.',
    confirm: [
      {
        run: 'runuser -u nagios -- lvs-checks status --site FILE',
        text: 'It shows whether the user of the monitoring system can read the site file. Icinga 2 on Red Hat runs as icinga.',
      },
    ],
    fix: [
      { text: 'Move the site file and the files that it names to a folder such as /etc/lvs-checks.' },
      { run: 'chgrp -R nagios /etc/lvs-checks', text: 'Give them to the group of this user.' },
      { run: 'chmod -R g+rX /etc/lvs-checks', text: 'Let this group read them.' },
      { text: 'Run lvs-checks objects again: the generated service contains the path of the site file.' },
    ],
    never: 'Do not let all users read keepalived.conf: it may contain passwords.',
  },
} as const satisfies Remedies<typeof clusterRules>
