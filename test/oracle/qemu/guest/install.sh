#!/bin/bash
# Turns a copy of Debian into the disk of the guest. It runs in a chroot, because the guest is 30 times slower.
# The guest itself is d1, so that its reboot also resets the kernel. d2, r1 and n1 are containers that share its /usr.
set -eu
. /vm/functions.sh

printf '%s\n' '127.0.0.1 localhost' 192.0.2.{'100 m','2 d1','3 d2','21 r1'} '198.51.100.31 n1' >/etc/hosts
ssh-keygen -q -t ed25519 -N '' -f ~root/.ssh/id_ed25519
cp ~root/.ssh/{id_ed25519.pub,authorized_keys}
printf 'StrictHostKeyChecking accept-new\nKexAlgorithms curve25519-sha256\n' >~root/.ssh/config
systemctl -q disable firewalld ufw nginx keepalived ipvsadm networking NetworkManager containerd docker docker.socket
systemctl -q mask {serial-getty@ttyS0,getty@tty1,getty-static,console-getty,e2scrub_reap,ldconfig}.service \
  systemd-{hwdb-update,journal-catalog-update}.service {apt-daily,apt-daily-upgrade,e2scrub_all,fstrim,dpkg-db-backup}.timer

for host in d2 r1 n1; do
  mkdir -p /hosts/$host/{usr,dev,proc,sys,run,tmp}
  cp -a /etc /var /root /bin /sbin /lib /lib64 /vm /hosts/$host/
  mount --bind /usr /hosts/$host/usr
  mount --rbind /dev /hosts/$host/dev
  mount -t proc proc /hosts/$host/proc
done

# install HOST: runs the script from standard input in the files of this host.
install() {
  local root=/hosts/$1
  [ "$1" != d1 ] || root=/
  echo "$1" >"$root/etc/hostname"
  systemd-id128 new >"$root/etc/machine-id"
  chroot "$root" bash -eu >/dev/null
}

enable_ufw="sed -i s/ENABLED=no/ENABLED=yes/ /etc/ufw/ufw.conf; systemctl -q enable ufw"
director='echo net.ipv4.ip_forward=1 >/etc/sysctl.d/director.conf; systemctl -q enable keepalived'
web='cp /etc/hostname /var/www/html/index.html; systemctl -q enable nginx'

# Each packet filter allows what its manual suggests: the ports of the services, and VRRP.
install d1 <<END
$director
for each in service=http{,s} protocol=vrrp port=8848/udp; do firewall-offline-cmd --add-\$each; done
for each in http{,s}; do
  firewall-offline-cmd --add-rich-rule="rule family=ipv4 destination address=192.0.2.11 service name=\$each mark set=1"
done
systemctl -q enable firewalld
END
install d2 <<END
$director
ufw allow 22,80,443/tcp; ufw allow 8848/udp; ufw allow to 224.0.0.18
printf '%s\n' '*mangle' '-A PREROUTING -d 192.0.2.11 -p tcp -m multiport --dports 80,443 -j MARK --set-mark 1' COMMIT >>/etc/ufw/before.rules
$enable_ufw
END
install r1 <<END
$web
sed -i 's/listen 80 default_server;/& listen 443;/' /etc/nginx/sites-available/default
printf 'net.ipv4.conf.all.arp_ignore=1\nnet.ipv4.conf.all.arp_announce=2\n' >/etc/sysctl.d/real-server.conf
for each in service=http{,s} protocol=ipencap; do firewall-offline-cmd --add-\$each; done
systemctl -q enable firewalld
END
install n1 <<END
$web
ufw allow 22,80/tcp
$enable_ufw
END
print_config 150 nat >/etc/keepalived/keepalived.conf
print_config 100 direct nat >/hosts/d2/etc/keepalived/keepalived.conf

# The plan gives r1 an address on tunl0.
echo ipip >/etc/modules-load.d/ipip.conf
mkdir /share
echo 'share /share 9p trans=virtio,msize=262144 0 0' >/etc/fstab
cp /vm/*.service /etc/systemd/system/
systemctl -q enable lan jobs host@{r1,n1}
# Real servers boot first, so that no health check fails. The standby boots last, so that it never is MASTER.
mkdir /etc/systemd/system/{keepalived,host@d2}.service.d
printf '[Unit]\nAfter=host@r1.service host@n1.service\n' >/etc/systemd/system/keepalived.service.d/order.conf
printf '[Unit]\nAfter=keepalived.service\n' >/etc/systemd/system/host@d2.service.d/order.conf
