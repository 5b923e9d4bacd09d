import type { Remedies } from '../../../core/remedy.ts'
import { install } from '../../../core/systems.ts'
import {
  keepalivedLog,
  keepalivedStatus,
  lintFirst,
  networkFolders,
  onEachSystem,
  orRestart,
  reload,
  restart,
} from '../../remedy-steps.ts'
import type { rolesRules } from './rules.ts'

const roles = {
  run: 'journalctl -u keepalived -g STATE -n 20',
  text: 'The last line of each instance shows its role: MASTER, BACKUP or FAULT.',
} as const
const networkServices = {
  run: 'journalctl -u systemd-networkd -u NetworkManager -n 50',
  text: 'A network service that restarts may remove addresses that it did not add.',
} as const
const addVip = {
  run: 'ip address add VIP/PREFIX dev IFACE',
  text: 'Add the missing VIP on the MASTER. For IPv6, append: nodad preferred_lft 0.',
} as const
const keepAddresses = {
  text: 'Make the network service keep the addresses of keepalived: KeepConfiguration=yes for systemd-networkd, an unmanaged interface for NetworkManager.',
} as const
const announce = {
  run: 'arping -A -c 3 -I IFACE VIP',
  text: 'On the MASTER, this tells the network where the VIP is. It requires the arping of iputils.',
} as const
const compareVips = {
  run: 'check_keepalived_config --peer FILE',
  text: 'FILE is a copy from the other director. Both must have the same VIPs.',
} as const
const showScript = {
  run: 'grep -rn -A 6 vrrp_script /etc/keepalived',
  text: 'The command that keepalived runs.',
} as const
const showResults = {
  run: 'journalctl -u keepalived -g vrrp_script -n 20',
  text: 'When the script failed and succeeded. keepalived only logs changes.',
} as const
const startService = {
  run: 'systemctl restart haproxy',
  text: 'Start the service that the script checks, for example HAProxy or nginx. keepalived notices it by itself.',
} as const
const repairScript = {
  run: 'lvs-checks try-script NAME',
  text: 'If the service works, the script is wrong. This runs it once as keepalived does, and shows its output. Correct it, and reload keepalived.',
} as const

const allowFailure = {
  text: 'If a failure is normal, because the script only decides which director is preferred, use --state script-failed=OK --state no-takeover=OK.',
} as const

export const rolesRemedies = {
  'vip-bound-without-keepalived': {
    means:
      'keepalived was killed and could not remove its VIPs. The other director has taken them too, so clients reach one or the other by chance. On this host, nothing checks the real servers any more.',
    confirm: [
      keepalivedStatus,
      { run: 'ip address show to VIP', text: 'The VIP is on an interface of this host.' },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on a third host of that network. Two directors answer for the VIP.',
      },
    ],
    fix: [
      lintFirst,
      {
        run: 'systemctl start keepalived',
        text: 'keepalived takes over the VIPs that it finds. If it becomes BACKUP, it removes them.',
      },
      {
        run: 'ip address del VIP/PREFIX dev IFACE',
        text: 'If you cannot start keepalived now, remove each VIP. Only the other director then answers for them.',
      },
      {
        run: 'journalctl -k -g oom',
        text: 'Find out who killed keepalived. If the kernel did because it ran out of memory, set OOMScoreAdjust=-900 in a drop-in of keepalived.service.',
      },
    ],
    never:
      'Do not remove the VIPs before you have seen that the other director has them: until then, this host still serves.',
  },
  'interface-down': {
    means:
      'An interface that an instance uses or tracks does not work on this host. The instance and its sync group are in FAULT state, so only the other director can serve.',
    confirm: [
      {
        run: 'ip -br link',
        text: 'DOWN: somebody switched the interface off. LOWERLAYERDOWN or NO-CARRIER: check the cable, the switch or the underlying interface.',
      },
      {
        run: 'ethtool IFACE',
        text: '"Link detected: no" means that the cable or the switch port does not work.',
      },
      { run: 'journalctl -k -g IFACE -n 20', text: 'When the link went down, and what the driver logged.' },
    ],
    fix: [
      {
        run: 'ip link set IFACE up',
        text: 'If the interface is only switched off. keepalived itself can leave an interface such as vrrp.51 down when its VRRP process crashes (use_vmac). The VIPs return within seconds.',
      },
      { text: 'Without a carrier: repair the cable, the switch port or the host of the virtual machine.' },
      {
        run: 'grep -rn interface /etc/keepalived',
        text: 'If the interface does not exist, it was renamed, or the file belongs to another host. Correct the name, then reload keepalived.',
      },
      roles,
    ],
  },
  'vip-partly-bound': {
    means:
      'If this host is MASTER, the services of the missing VIPs are down. If it is BACKUP, two directors answer for the VIPs that are here.',
    confirm: [
      roles,
      { run: 'ip -br address', text: 'Each interface, its state and its addresses.' },
      {
        run: 'grep -rn -A 8 virtual_ipaddress /etc/keepalived',
        text: 'The VIPs that the instance should have.',
      },
      networkServices,
    ],
    fix: [
      addVip,
      {
        run: 'ip address del VIP/PREFIX dev IFACE',
        text: 'On a BACKUP, remove the VIPs that are still there.',
      },
      orRestart,
      keepAddresses,
    ],
    never:
      'Do not rely on a reload: keepalived believes that the address exists, and only adds VIPs that are new in the file.',
  },
  'sync-group-torn': {
    means:
      'Instances that belong together are on two directors. Packets that arrive through one instance and leave through another are lost, for example with NAT or a firewall.',
    confirm: [
      roles,
      {
        run: 'grep -rn -A 8 vrrp_sync_group /etc/keepalived',
        text: 'Both directors must have the same names in the group.',
      },
      {
        run: 'check_keepalived_config --peer FILE',
        text: 'FILE is a copy from the other director. The check compares priorities and groups.',
      },
    ],
    fix: [
      { run: 'systemctl restart keepalived', text: 'Run this on the director that should be BACKUP.' },
      keepalivedLog,
    ],
  },
  'vip-missing-on-master': {
    means:
      'This director is MASTER but does not have the VIP. The other director does not take it as long as it receives adverts. All services of the VIP are down.',
    confirm: [roles, { run: 'ip address show to VIP', text: 'It prints nothing.' }, networkServices],
    fix: [addVip, announce, orRestart, keepAddresses],
    never: 'Do not rely on a reload: it does not add the VIP again.',
  },
  'vip-missing': {
    means:
      'This director uses no VRRP, so it needs each VIP all the time. Without the VIP, the kernel does not pass packets to IPVS. Clients that a router still sends here get no answer.',
    confirm: [{ run: 'ip route get VIP', text: 'The answer must begin with "local".' }, networkServices],
    fix: [
      {
        run: 'check_ipvs_drift',
        text: 'If quorum_down removes the VIP, repair the real servers. Then quorum_up adds it again.',
      },
      {
        run: 'ip address add VIP/32 dev lo',
        text: 'If a router spreads the clients over several directors. A single director needs the VIP on the interface to its clients.',
      },
      { text: 'Write the VIP into static_ipaddress of keepalived.conf, or into the network settings.' },
      {
        text: 'If Pacemaker or another program moves the VIP, write ha_suspend into each virtual_server. Then the check accepts a standby without the VIP.',
      },
    ],
    never: 'Do not add the VIP on a standby if another program moves it: two hosts would answer for it.',
  },
  'vip-bound-on-backup': {
    means:
      'This host has the VIP, although the other director is MASTER. Both answer for it, so clients reach one or the other by chance. Somebody or a network service added the VIP, or a killed keepalived left it.',
    confirm: [
      roles,
      { run: 'ip address show to VIP', text: 'Run it on both directors. Both have the VIP.' },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on a third host of that network. Two directors answer.',
      },
    ],
    fix: [
      { run: 'ip address del VIP/PREFIX dev IFACE', text: 'Remove the VIP here, not on the MASTER.' },
      {
        run: `grep -rns VIP ${networkFolders}`,
        text: 'Only keepalived may add the VIP: remove it from all files that you find.',
      },
      announce,
    ],
    never: 'Do not remove the VIP on the MASTER: for a while, no host would answer for it.',
  },
  'vip-duplicate': {
    means:
      'Before the kernel used the IPv6 address, another host answered for it. The kernel has therefore disabled it. Users of the VIP reach the other host, or none.',
    confirm: [
      { run: 'ip -6 address show to VIP', text: 'It shows dadfailed next to the VIP.' },
      { run: 'ndisc6 -m VIP IFACE', text: 'The MAC address of the host that answers.' },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on the other director or a third host. It tells whether a director, a real server or another host answers.',
      },
    ],
    fix: [
      { text: 'Remove the VIP from the host that answers. A real server may only have it on lo, with /128.' },
      { run: 'ip -6 address del VIP/PREFIX dev IFACE', text: 'Remove the disabled address here.' },
      restart,
    ],
    never: 'Do not disable duplicate address detection: two hosts would then use the address.',
  },
  'vrid-taken': {
    means:
      'Another cluster in this network uses the same virtual_router_id with a higher priority. Since version 2.3.3, keepalived accepts its adverts: both directors become BACKUP and give up the VIPs. Or virtual_ipaddress differs between the directors.',
    confirm: [
      compareVips,
      {
        run: 'tcpdump -c 20 -nni IFACE vrrp',
        text: 'Each line shows a sender, its vrid and its priority. "No host answers" means that this sender does not have your VIPs.',
      },
    ],
    fix: [
      {
        run: 'tcpdump -c 100 -nni IFACE vrrp',
        text: 'The numbers after vrid are in use. Choose another one from 1 to 255. IPv4 and IPv6 count separately.',
      },
      {
        text: 'Change virtual_router_id on both directors, then reload both. Or let the owner of the other cluster change it.',
      },
      { text: 'Write down which cluster uses which number: 51 is the default in most examples.' },
    ],
    never:
      'Do not just raise the priority: your cluster would then take over the VRID, and the other one would lose its VIPs.',
  },
  'vips-differ': {
    means:
      'virtual_ipaddress differs between the directors, or differed until a moment ago. After a failover, a VIP that only one of them has does not answer.',
    confirm: [compareVips],
    fix: [
      { text: 'Write the same VIPs on both directors, then reload both.' },
      {
        run: 'systemctl reload keepalived',
        text: 'If they are the same already, this ends the advice: keepalived logs it again only if they still differ.',
      },
    ],
  },
  'no-takeover': {
    means:
      'The service behind the VIPs does not work here, and no other director has taken over. Probably it works on none of them, so clients get no answer.',
    confirm: [
      {
        run: 'check_lvs_director',
        text: 'Run it on the other directors: it shows whether the script fails there too, or keepalived is not running.',
      },
      showResults,
      showScript,
    ],
    fix: [
      startService,
      {
        text: 'If the service works on another director, find out why it does not take over: its effective priority must be higher. With nopreempt, it never takes over from a director that is alive.',
      },
      repairScript,
      allowFailure,
    ],
    never:
      'Do not remove the script from track_script to get the VIPs back: clients would reach a host without the service.',
  },
  'script-failed': {
    means:
      'The service behind the VIPs does not work on this director. Another director serves the clients. If it fails too, nobody does.',
    confirm: [showResults, showScript],
    fix: [
      startService,
      repairScript,
      allowFailure,
      {
        text: 'If only the leader of a database passes it, add it to leader-scripts: in the site file, or use --leader-script.',
      },
    ],
    never:
      'Do not make the script succeed without the service: the VIPs would move to a host that cannot serve.',
  },
  'instance-fault': {
    means:
      'Something that the instance tracks has failed here, so it cannot become MASTER. The other director has the VIPs. If it fails, no host answers for them.',
    confirm: [
      keepalivedLog,
      { run: 'ip -br link', text: 'The interface of the instance and those in track_interface are UP.' },
      {
        run: 'grep -rn -A 6 -E "vrrp_script|track_" /etc/keepalived',
        text: 'What the instance tracks. Test each script with lvs-checks try-script NAME.',
      },
    ],
    fix: [
      {
        text: 'Repair the tracked interface, process or BFD session, or what the tracked script or file checks. The instance then leaves the FAULT state by itself.',
      },
      {
        text: 'If a script is too slow, increase timeout, interval or fall in its vrrp_script. Then reload keepalived.',
      },
    ],
    never:
      'Do not remove the tracking to make the instance MASTER: the VIPs would then be on a director that cannot serve.',
  },
  'instance-stuck': {
    means:
      'Somebody has deleted the interface and created it again, as a restart of the network does with a VLAN or a bond. keepalived has not opened its sockets again. So this director hears no adverts, and never takes over.',
    confirm: [keepalivedLog, { run: 'ss -wap', text: 'A working instance has two sockets for vrrp.' }],
    fix: [
      {
        run: 'systemctl restart keepalived',
        text: 'It opens the sockets. Do this after each restart of the network.',
      },
    ],
  },
  'addresses-unreadable': {
    means: 'Until you fix this, the check does not notice if a VIP is missing.',
    confirm: [
      { run: 'ip -j -d address show', text: 'Run it as the user of the check. It must print JSON.' },
      { run: 'ip -V', text: 'The checks require iproute2 5.0 (ss190319) or later.' },
    ],
    fix: onEachSystem(install('ip'), 'if ip is missing or too old.'),
  },
  'role-unexpected': {
    means:
      'The VIPs have moved to the standby director, so no other director can take over. Or both directors are MASTER.',
    confirm: [
      roles,
      { run: 'systemctl status keepalived', text: 'keepalived should be active on both directors.' },
      {
        run: 'check_vip_conflict -H VIP',
        text: 'Run it on a third host of that network. Only one director answers.',
      },
      {
        run: 'grep -rn -E "priority|nopreempt|state" /etc/keepalived',
        text: 'With nopreempt, the VIPs stay where they are until somebody moves them.',
      },
    ],
    fix: [
      { text: 'Repair what made them move: the other director, its interface or its tracked scripts.' },
      {
        run: 'systemctl restart keepalived',
        text: 'With nopreempt, run it on the director that should be BACKUP. Choose a quiet hour.',
      },
      { text: 'If the new role is correct, change --role of the check.' },
    ],
    never:
      'Do not move the VIPs back before you know why they moved. They would move again, and each move breaks connections.',
  },
  'no-such-instance': {
    means: 'The check cannot compare the role of this instance with --role.',
    confirm: [
      { run: 'grep -rn vrrp_instance /etc/keepalived', text: 'Compare the names letter by letter.' },
      { run: 'check_lvs_director -v', text: 'The instances that the check has found.' },
    ],
    fix: [
      { text: 'Use the name from keepalived.conf in --role.' },
      {
        text: 'Only the log shows the role of an instance without VIPs: let the check read it, and remove --no-log.',
      },
      reload,
    ],
  },
} as const satisfies Remedies<typeof rolesRules>
