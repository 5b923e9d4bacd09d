#!/bin/bash
# redirect.sh VIP master|backup: only the standby redirects the VIP to itself. The rule also keeps these packets from its own IPVS.
rule="PREROUTING -d $1 -p tcp -j REDIRECT"
if [ "$2" = backup ]; then
    /sbin/iptables -t nat -A $rule
else
    /sbin/iptables -t nat -D $rule
fi
