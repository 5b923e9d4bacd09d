import type { Remedies } from '../../../core/remedy.ts'
import { kernelRemedies } from '../../kernel/remedies.ts'
import { keepalivedLog, onEachSystem, restart, showTable } from '../../remedy-steps.ts'
import type { ipvsRules } from './rules.ts'

export const makeLasting = { text: 'Add the same line to /etc/sysctl.d/lvs.conf on both directors.' } as const

export const ipvsRemedies = {
  'ip-vs-missing': {
    means: 'The kernel does not forward connections. If this director has the VIPs, all services are down.',
    confirm: [
      showTable,
      { run: 'modinfo ip_vs', text: 'The module exists for this kernel. If not, run the next two commands.' },
      { run: 'uname -r', text: 'The version of the running kernel.' },
      {
        run: 'ls /lib/modules',
        text: 'It should contain a folder with this version. If not, the kernel was updated and this host needs a reboot.',
      },
    ],
    fix: [
      { run: 'modprobe ip_vs', text: 'For a container, run it on the host.' },
      restart,
      {
        run: 'cat /etc/modules-load.d/*.conf',
        text: 'With a line ip_vs in one of these files, the kernel loads the module at every start, before keepalived.',
      },
      {
        text: 'If the module is missing after a kernel update, let the other director serve, then reboot this one.',
      },
    ],
    never:
      'Do not check with ipvsadm: it loads the module, so the problem seems to be gone although the table is empty.',
  },
  'table-empty': {
    means:
      'IPVS is loaded but has no virtual servers. If this director has the VIPs, all services are down. Health checks do not restore the table.',
    confirm: [
      showTable,
      keepalivedLog,
      {
        run: 'ps -o pid,ppid,stat,etime,cmd -C keepalived',
        text: 'There should be a checkers process next to the VRRP process.',
      },
      { run: 'check_ipvs_drift', text: 'It shows what is missing, with the line in keepalived.conf.' },
    ],
    fix: [restart, { run: 'check_ipvs_drift', text: 'It returns OK when the table is complete.' }],
    never:
      'Do not reload keepalived: it believes that the table is complete, and adds nothing. Do not restore the table with ipvsadm either.',
  },
  'table-unreadable': {
    means: 'Until you fix this, the check does not notice if virtual servers are missing.',
    confirm: [
      { run: 'ls -l /proc/net/ip_vs', text: 'The file exists, and everybody may read it.' },
      {
        run: 'grep proc /proc/mounts',
        text: 'The option subset=pid hides /proc/net. Containers and hardened units use it.',
      },
      ...onEachSystem(
        ({ nrpe }) => `systemctl cat ${nrpe.unit}`,
        'ProtectProc= or ProcSubset= can hide the file from the agent.',
      ),
    ],
    fix: [
      {
        text: 'Remove ProcSubset=pid from the unit of the agent, or run the check outside of the container.',
      },
      {
        text: 'If IPVS is in another network namespace, run the check there. The hint of the check contains the command.',
      },
    ],
  },
  'ip-forward-off': {
    means:
      'Real servers behind NAT receive no packets, and cannot send answers through this director. Their services are down.',
    confirm: [
      {
        run: 'sysctl net.ipv4.ip_forward net.ipv6.conf.all.forwarding',
        text: 'It must be 1 for each address family that has real servers behind NAT.',
      },
      {
        run: 'grep -rns forward /etc/sysctl.conf /etc/sysctl.d',
        text: 'A file sets it to 0, or no file sets it to 1.',
      },
    ],
    fix: [
      { run: 'sysctl -w net.ipv4.ip_forward=1', text: 'For IPv6: net.ipv6.conf.all.forwarding=1.' },
      makeLasting,
      { run: 'sysctl --system', text: 'The value must still be 1. Otherwise a later file sets it to 0.' },
    ],
    never:
      'Do not forget the packet filter: a host that forwards packets is a router. Its FORWARD chain should accept only the traffic of your services.',
  },
  'sync-daemon-missing': {
    means:
      'The directors do not exchange their connections. This has no effect until a failover, which then breaks all open connections and all persistence.',
    confirm: [
      {
        run: 'ipvsadm -Ln --daemon',
        text: 'It should show master on the MASTER and backup on the BACKUP, with the same syncid.',
      },
      {
        run: 'grep -rn lvs_sync_daemon /etc/keepalived',
        text: 'The interface of the daemon, and the instance whose role it follows.',
      },
      keepalivedLog,
    ],
    fix: [
      {
        run: 'ipvsadm --stop-daemon backup',
        text: 'Only if the daemon runs in the wrong role. On a BACKUP, stop master.',
      },
      {
        run: 'ipvsadm --start-daemon master --mcast-interface IFACE --syncid ID',
        text: 'On a BACKUP, start backup. ID is the id of lvs_sync_daemon. The command in the hint also has its other options.',
      },
      { run: 'ipvsadm -Ln --daemon', text: 'The daemon runs in the right role.' },
    ],
  },
  'quiescent-template': {
    means:
      'Persistence keeps a client on its real server, even if this real server has failed. The service is down for these clients, but works for all others.',
    confirm: [
      {
        run: 'sysctl net.ipv4.vs.expire_quiescent_template',
        text: '0: persistence has priority over weight 0.',
      },
      { run: 'ipvsadm -Ln --persistent-conn', text: 'How many clients each real server keeps.' },
    ],
    fix: [
      { run: 'sysctl -w net.ipv4.vs.expire_quiescent_template=1', text: 'Run it on both directors.' },
      makeLasting,
      {
        text: 'Or remove inhibit_on_failure: keepalived then removes a failed real server from the table, so it keeps no clients.',
      },
    ],
  },
  'conntrack-full': kernelRemedies['conntrack-full'],
  'conntrack-drops': kernelRemedies['conntrack-drops'],
  'bond-link-lost': kernelRemedies['bond-link-lost'],
} as const satisfies Remedies<typeof ipvsRules>
