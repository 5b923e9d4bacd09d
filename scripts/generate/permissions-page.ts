import { type FactSource, factSources } from '../../lib/checks/core/permissions.ts'

/** docs/reference/permissions.md: `lvs-checks permissions`, and the sources that some hosts close. */
export function renderPermissionsPage(): string {
  const all = Object.values<FactSource>(factSources)
  const open = all.filter(({ why }) => why === undefined)
  const lines = [
    '# Permissions',
    '',
    'The checks run as the user of the monitoring agent, usually `nagios`. Through [the privileged helper](../security.md#the-privileged-helper), they see what root sees.',
    '`lvs-checks permissions` prints a script that installs missing programs, such as arping, and opens the privileged helper.',
    'That script changes no mode, group or file of keepalived or a proxy. The user of the agent can ask too, but root finds more.',
    '',
    'The command tests the calls in the configuration of NRPE, or else the usual checks of a director.',
    'A check that you name does not pass the privileged helper, so the script gives its files to the user.',
    'It does not test the rules of SELinux.',
    '',
    'For [ssh](../agents.md#ssh), `lvs-checks ssh-setup` grants everything. For a user of your own, run `lvs-checks permissions --ssh --user NAME`.',
    '',
    'If a check lacks a permission, it returns UNKNOWN with a hint, and still reports everything else.',
    '',
    '## Without the privileged helper',
    '',
    'The checks also work without it, and name each source that they cannot read. Use `ssh-setup --no-door`, or skip the line with `door` in the script.',
    'Then grant what you want from the table below. `lvs-checks objects sudoers` writes rules for the programs that need root.',
    '',
    '## The firewall',
    '',
    'The generated calls also read the firewall, because many causes are only there. The privileged helper shows it.',
    'Without this permission, the state does not change: the output shows "not checked", and the command that helps.',
    '',
    '| in the site file | effect |',
    '|---|---|',
    '| `firewall: false` | Agents without a privileged helper do not use sudo for the firewall. |',
    '| `options: { check_lvs_director: { firewall: true } }` | A missing permission is UNKNOWN. |',
    '',
    '## E-mails from sudo',
    '',
    'By default, sudo reports each refusal to root by mail. So a check first asks sudo in a way that sends none.',
    'It keeps the answers in `/var/tmp/lvs-checks-sudo-UID`, for a day or until sudoers changes.',
    'A user whose rules need a password can still cause a mail each day.',
    '',
    '## What some hosts close',
    '',
    '| source | without it, the checks do not see | who may read it |',
    '|---|---|---|',
    ...all.flatMap(({ what, why, who = '' }) => (why === undefined ? [] : [row(what, why, who)])),
    '',
    'Without the privileged helper, the checks run `arping`, `ndisc6`, `tcpdump`, `nft`, `iptables` and `ipvsadm` with `sudo -n` if the user may not run them itself.',
    'Each line for sudo allows exactly one call. It runs under `timeout`, so that the check can end it.',
    'sudo-rs accepts these lines too, unless a name in them contains `*`, `?`, `[`, a tab or a backslash, or begins with `^`.',
    '',
    '## What every user may read',
    '',
    ...open.map(({ what }) => `- ${what}`),
  ]
  return `${lines.join('\n')}\n`
}

/** Cells as Markdown's tables take them. */
function row(...cells: readonly string[]): string {
  return `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`
}
