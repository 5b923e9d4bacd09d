#!/bin/bash
# A host with the forms that only Debian's kernel can boot. boot.ts lists what must come back.
set -eu

put() { mkdir -p "${1%/*}"; cat >>"$1"; }

systemctl -q disable firewalld ufw nginx keepalived ipvsadm ssh NetworkManager-wait-online
systemctl -q enable systemd-networkd
systemctl -q mask {serial-getty@ttyS0,getty@tty1,getty-static,e2scrub_reap,ldconfig,systemd-networkd-wait-online}.service \
  systemd-{hwdb-update,journal-catalog-update}.service {apt-daily,apt-daily-upgrade,e2scrub_all,fstrim,dpkg-db-backup}.timer
echo host >/etc/hostname
echo '127.0.0.1 localhost host' >/etc/hosts
systemd-id128 new >/etc/machine-id
mkdir /share
echo 'share /share 9p trans=virtio,msize=262144 0 0' >/etc/fstab
cp /vm/{jobs,lan}.service /etc/systemd/system/

# The plan in boot.ts has the links, their MACs, and the host dhcp.
printf 'static_lease 00:00:5e:00:53:%s 198.51.100.%s\n' $(seq 11 26 | sed p) | put /etc/leases.conf
printf '%s\n' 'interface eth0' 'lease_file /run/leases' 'option subnet 255.255.255.0' | put /etc/leases.conf
put /etc/systemd/system/leases.service <<'END'
[Unit]
After=lan.service
Before=network-pre.target
[Service]
Type=exec
NetworkNamespacePath=/run/netns/dhcp
ExecStart=/bin/busybox udhcpd -f /etc/leases.conf
[Install]
WantedBy=multi-user.target
END
systemctl -q enable lan jobs leases

put /etc/network/interfaces <<'END'
auto ibond ibond.5 vlan6 i1
iface ibond inet static
  bond-slaves i0
  bond-mode active-backup
  address 192.0.2.11/32
iface ibond.5 inet static
  address 192.0.2.12/32
iface vlan6 inet static
  vlan-raw-device ibond
  address 192.0.2.13/32
iface i1 inet dhcp
allow-hotplug i3
iface i3 inet static
  address 192.0.2.14/32
iface ibond.7 inet static
  address 192.0.2.15/32
END

networkd() { printf '%b\n' "$2" | put "/etc/systemd/network/10-$1"; }
at=20
for each in dbond:bond 'dvlan:vlan\n[VLAN]\nId=5' ddummy:dummy dmacvlan:macvlan 'dipip:ipip\n[Tunnel]\nRemote=203.0.113.1' 'dloose:vlan\n[VLAN]\nId=6'; do
  at=$((at + 1))
  networkd "${each%%:*}.netdev" "[NetDev]\nName=${each%%:*}\nKind=${each#*:}"
  networkd "${each%%:*}.network" "[Match]\nName=${each%%:*}\n[Network]\nAddress=192.0.2.$at/32"
done
networkd dbond.network VLAN=dvlan
networkd d0.network '[Match]\nName=d0\n[Network]\nBond=dbond'
networkd d1.network '[Match]\nName=d1\n[Network]\nDHCP=ipv4'
networkd d2.network '[Match]\nName=d2\n[Network]\nMACVLAN=dmacvlan\nTunnel=dipip'

printf '[keyfile]\nunmanaged-devices=*,except:interface-name:m*\n' | put /etc/NetworkManager/conf.d/own.conf
printf '[main]\nno-auto-default=*\n[device]\nmatch-device=interface-name:m*\nmanaged=1\n' | put /etc/NetworkManager/conf.d/own.conf
profile() {
  nmcli --offline connection add con-name "$1" ifname "$@" >"/etc/NetworkManager/system-connections/$1.nmconnection"
  chmod 600 /etc/NetworkManager/system-connections/*
}
manual='ipv6.method disabled ipv4.method manual ipv4.addresses'
profile mbond type bond mode active-backup $manual 192.0.2.31/32
profile m0 type ethernet master mbond slave-type bond
profile mvlan type vlan dev m2 id 5 $manual 192.0.2.32/32
profile mdummy type dummy $manual 192.0.2.33/32
profile m2 type ethernet ipv4.method disabled ipv6.method disabled
profile mmacvlan type macvlan dev m2 mode bridge $manual 192.0.2.34/32
profile mipip type ip-tunnel mode ipip remote 203.0.113.2 $manual 192.0.2.35/32
profile mmanual type vlan dev mbond id 6 autoconnect no $manual 192.0.2.36/32
profile m1 type ethernet ipv6.method disabled

put /etc/rc.local <<'END'
#!/bin/sh
ip link add sbond type bond
ip link add link s0 name svlan type vlan id 5
ip link add sdummy type dummy
ip link add smacvlan link s2 type macvlan
ip link add sipip type ipip remote 203.0.113.3
ip link add svxlan type vxlan id 5 dstport 4789
ip link add sdown type dummy
for each in s0 s2 sbond svlan smacvlan sipip svxlan ip6tnl0; do ip link set dev $each up; done
ifconfig sdummy up
ifconfig tunl0 192.0.2.50 netmask 255.255.255.255 up
ip address add 2001:db8::50/128 dev ip6tnl0
ip address add 192.0.2.41/32 dev sbond
ip address add 192.0.2.42/32 dev svlan
ip address add 192.0.2.43/32 dev sdummy
ip address add 192.0.2.44/32 dev smacvlan
ip address add 192.0.2.45/32 dev sipip
END
chmod +x /etc/rc.local
echo ip_vs_ftp >>/etc/modules

echo '{ "bridge": "none", "iptables": false, "storage-driver": "vfs" }' | put /etc/docker/daemon.json
mkdir -p /opt/image/{bin,lib64,lib/x86_64-linux-gnu}
cp /bin/busybox /opt/image/bin
for each in $(ldd /bin/busybox | grep -o '/lib\S*'); do cp "$each" "/opt/image$each"; done
