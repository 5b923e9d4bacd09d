/** The VIP script of a real server, as handbooks of LVS print it: a VIP on lo, and no ARP for it. It has no header for systemd. */
export const writeVipScript = (vip: string): string => `#!/bin/bash
#description : start realserver
VIP=${vip}
case "$1" in
start)
    echo " start LVS of REALServer"
    /sbin/ip address add $VIP/32 dev lo label lo:0
    echo "1" >/proc/sys/net/ipv4/conf/lo/arp_ignore
    echo "2" >/proc/sys/net/ipv4/conf/lo/arp_announce
    echo "1" >/proc/sys/net/ipv4/conf/all/arp_ignore
    echo "2" >/proc/sys/net/ipv4/conf/all/arp_announce
    ;;
stop)
    /sbin/ip address del $VIP/32 dev lo
    echo "close LVS Directorserver"
    echo "0" >/proc/sys/net/ipv4/conf/lo/arp_ignore
    echo "0" >/proc/sys/net/ipv4/conf/lo/arp_announce
    echo "0" >/proc/sys/net/ipv4/conf/all/arp_ignore
    echo "0" >/proc/sys/net/ipv4/conf/all/arp_announce
    ;;
*)
    echo "Usage: $0 {start|stop}"
    exit 1
esac
`
