import { startService, stopService } from '../cluster.ts'
import type { HostName } from '../network.ts'
import type { Unlisted } from './unlisted.ts'

const conf = '/etc/keepalived/keepalived.conf'
const kept = '/run/keepalived.conf.kept'

/** Changes keepalived.conf with a sed script, and reloads keepalived. */
const edit = (on: HostName, script: string) => ({
  on,
  run: `cp -p ${conf} ${kept}\nsed -i '${script}' ${conf}\nkill -HUP $(cat /run/keepalived.pid)\nsleep 0.5`,
})
const restoreFile = `cp -p ${kept} ${conf}\nrm ${kept}\n`
const restore = (on: HostName) => ({
  on,
  run: `${restoreFile}kill -HUP $(cat /run/keepalived.pid)\nsleep 0.5`,
})

/** The regular job copies the changed files to all hosts, as the lab does at its start. */
const holders = ['d1', 'd2', 'r1', 'r2', 'r3', 'r4', 'n1', 'm'] as const
const copies = (names: readonly string[], script: string) =>
  holders.map(on => ({
    on,
    run: `mkdir /run/lvs.kept\ncp -p /run/lvs/d1.conf /run/lvs/d2.conf /run/lvs.kept\nsed -i '${script}' ${names.map(name => `/run/lvs/${name}.conf`).join(' ')}`,
  }))
const restoreCopies = holders.map(on => ({
  on,
  run: 'cp -p /run/lvs.kept/d1.conf /run/lvs.kept/d2.conf /run/lvs\nrm -r /run/lvs.kept',
}))

const stop = `kill $(cat /run/keepalived.pid)
while [ -e /run/keepalived.pid ]; do sleep 0.1; done
`
const start = 'keepalived --log-detail\n'

const plainCheck = String.raw`/^virtual_server group SECURE {/,/^}/s/TCP_CHECK {/HTTP_GET {\n            url {\n                path \/health\n                status_code 200\n            }/`
const wrongProtocol = '/^virtual_server 192.0.2.10 53 {/,/^}/s/protocol UDP/protocol TCP/'
const foreignSource = String.raw`s/^\( *\)HTTP_GET {/&\n\1    bindto 192.0.2.2/`
const wrongCard = String.raw`s/^ *2001:db8::10\/128$/& dev eth1/`
const trackBackup = String.raw`/^vrrp_instance VI_WEB {/,/^}/s/^    priority 150$/&\n    track_interface {\n        backup0\n    }/`

export const deployments: readonly Unlisted[] = [
  {
    title: 'The health check of the HTTPS service was improved to ask for a page, but it asks in plain HTTP',
    names: /SSL_GET|TLS/,
    cause: [edit('d1', plainCheck), edit('d2', plainCheck), ...copies(['d1', 'd2'], plainCheck)],
    fix: [restore('d1'), restore('d2'), ...restoreCopies],
    seconds: 15,
  },
  {
    title:
      'A virtual server was copied from its neighbour, and port 53 is now balanced for TCP instead of UDP',
    names: /protocol TCP/,
    cause: [edit('d1', wrongProtocol), edit('d2', wrongProtocol), ...copies(['d1', 'd2'], wrongProtocol)],
    fix: [restore('d1'), restore('d2'), ...restoreCopies],
    seconds: 10,
  },
  {
    title: 'The health checks of d2 were copied from d1, with the source address of d1',
    names: /bindto/,
    cause: [edit('d2', foreignSource), ...copies(['d2'], foreignSource)],
    fix: [restore('d2'), ...restoreCopies],
    seconds: 15,
  },
  {
    title: 'The disk of d2 was full when keepalived.conf was deployed, and only its first part was written',
    names: /no closing brace|disk/,
    cause: [
      {
        on: 'd2',
        // A small file system above the old folder. The archive leaves one free page for the new file.
        run: `cp -p ${conf} ${kept}
mount -t tmpfs -o size=64k,mode=755 tmpfs /etc/keepalived
: >${conf}
head -c 61440 /dev/zero >/etc/keepalived/old-versions.tar
{ echo '# Managed by Ansible'; cat ${kept}; } >${conf} || true
rm ${kept}`,
      },
    ],
    fix: [{ on: 'd2', run: 'umount -l /etc/keepalived' }],
    seconds: 5,
  },
  {
    title: 'n1 was cloned from a machine that may talk only to its own network: its packets have a TTL of 1',
    names: /ip_default_ttl/,
    cause: [{ on: 'n1', run: 'sysctl -qw net.ipv4.ip_default_ttl=1' }],
    fix: [{ on: 'n1', run: 'sysctl -qw net.ipv4.ip_default_ttl=64' }],
    seconds: 10,
  },
  {
    title:
      'Somebody made d1 also receive connections from d2, and with backup_only its IPVS balances nothing any more',
    names: /backup_only/,
    cause: [
      {
        on: 'd1',
        run: `sysctl -qw net.ipv4.vs.backup_only=1
ipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51`,
      },
    ],
    fix: [{ on: 'd1', run: 'ipvsadm --stop-daemon backup\nsysctl -qw net.ipv4.vs.backup_only=0' }],
    seconds: 10,
  },
  {
    title:
      'After a kernel upgrade, sysctl.conf was read on d1 before ip_vs was loaded, and clients stay on dead servers',
    names: /expire_quiescent_template/,
    cause: [
      {
        on: 'd1',
        run: 'sysctl -qw net.ipv4.vs.expire_nodest_conn=0 net.ipv4.vs.expire_quiescent_template=0',
      },
    ],
    fix: [
      {
        on: 'd1',
        run: 'sysctl -qw net.ipv4.vs.expire_nodest_conn=1 net.ipv4.vs.expire_quiescent_template=1',
      },
    ],
    seconds: 5,
  },
  {
    title:
      'The renewal on r2 installed a new key with the old certificate, and the web server died when it reloaded them',
    names: /nothing listens/,
    cause: [
      {
        on: 'r2',
        run: `cp -p /run/tls.pem /run/tls.pem.kept
/lab/node -e '
const crypto = require("node:crypto"), fs = require("node:fs")
const old = fs.readFileSync("/run/tls.pem", "latin1")
const { asymmetricKeyType: type, asymmetricKeyDetails: details } = crypto.createPrivateKey(old)
const { privateKey } = crypto.generateKeyPairSync(type, { ...details, publicExponent: 65537 })
const key = privateKey.export({ type: "pkcs8", format: "pem" })
fs.writeFileSync("/run/tls.pem", key + old.slice(old.indexOf("-----BEGIN CERTIFICATE")))
'
kill -HUP $(cat /run/service.pid)`,
      },
    ],
    fix: [
      {
        on: 'r2',
        run: `cp -p /run/tls.pem.kept /run/tls.pem
rm /run/tls.pem.kept
if [ -d /proc/$(cat /run/service.pid) ]; then
${stopService}fi
${startService()}`,
      },
    ],
    seconds: 15,
  },
  {
    title: 'The new release on r1 forgot its TLS settings, and speaks plain HTTP on port 443',
    names: /2 of 4 connections failed/,
    cause: [
      {
        on: 'r1',
        run: `${stopService}export NO_TLS=1\n${startService()}`,
      },
    ],
    fix: [{ on: 'r1', run: `${stopService}${startService()}` }],
    seconds: 10,
  },
  {
    title: 'A broken crawler keeps all 20 workers of the web server on r3 busy',
    names: /closed the connection/,
    cause: [
      {
        on: 'r3',
        run: `${stopService}export WORKERS=20\n${startService()}`,
      },
      {
        on: 'x',
        run: `/lab/node -e '
const { connect } = require("node:net")
const open = () => connect(80, "192.0.2.23").resume().on("error", () => {}).on("close", () => setTimeout(open, 500))
for (let i = 0; i < 22; i++) open()
' >/dev/null 2>&1 &
echo $! >/run/crawler.pid`,
      },
    ],
    fix: [
      { on: 'x', run: 'kill $(cat /run/crawler.pid)\nrm /run/crawler.pid' },
      { on: 'r3', run: `${stopService}${startService()}` },
    ],
    seconds: 20,
  },
  {
    title: 'After an edit, d1 has the IPv6 VIP on the network card of the inner network',
    names: /eth1/,
    cause: [
      edit('d1', wrongCard),
      ...copies(['d1'], wrongCard),
      // The neighbour entries of the clients expire.
      { on: 'm', run: 'ip -6 neighbour flush dev eth0' },
    ],
    fix: [restore('d1'), ...restoreCopies],
    seconds: 10,
  },
  {
    title:
      'A hardening guide forbids multicast memberships on d2, and since its upgrade keepalived cannot join the VRRP group',
    names: /multicast|igmp_max_memberships/,
    cause: [{ on: 'd2', run: `sysctl -qw net.ipv4.igmp_max_memberships=0\n${stop}${start}` }],
    fix: [
      {
        on: 'd2',
        run: `sysctl -qw net.ipv4.igmp_max_memberships=20\nif [ -e /run/keepalived.pid ]; then\n${stop}fi\n${start}`,
      },
    ],
    seconds: 15,
  },
  {
    title:
      'Since the package upgrade, keepalived on d2 reads the old file that the package manager put aside',
    names: /dpkg-old/,
    cause: [
      {
        on: 'd2',
        run: `sed '/^virtual_server 192.0.2.10 8000 {/,/^}/d' ${conf} >${conf}.dpkg-old
${stop}keepalived --log-detail -f ${conf}.dpkg-old`,
      },
    ],
    fix: [{ on: 'd2', run: `${stop}rm ${conf}.dpkg-old\n${start}` }],
    seconds: 12,
  },
  {
    title: 'Somebody pulled the cable of the backup network, which d1 tracks, and all VIPs moved to d2',
    names: /backup0 has no carrier/,
    cause: [
      {
        on: 'd1',
        run: `ip link add backup0 type veth peer name backup1
ip link set backup0 up
ip link set backup1 up
sleep 1`,
      },
      edit('d1', trackBackup),
      ...copies(['d1'], trackBackup),
      { on: 'd1', run: 'sleep 3\nip link set backup1 down' },
    ],
    fix: [{ on: 'd1', run: `${restoreFile}${stop}${start}ip link delete backup0` }, ...restoreCopies],
    seconds: 12,
  },
  {
    title: 'A nightly cleanup removed the PID file of keepalived on d1, and reloads no longer reach it',
    names: /pid file/,
    cause: [{ on: 'd1', run: 'mv /run/keepalived.pid /run/removed-by-cleanup' }],
    fix: [{ on: 'd1', run: 'mv /run/removed-by-cleanup /run/keepalived.pid' }],
    seconds: 5,
  },
  {
    title: 'somebody captures packets on d1 and tests its keepalived.conf with keepalived --config-test',
    names: undefined,
    cause: [
      {
        on: 'd1',
        run: `tcpdump -n -i eth0 tcp port 80 >/dev/null 2>&1 &
echo $! >/run/capture.pid
keepalived --config-test >/dev/null 2>&1 || true`,
      },
    ],
    fix: [{ on: 'd1', run: 'kill $(cat /run/capture.pid) || true\nrm /run/capture.pid' }],
    seconds: 10,
  },
]
