import type { Step } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { addresses, completeRemedies, log, type Mistake } from '../file/remedies/steps.ts'
import { hostRules } from './rules.ts'

const notRun =
  'The script does not run. A failed real server stays in use, VRRP does not notice the failures that the script should find, and a notify script tells nobody.'
const showScript: Step = {
  run: 'ls -l FILE',
  text: 'FILE is the script. It shows whether it exists, and its mode.',
}
const showOwners = (text: string): Step => ({ run: 'namei -l FILE', text: `FILE is the script. ${text}` })
const onBoth =
  'Do the same on the other director. keepalived tests its scripts only when it loads the configuration.'
const tryScript = 'Test the new script as root, with lvs-checks try-script NAME.'
const useFile = 'Move the commands into an executable file that begins with #!/bin/bash, and write its path.'
const showInterfaces: Step = { run: 'ip -br link', text: 'It shows the interfaces of this host.' }
const neverCopy =
  'Do not copy the file of the other director unchanged: unicast_src_ip, unicast_peer, priority and router_id must differ.'

const canBecomeRoot = (when: string): Mistake => ({
  means: `Another user can become root ${when}: keepalived runs this file as root, whoever has written it.`,
  confirm: [showOwners('Look for folders or files that do not belong to root, or that others may write to.')],
  fix: [
    { run: 'chown root:root FILE', text: 'Do this for the file or folder in the alarm.' },
    { run: 'chmod go-w FILE', text: 'Remove the permission to write for all other users.' },
    'If the folder must belong to another user, move the script, such as to /usr/local/sbin, and write its new path into keepalived.conf.',
    'You can also write script_user with an unprivileged user into global_defs. First make sure that this user may do what the scripts do: a failing script removes real servers or moves VIPs.',
  ],
  load: 'nothing',
})

export const hostRemedies = completeRemedies(hostRules, {
  'script-missing': {
    means: notRun,
    confirm: [
      showScript,
      log('It contains a message that keepalived cannot access the script, or disables it.'),
    ],
    fix: ['Install the script at the path in this line, or write its full path into the line.', onBoth],
  },
  'script-not-executable': {
    means: notRun,
    confirm: [showScript, log('It contains a message that the script is not executable, and disabled.')],
    fix: [{ run: 'chmod a+x FILE', text: 'Make the script executable.' }, onBoth],
  },
  'script-linked-folder': {
    means: `${notRun} Before 2.3.0, keepalived followed such links, so an upgrade can stop a script that has worked for years.`,
    confirm: [
      showOwners('A folder that is a symbolic link begins with l.'),
      log('It contains: Wrong file type found in script path.'),
    ],
    fix: ['Write the path that the alarm shows, such as /usr/bin/killall instead of /bin/killall.', onBoth],
  },
  'script-needs-path': {
    means: `${notRun} Since 2.2.5, the search for a program fails for every user but root. So an upgrade or a new script_user can stop a script.`,
    confirm: [log('It contains: Permissions failure for script NAME in path.')],
    fix: ['Write the path that the alarm shows, such as /usr/bin/pgrep instead of pgrep.', onBoth],
  },
  'script-interpreter': {
    means:
      'The system cannot start the script, but keepalived counts this as a success, as if the script had exited with 0. It never finds a failure, and a notify script tells nobody.',
    confirm: [
      log('It contains: Error exec-ing command.'),
      { run: 'head -n 1 FILE', text: 'It shows the program that should run the script.' },
      { run: 'cat -A FILE', text: 'The first line must not end in ^M$.' },
    ],
    fix: [
      { run: "sed -i 's/\\r$//' FILE", text: 'Remove CR from the ends of lines.' },
      'Otherwise write an existing program into the first line: #!/bin/sh.',
      'Test a checking script with lvs-checks try-script NAME. Do not try a notify script: it acts when it runs.',
    ],
    load: 'nothing',
  },
  'script-wrong-name': {
    means:
      'The script does not do its test, although the same command works by hand. keepalived follows the link, and runs the target under its own name. So pidof becomes killall5, which fails.',
    confirm: [{ run: 'readlink -f FILE', text: 'FILE is the script. It shows the target.' }],
    fix: [
      'Replace pidof: script "/usr/bin/pgrep -x haproxy".',
      'For another program, write /usr/bin/env before its path. env keeps the name of the link.',
      tryScript,
      onBoth,
    ],
  },
  'script-may-not-signal': {
    means:
      'The script fails although the service runs. Only root and the owner of a process may send it a signal, and the script runs as another user.',
    fix: ['Search for the process instead: script "/usr/bin/pgrep -x haproxy".', tryScript, onBoth],
  },
  'script-needs-shell': {
    means:
      'The script always fails, although the same line works by hand. keepalived uses no shell, so the program gets a pipe, && or a redirection as arguments. Only bash knows /dev/tcp.',
    fix: [
      'Remove redirections and "exit 1": keepalived discards the output, and only needs the exit code.',
      useFile,
      tryScript,
      onBoth,
    ],
  },
  'script-command-lost': {
    means:
      'Only the first program runs, and it gets the rest of the line as arguments. keepalived does not notice the failures that the second command should find.',
    fix: [useFile, tryScript, onBoth],
  },
  'script-finds-itself': {
    means:
      'The search succeeds even if the service has ended, so the VIPs stay on this director. For example, pgrep nginx finds the script check_nginx.sh, and grep finds itself in the output of ps.',
    fix: [
      'Search for the exact name of the process: pgrep -x nginx. A request to the service is an even better test.',
      tryScript,
      onBoth,
    ],
  },
  'script-stops-keepalived': {
    means:
      'This recipe moves the VIPs, but keepalived stays stopped after the service has recovered. Until somebody starts it, the cluster has no standby. If the service fails on both directors for a moment, no host has the VIPs any more.',
    fix: [
      'Replace the command that stops keepalived with: exit 1.',
      'Remove weight from the vrrp_script and from track_script. A failure then causes the FAULT state, which moves the VIPs and ends by itself.',
      'To keep the VIPs from moving back, use nopreempt with state BACKUP on both directors.',
      onBoth,
    ],
  },
  'script-insecure': {
    means:
      'keepalived disables the script, so nobody gets its results or messages. This is correct: otherwise another user could run anything as root.',
    confirm: [
      showOwners('Look for folders or files that do not belong to root, or that others may write to.'),
      log('It names the script that keepalived disables.'),
    ],
    fix: [
      { run: 'chown root:root FILE', text: 'Do this for the script or folder in the alarm.' },
      { run: 'chmod go-w FILE', text: 'Remove the permission to write for all other users.' },
      onBoth,
    ],
    never:
      'Do not remove enable_script_security: keepalived then runs the script as root, even if another user has changed it.',
  },
  'script-security': canBecomeRoot('at any time'),
  'start-script-security': canBecomeRoot('when keepalived starts or stops'),
  'script-unseen': {
    means: 'Nothing is wrong, but this check cannot see whether the script exists and is executable.',
    confirm: [showOwners('Look for the folder that the user of the check may not enter.')],
    fix: [grantAccess],
    load: 'nothing',
  },
  'script-user-missing': {
    means:
      'None of these scripts runs: a failed real server stays in use, VRRP does not notice failures, and notify scripts tell nobody. With enable_script_security and no script_user, the user is keepalived_script. No package creates it.',
    confirm: [
      { run: 'getent passwd NAME', text: 'NAME is the user in the alarm. The command prints nothing.' },
      { run: 'getent group NAME', text: 'Use this if the alarm names a group.' },
      log('It contains: Script user NAME does not exist.'),
    ],
    fix: [
      {
        run: 'useradd --system --no-create-home --shell /usr/sbin/nologin NAME',
        text: 'Create the user on both directors, or write an existing one into script_user.',
      },
      'Make sure that this user may run the scripts, and read what they read.',
    ],
    never:
      'Do not write script_user root only to silence the alarm: a script that others may change then runs as root.',
  },
  'script-user-unseen': {
    means: 'Nothing is wrong, but this check could not find out whether the user or group exists.',
    confirm: [
      { run: 'getent passwd NAME', text: 'NAME is the user. The command shows the error, or it hangs too.' },
    ],
    fix: 'If users are in a directory such as LDAP, make sure that it answers.',
    load: 'nothing',
  },
  'hmac-key-missing': {
    means:
      'keepalived runs without this key. If it should sign with it, it does not sign at all: the other director refuses its adverts, and both become MASTER.',
    confirm: [
      { run: 'ls -l FILE', text: 'FILE is the path after file: in this line.' },
      log('It contains: key file, and: cannot be opened.'),
    ],
    fix: [
      {
        run: 'openssl rand -hex 32',
        text: 'Only if no director has the key any more, create a new one.',
      },
      'Write the same key into this file on every director. Only root may read it.',
    ],
  },
  'hmac-key-readable': {
    means: 'Whoever knows the key can send adverts and take the VIPs.',
    confirm: [{ run: 'ls -l FILE', text: 'FILE is the path after file: in this line.' }],
    fix: [
      { run: 'chown root:root FILE', text: 'The file must belong to root.' },
      { run: 'chmod 600 FILE', text: 'Nobody else may read it.' },
    ],
    load: 'nothing',
  },
  'interface-missing': {
    means:
      'VRRP ends at the next start or reload. Or it crashes again and again, and leaves its VIPs behind, so that two directors have them. After a new kernel or with a copied file, an interface often has another name.',
    confirm: [
      showInterfaces,
      {
        run: 'ps -C keepalived -o args=',
        text: 'It shows whether keepalived runs. Two processes instead of three mean that one has ended.',
      },
    ],
    fix: [
      'Write the correct name into each line that the alarm shows.',
      'If the interface appears later, such as that of a tunnel, write dynamic_interfaces into global_defs. The instance then stays in FAULT state until the interface exists.',
    ],
    load: 'nothing',
    afterwards: [
      {
        run: 'systemctl restart keepalived',
        text: 'Do this if keepalived no longer runs. Otherwise reload it.',
      },
    ],
    never:
      'Do not restart or reload keepalived before you have corrected the file: it still runs with its old configuration.',
  },
  'interface-made-later': {
    means:
      'Everything works until keepalived restarts, for example after a reboot or an update. Then it ends, because it looks for this interface before it creates it.',
    confirm: [
      {
        run: 'ip -d link show',
        text: 'As long as keepalived runs, this is a macvlan on the interface of the instance.',
      },
    ],
    fix: [
      'Remove the name from this line, with the word dev before it. use_vmac puts the VIPs on it anyway, and track_interface does not need it.',
      'Or write dynamic_interfaces into global_defs: keepalived then waits for the interface.',
    ],
    never: 'Do not restart keepalived on the MASTER to try this.',
  },
  'sync-interface-missing': {
    means:
      'Users notice nothing yet. But the directors do not exchange their connections, so a failover breaks all open ones.',
    confirm: [showInterfaces, { run: 'ipvsadm -Ln --daemon', text: 'It shows no daemon.' }],
    fix: 'Write the interface that leads to the other director after lvs_sync_daemon.',
  },
  'unicast-source-elsewhere': {
    means:
      'No advert reaches the instance. Since keepalived 2.3.3 it becomes MASTER, even if the other director is MASTER. Older versions keep it in FAULT state, so it takes over no VIP. Often the file was copied from the other director.',
    confirm: [
      addresses('The address in the alarm is missing.'),
      log('If keepalived 2.3.2 or older has loaded the file, it contains: bind unicast_src ADDRESS failed.'),
    ],
    fix: 'Write an address of this host into unicast_src_ip, and that of the other director into unicast_peer. On the other director, do the opposite.',
    never: neverCopy,
  },
  'bind-address-missing': {
    means:
      'The health checks cannot connect, so keepalived sees no failure of these real servers, or takes out healthy ones. Often somebody has copied the file of the other director.',
    confirm: [addresses('The address in the alarm is missing.')],
    fix: 'Write the own address of this host after bindto, or remove the line: the kernel then chooses an address.',
  },
  'unicast-peer-here': {
    means:
      'The director sends its adverts to itself, and none to the other director. Both become MASTER and answer for the same VIPs.',
    confirm: [
      addresses('The peer in the alarm is an address of this host.'),
      { run: 'tcpdump -n -i IFACE ip proto 112', text: 'No adverts go to the other director.' },
    ],
    fix: 'Write the address of the other director into unicast_peer, and reload this director first.',
    never: neverCopy,
  },
  'interface-unseen': {
    means: 'Nothing is wrong, but this check cannot see the interfaces or addresses of this host.',
    confirm: [
      {
        run: 'cat /proc/self/net/dev',
        text: 'Run it as the user of the check: it fails if /proc is missing.',
      },
    ],
    fix: 'Run the check where /proc is mounted.',
    load: 'nothing',
  },
})
