import { basename } from 'node:path'
import { helperDirectory, helperWorkerStateDirectory } from '@lvs/host/system'

export const unitFile: string = '/etc/systemd/system/lvs-checks-door@.service'

/** Returns the systemd unit of the supervisor. Each worker inherits its sandbox. */
export function renderUnit(program: string): string {
  return `# lvs-checks door --open has written this file. The instance is the user that may call.
[Unit]
Description=Door of the LVS checks for the user %i
Documentation=man:lvs-checks(1)
After=nss-user-lookup.target
ConditionPathExists=${program}

[Service]
# SELinux does not let systemd start a file of the plugin folder, but it lets it start env.
ExecStart=/usr/bin/env ${program} door --keep %i
Restart=always
RestartSec=1
RestartPreventExitStatus=3
# The keeper starts the watchdog of systemd, which restarts it if it is frozen.
NotifyAccess=main
TimeoutStopSec=10
RuntimeDirectory=${basename(helperDirectory)}
RuntimeDirectoryPreserve=yes
MemoryMax=2G
LimitNOFILE=65536
LimitCORE=0

# The checks must see /tmp and /root as keepalived does, so these are only read-only.
ProtectSystem=strict
ProtectHome=read-only
ProtectControlGroups=yes
ReadWritePaths=-${helperWorkerStateDirectory}
InaccessiblePaths=-/root/.ssh
DevicePolicy=closed
NoNewPrivileges=yes
RestrictNamespaces=net mnt
SystemCallFilter=~@module @reboot @swap @raw-io @clock open_by_handle_at ptrace process_vm_writev
SystemCallErrorNumber=EPERM
# Only the keeper has these. A reader has CAP_DAC_READ_SEARCH alone.
CapabilityBoundingSet=CAP_CHOWN CAP_DAC_OVERRIDE CAP_DAC_READ_SEARCH CAP_KILL CAP_SETGID CAP_SETPCAP CAP_SETUID
CapabilityBoundingSet=CAP_NET_ADMIN CAP_NET_RAW CAP_SYS_ADMIN CAP_SYS_PTRACE CAP_SYSLOG

[Install]
WantedBy=multi-user.target
`
}
