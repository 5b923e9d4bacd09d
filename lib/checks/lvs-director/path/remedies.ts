import type { Remedies } from '../../../core/remedy.ts'
import { kernelRemedies } from '../../kernel/remedies.ts'
import { drainServer, networkFolders } from '../../remedy-steps.ts'
import type { pathRules } from './rules.ts'

const makeLasting = {
  text: 'Find the file that sets it, and correct it: grep -rns SETTING /etc/sysctl.conf /etc/sysctl.d.',
} as const

export const pathRemedies = {
  'interface-without-ipv6': {
    means:
      'The kernel has removed all IPv6 addresses of this interface, the VIPs too. Instances with IPv6 VIPs are in FAULT state, and so are all others of their sync group.',
    confirm: [
      { run: 'sysctl net.ipv6.conf.IFACE.disable_ipv6', text: '1: IPv6 is switched off.' },
      { run: 'ip link show IFACE', text: 'The MTU. IPv6 requires at least 1280.' },
    ],
    fix: [
      { run: 'sysctl -w net.ipv6.conf.IFACE.disable_ipv6=0', text: 'Or correct the MTU.' },
      {
        text: 'Restore the IPv6 addresses of this host, for example with the tool that manages its network.',
      },
      { run: 'systemctl restart keepalived', text: 'The instance leaves the FAULT state.' },
      makeLasting,
    ],
  },
  'clients-unanswered': {
    means:
      'Clients connect to the VIP and wait in vain. The health checks of keepalived do not notice it: they go to the address of the real server.',
    confirm: [
      {
        run: 'ipvsadm -Lcn',
        text: 'Many connections to this real server are in the state SYN_RECV. Those to other real servers are not.',
      },
      {
        run: 'check_vip_service -H VIP -p PORT --connections 8',
        text: 'Run it on the monitoring host. Some or all of the connections fail.',
      },
    ],
    fix: [
      {
        run: 'check_lvs_realserver --firewall --vip VIP -p PORT',
        text: 'Run it on the real server: it may lack the VIP, drop packets, or send its answers to a wrong router.',
      },
      {
        run: 'ip route get CLIENT',
        text: 'With NAT, run it on the real server. The route back must lead through the active director, unless that uses SNAT.',
      },
      drainServer('Until you have found the cause, send new clients to the other real servers.'),
      {
        text: 'If no real server answers, check the packet filter of this director, and the router between the real servers and the clients.',
      },
    ],
  },
  'vmac-setting': {
    means:
      'With use_vmac, packets for a VIP arrive on an interface of their own, but answers leave by the interface below. keepalived adjusts the kernel for that only when it starts. A later sysctl, often for all interfaces, has undone it.',
    confirm: [
      {
        run: "sysctl -a -r 'conf.(all|vrrp).*(rp_filter|arp_filter|arp_ignore)'",
        text: 'The larger value of all and the vmac counts. The vmac needs rp_filter 0 or 2, arp_filter 0 and arp_ignore 1.',
      },
    ],
    fix: [
      { text: 'Run the command from the hint of the alarm.' },
      { text: 'Correct the setting in /etc/sysctl.d too, on all directors.' },
    ],
  },
  'vmac-arp-mixed': {
    means:
      'With arp_ignore 0, an interface answers for all addresses of its host. If the vmac does that, packets for this director may reach the other one. If the interface below does, clients may miss a failover.',
    confirm: [
      {
        run: 'arping -c 3 -I IFACE ADDRESS',
        text: 'Run it on another host, for the VIP and for the address of this director. Each should have one MAC.',
      },
    ],
    fix: [
      { text: 'Run the command from the hint of the alarm.' },
      { text: 'Correct the setting in /etc/sysctl.d too, on all directors.' },
    ],
  },
  'vip-without-arp': {
    means:
      'Clients and routers of this network cannot find the VIP. Those that know its MAC address still reach it, for some minutes.',
    confirm: [
      {
        run: 'sysctl net.ipv4.conf.all.arp_ignore net.ipv4.conf.IFACE.arp_ignore',
        text: 'The larger value counts. 0 is right for a director, 1 or 2 for a real server.',
      },
      { run: 'arping -c 3 -I IFACE VIP', text: 'Run it on another host of the network: nobody answers.' },
    ],
    fix: [
      { run: 'ip route add local VIP dev IFACE', text: 'Only if the alarm names a missing local route.' },
      {
        run: 'sysctl -w net.ipv4.conf.all.arp_ignore=0 net.ipv4.conf.IFACE.arp_ignore=0',
        text: 'Run it now.',
      },
      makeLasting,
    ],
  },
  'pings-ignored': {
    means: 'The VIPs work, but every check that uses ping reports them as down.',
    confirm: [{ run: 'sysctl net.ipv4.icmp_echo_ignore_all', text: '1: the kernel ignores all pings.' }],
    fix: [
      {
        run: 'sysctl -w net.ipv4.icmp_echo_ignore_all=0',
        text: 'Or monitor the VIPs with check_vip_service only.',
      },
      makeLasting,
    ],
  },
  'clients-filtered': {
    means:
      'With rp_filter 1, the kernel only accepts a packet if its answer would leave through the same interface. These clients reach neither the VIPs nor this host. The kernel also counts the packets of strangers, so a rising counter is only advice while clients arrive.',
    confirm: [
      { run: 'nstat -az TcpExtIPReversePathFilter', text: 'The counter rises with each dropped packet.' },
      { run: 'ip route get CLIENT', text: 'The interface of the answers.' },
    ],
    fix: [
      { run: 'ip route del NETWORK', text: 'Remove the route that leads to the wrong interface.' },
      {
        run: 'sysctl -w net.ipv4.conf.IFACE.rp_filter=2',
        text: 'If the route is right: the kernel then accepts packets from every address that it can reach.',
      },
      makeLasting,
    ],
  },
  'real-server-off-link': {
    means:
      'With DR, IPVS sends a packet to the MAC address of the real server and keeps the VIP as its destination. Behind a router, this is the MAC address of the router, which sends the packet back to the VIP. Clients of this real server get no answer.',
    confirm: [
      { run: 'ip route get RIP', text: '"via" means that there is a router in between.' },
      {
        run: 'ip -br address show',
        text: 'The networks of this director. The real server must be in one of them.',
      },
      {
        run: 'check_vip_service -H VIP -p PORT --connections 8',
        text: 'Run it on the monitoring host. Some of the connections fail.',
      },
    ],
    fix: [
      {
        text: 'Give the real server an address in a network of both directors, and use it in both configuration files.',
      },
      {
        text: 'Or use lb_kind TUN for this real server. It then needs the VIP on tunl0, rp_filter 0, and must not answer ARP requests for the VIP.',
      },
      { run: 'systemctl reload keepalived', text: 'Start with the director that is BACKUP.' },
    ],
    never:
      'Do not add a route to the VIP on the router: packets would then circulate between the router and the director.',
  },
  'real-server-unroutable': {
    means:
      'The director cannot send packets to this real server, so the real server gets no clients. If keepalived cannot even open a connection for its health check, it leaves the real server in the table, and clients fail.',
    confirm: [
      { run: 'ip route get RIP', text: 'The interface, or an error.' },
      { run: 'ip route show match RIP', text: 'All routes that cover the address. The last one counts.' },
    ],
    fix: [
      { run: 'ip route del NETWORK', text: 'Remove the wrong route. The hint of the check contains it.' },
      {
        run: `grep -rns RIP ${networkFolders} /etc/fail2ban`,
        text: 'Find out what added it. Otherwise it comes back.',
      },
    ],
  },
  'real-server-neighbour': {
    means:
      'The kernel does not ask for the MAC address of this real server, because somebody has set it. If the real server has a new network card, its packets reach nobody.',
    confirm: [
      { run: 'ip neigh show nud permanent', text: 'The MAC addresses that were set by hand.' },
      { run: 'ip link', text: 'Run it on the real server, and compare the MAC address.' },
    ],
    fix: [
      { run: 'ip neigh del RIP dev IFACE', text: 'The kernel then asks for the current MAC address.' },
      { text: 'If the real server still does not answer, it is switched off or has lost its network.' },
    ],
  },
  'slow-link': kernelRemedies['slow-link'],
  'large-packets-lost': {
    means:
      'Health checks and short requests pass, but uploads and long requests may hang. A network card or a switch port drops packets that exceed its MTU, and tells nobody.',
    confirm: [
      {
        run: 'ping -c 3 -s 1472 RIP',
        text: 'It gets no answer, but ping without -s does. Try another real server too.',
      },
      { run: 'ip link show', text: 'Compare the MTU on the directors and on the real server.' },
    ],
    fix: [
      {
        run: 'ip link set IFACE mtu 1500',
        text: 'Use the same MTU on all hosts and switch ports of this network.',
      },
      { text: 'If a packet filter drops large pings on purpose, use --state large-packets-lost=OK.' },
    ],
  },
  'large-packets-rejected': {
    means:
      'Short requests work, but uploads or downloads hang. The director answers each large packet with an ICMP error that contains the MTU. The sender does not get this error, so it repeats the same packet.',
    confirm: [
      {
        run: 'nstat -az IcmpOutDestUnreachs Icmp6OutPktTooBigs',
        text: 'One of these counters rises with each rejected packet.',
      },
      { run: 'tcpdump -c 20 -ni any icmp or icmp6', text: 'The same senders get the error again and again.' },
    ],
    fix: [
      {
        text: 'Let all packet filters on the way accept ICMP "fragmentation needed" and ICMPv6 "packet too big".',
      },
      {
        run: 'iptables -t mangle -A OUTPUT -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss MSS',
        text: 'Or run this on each real server, with the MSS from the alarm. Clients then send smaller packets. For IPv6, use ip6tables.',
      },
      {
        text: 'If the answers are too large, use the chain INPUT instead. Save the rule, so that it survives a reboot.',
      },
      { text: 'Or raise the MTU on the whole way. A tunnel needs room for its header beside 1500 bytes.' },
    ],
  },
  'packets-delayed': {
    means:
      'Packets wait in a queue between this director and a real server. A link is full, has negotiated a low speed, or has a limit.',
    confirm: [
      { run: 'ping -c 3 -s 1472 RIP', text: 'Compare the times with those of another real server.' },
      { run: 'tc -s qdisc show dev IFACE', text: 'Run this on both hosts. It shows the limits.' },
    ],
    fix: [{ text: 'Stop the transfer that fills the link, remove the limit, or replace the cable.' }],
  },
  'packets-lost': {
    means:
      'Some packets arrive and some do not. Health checks fail now and then, so real servers come and go, and clients wait.',
    confirm: [
      { run: 'ping -c 50 -i 0.2 RIP', text: 'The share of lost packets.' },
      { run: 'ip -s link', text: 'Errors and dropped packets of each interface. Run it on both hosts.' },
      { run: 'ethtool IFACE', text: 'Speed and duplex. Half duplex is always wrong.' },
    ],
    fix: [
      { text: 'Replace the cable, or use another port of the switch.' },
      { text: 'If the link is full, find out what uses it: iftop, or the graphs of the switch.' },
    ],
  },
  'ipvs-drops': {
    means:
      'IPVS can protect itself against floods by dropping connections. Set to 3, it always does that: some clients wait a second or more, others fail.',
    confirm: [
      {
        run: 'sysctl net.ipv4.vs.drop_packet net.ipv4.vs.drop_entry net.ipv4.vs.am_droprate',
        text: '0 is off. 1 waits until the memory is low, 2 is active because it is low, 3 is always active.',
      },
    ],
    fix: [
      {
        run: 'sysctl -w net.ipv4.vs.drop_packet=0 net.ipv4.vs.drop_entry=0',
        text: 'Use 1 instead of 0 if you want the protection.',
      },
      {
        run: 'sysctl -w net.ipv4.vs.backup_only=0',
        text: 'Only directors that are real servers too need backup_only.',
      },
      {
        run: 'ipvsadm --stop-daemon backup',
        text: 'On such a director, keep backup_only. Name the VRRP instance in lvs_sync_daemon instead.',
      },
      makeLasting,
    ],
  },
  'vip-misplaced': {
    means:
      'For IPv6, a host answers only on the interface that has the address. Clients look for the VIP in its own network, and get no answer there.',
    confirm: [
      { run: 'ip -6 -br address show', text: 'Compare the networks of the interfaces with the VIP.' },
    ],
    fix: [
      {
        text: 'Write the VIP into virtual_ipaddress with dev and the interface of its network, on both directors.',
      },
      { run: 'systemctl reload keepalived', text: 'keepalived then moves the VIP.' },
    ],
  },
  'real-servers-full': {
    means:
      'Each real server may have a limit of connections (uthreshold). When all have reached it, IPVS refuses new clients, although the service works.',
    confirm: [
      {
        run: 'ipvsadm -Ln --thresholds',
        text: 'Compare Uthreshold with the connections of each real server.',
      },
    ],
    fix: [
      {
        text: 'Raise uthreshold in the real_server blocks of keepalived.conf on both directors, or remove it.',
      },
      {
        run: 'systemctl restart keepalived',
        text: 'If keepalived.conf has no uthreshold, somebody has set it with ipvsadm. This removes it.',
      },
    ],
  },
  'ipvs-timeout': {
    means:
      'IPVS keeps a list of the connections of clients. If a client is silent for longer than this time, IPVS forgets its connection, and the next packet of the client gets an error or no answer.',
    confirm: [
      { run: 'ipvsadm -L --timeout', text: 'The times in seconds: for TCP, for TCP after a FIN, for UDP.' },
    ],
    fix: [
      {
        run: 'ipvsadm --set 900 0 0',
        text: '900 is the default of Linux for TCP. 0 leaves the other times as they are.',
      },
      {
        text: 'Find out who has changed them: lvs_timeouts in keepalived.conf, or a script that runs ipvsadm --set.',
      },
    ],
  },
  'few-local-ports': {
    means:
      'Each connection of this host needs a local port. Without a free one, keepalived cannot check the real servers, and leaves failed ones in its table.',
    confirm: [
      {
        run: 'sysctl net.ipv4.ip_local_port_range net.ipv4.ip_local_reserved_ports',
        text: 'The first and the last port, and those that are reserved for services.',
      },
    ],
    fix: [
      { run: 'sysctl -w net.ipv4.ip_local_port_range="32768 60999"', text: 'This is the default of Linux.' },
      makeLasting,
    ],
  },
  'director-address-twice': {
    means:
      'Real servers send their answers to the wrong host. So health checks fail, and keepalived removes real servers that work.',
    confirm: [
      { run: 'arping -c 3 -I IFACE -D ADDRESS', text: 'It shows the MAC address of the other host.' },
    ],
    fix: [
      { text: 'Find this MAC address in the switch or the hypervisor. Give that host another address.' },
      {
        run: 'arping -U -c 3 -I IFACE ADDRESS',
        text: 'Real servers then learn the right MAC address at once.',
      },
    ],
  },
  'link-silent': {
    means:
      'The cable is plugged in, but no other host is at its end. keepalived only looks at the carrier, so it does not notice this.',
    confirm: [{ run: 'tcpdump -c 10 -eni IFACE', text: 'It shows only packets of this host.' }],
    fix: [
      {
        text: 'Compare the switch port with that of the other director: VLAN, spanning tree, port security.',
      },
      { run: 'systemctl stop keepalived', text: 'If the other director works, stop this one until then.' },
    ],
  },
  'nat-answers-lost': {
    means:
      'With NAT, the director must forward the answers of real servers to clients. Health checks pass, because their answers end at the director.',
    confirm: [
      {
        run: 'ip route get CLIENT from RIP iif IFACE',
        text: 'It shows where the answers go. An error means that the kernel drops them.',
      },
    ],
    fix: [
      {
        run: 'ip rule show',
        text: 'Compare this with the other director, and correct the rule or route that differs.',
      },
      { text: 'If clients are in the network of the real servers, use lb_kind DR.' },
    ],
  },
} as const satisfies Remedies<typeof pathRules>
