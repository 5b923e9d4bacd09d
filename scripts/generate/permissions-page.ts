import { type FactSource, factSources } from '../../lib/checks/runtime/permissions.ts'
import { openSources } from './open-sources.ts'

/** docs/reference/permissions.md: ACLs and sudo, and the sources that may need a permission. */
export function renderPermissionsPage(): string {
  // The pages of the cluster tool explain its site file.
  const all = Object.values<FactSource>(factSources).filter(source => source !== factSources['site file'])
  const lines = [
    '# Permissions',
    '',
    'This page lists what the checks read, and how to allow it. They run as the user of NRPE or the Icinga agent, usually `nagios`, and do not need root.',
    'If a check lacks a permission, it returns UNKNOWN with a hint.',
    '',
    '## Grant them',
    '',
    '`sudo lvs-checks permissions --no-door` changes nothing. It prints commands for these changes, as far as this host needs them:',
    '',
    '- ACLs on keepalived.conf, its includes, and the directories on the way to them and to its scripts. Owners and groups stay, but `ls` shows mode 600 as 640. Private keys stay closed.',
    '- [Rules for sudo](#rules-for-sudo), for the journal, the firewall and ipvsadm.',
    '- Missing programs, such as arping.',
    '- The addresses in `allowed_hosts` of a generated NRPE file move to your own last such line, because NRPE 4.2 ignores all earlier ones. Restart NRPE afterwards.',
    '',
    'If an included file is unreadable or missing, no check that reads keepalived.conf is OK. The output names the file and the command that helps.',
    'A deleted file that has matched a pattern only shows on a director where an earlier run has seen it. check_keepalived_config then says "not checked", and does not block the reload.',
    '',
    'To see what one call lacks, put `sudo lvs-checks permissions` in front of it. It does not test the rules of SELinux.',
    '',
    '```sh',
    'sudo lvs-checks permissions check_lvs_director',
    '```',
    '',
    '## Rules for sudo',
    '',
    'Only root can read the firewall. Without that permission, the state does not change, and the output shows "not checked".',
    'The rules of `--no-door` are in `/etc/sudoers.d/lvs-checks-read-USER`, and sudo does not log their calls (sudo-rs does).',
    'A check uses them if it finds their copy `/etc/lvs-checks-sudo/USER`. With other rules, it needs `--firewall` or `--ipvsadm`.',
    '',
    'The checks run `arping`, `ndisc6`, `tcpdump`, `nft`, `iptables` and `ipvsadm` with `sudo -n` if the user may not run them itself.',
    '`lvs-checks objects sudoers` writes such rules. Each allows exactly one call, which runs under `timeout` so that the check can end it.',
    'sudo-rs accepts these rules too, unless a name in them contains `*`, `?`, `[`, a tab or a backslash, or begins with `^`.',
    '',
    '**Never allow `lvs-checks` or a check itself in sudoers.** Their options can run programs, so such a rule is a root shell.',
    '',
    '### E-mails from sudo',
    '',
    'By default, sudo reports each refusal to root by e-mail. So a check first asks sudo in a way that sends none.',
    'It keeps the answers in `/var/tmp/lvs-checks-sudo-UID`, for a day or until sudoers changes.',
    'A user whose rules need a password can still cause one e-mail each day.',
    '',
    '## The privileged helper',
    '',
    'Instead of ACLs and sudo, [the privileged helper](../security.md#the-privileged-helper) can read all sources for the checks. Without `--no-door`, `lvs-checks permissions` prints a script that starts it.',
    '',
    '## Sources that may need a permission',
    '',
    '| source | without it, the checks do not see | who may read it |',
    '|---|---|---|',
    ...all.map(({ what, why, who }) => row(what, why, who)),
    '',
    '## What every user may read',
    '',
    ...Object.values(openSources).map(what => `- ${what}`),
  ]
  return `${lines.join('\n')}\n`
}

/** Cells as Markdown's tables take them. */
function row(...cells: readonly string[]): string {
  return `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`
}
