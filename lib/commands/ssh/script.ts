import { locateHostKeys, setupFolder, setupKey, setupUser } from '../../cluster/site/file/ssh-login.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { installers, setupSteps } from './host-steps.ts'
import { undoSteps } from './undo-steps.ts'

/** A director or a real server that gets the key. */
export interface Target {
  readonly name: string
  readonly isDirector: boolean
  readonly address: string
  /** Its own port of ssh. */
  readonly port?: number | undefined
  /** Values for --allow of `lvs-checks ssh-command`. */
  readonly allowed: readonly string[]
  /** The command lines of its checks. */
  readonly calls: readonly (readonly string[])[]
}

interface Script {
  /** The options of ssh for the login of the administrator. */
  readonly login: readonly string[]
  readonly targets: readonly Target[]
  /** No director has described itself, so the real servers are unknown. */
  readonly isIncomplete: boolean
  /** The file that lists the hosts that were set up for this site file. */
  readonly hostList: string
}

export interface Setup extends Script {
  /** The user of the monitoring system. */
  readonly owner: string
  readonly opensDoor: boolean
}

export interface Undo extends Script {
  readonly hosts: readonly UndoneHost[]
  /** Folders with files that the checks read. */
  readonly folders: readonly string[]
}

export interface UndoneHost {
  readonly address: string
  /** The site file of another cluster that needs this host, and the address that it uses. */
  readonly neededBy?: { readonly site: string; readonly address: string } | undefined
}

/** A shell script for the monitoring host. It can run again at any time. */
export function renderSetup({ owner, opensDoor, login, targets, isIncomplete, hostList }: Setup): string {
  return `# Run this script as root on the monitoring host, or use --run. lvs-checks ssh-setup --undo undoes it.
# On this host, it writes a key, the host keys and a list of hosts to ${setupFolder}.
# It logs in to each host at its end with your own ssh. There it makes these changes, and prints each one:
# - It creates the user ${setupUser}, in which the key can only run the agent.
# - It installs missing packages with ${installers.join(' or ')}, such as arping. install_packages lists them all.
# - It ${opensDoor ? 'opens the door, through which this user sees what root sees' : 'does not open the door'}. grant lists each kind of change.
# - It keeps the systemd manager of this user running. That keeps the journal short.
${renderStart(login, targets, setupSteps)}
${renderKeySteps(
  owner,
  hostList,
  targets.map(({ address }) => address),
)}

# set_up HOST SETTINGS FILE: also writes its host keys to the file.
set_up() {
  if run_steps "$1" "$2" '^host key: '; then write "$3" "$(printf '%s\\n' "$output" | sed -n 's/^host key: /* /p')"; fi
}

${targets.map(each => renderTarget(each, opensDoor)).join('\n')}
${renderEnd('The setup is incomplete', isIncomplete)}
}
`
}

/** The same for the way back. */
export function renderUndo({ login, targets, hosts, folders, isIncomplete, hostList }: Undo): string {
  return `# Run this script as root on the monitoring host, or use --run. It undoes lvs-checks ssh-setup, and prints each change.
# It logs in to each host at its end with your own ssh, and removes the key of this host there.
# If no other key remains, it also removes the permissions, the user ${setupUser}, and the packages that the setup has installed.
# On this host, it removes the host keys. If no other host has the key, it removes ${setupFolder}.
${renderStart(login, targets, undoSteps)}
${keyReading}

# undo HOST FILE: also removes the file with its host keys.
undo() {
  if run_steps "$1" ${quoteSettings(`set -- ${quoteWords(folders)}`)} '^undone$'; then step="remove $2"; rm -f "$2"; fi
}

${hosts.map(renderUndone).join('\n')}
${renderEnd('The setup is not undone everywhere', isIncomplete)}
${renderKeyRemoval(hostList)}
}
`
}

/** Makes the key if it is missing, sets `key` to its public part, and adds these addresses to the list of hosts. */
export function renderKeySteps(owner: string, hostList: string, addresses: readonly string[]): string {
  return `step='write the key ${setupKey}'
install -d -m 755 ${setupFolder}
[ ! -e ${setupKey} ] || chmod 600 ${setupKey}
if ! ssh-keygen -y -P '' -f ${setupKey} 2>/dev/null | cmp -s - ${setupKey}.pub; then
  echo "+ $step" >&2
  rm -f ${setupKey} ${setupKey}.pub
  ssh-keygen -q -t ed25519 -N '' -C '' -f ${setupKey}
  ssh-keygen -y -f ${setupKey} >${setupKey}.pub
fi
chown ${quoteWord(owner)} ${setupKey}
key=$(cat ${setupKey}.pub)
list=${quoteWord(hostList)}
write "$list" "$({ [ ! -e "$list" ] || cat "$list"; printf '%s\\n' ${quoteWords(addresses)}; } | sort -u)"`
}

/** Sets `key` to the public key. It is empty without a setup. */
export const keyReading: string = `step='read the key ${setupKey}.pub'
key=
[ ! -e ${setupKey} ] || key=$(cat ${setupKey}.pub)`

/** Removes the key from this host, unless another host has it. */
export function renderKeyRemoval(hostList: string): string {
  return `step='remove ${setupFolder}'
left=$(ls ${setupFolder} 2>/dev/null | sed -n 's/+${setupUser}$//p')
if [ -z "$left" ]; then rm -rf ${setupFolder}; else
  # An empty list shows that this cluster needs no host.
  write ${quoteWord(hostList)} ''
  echo "${setupFolder} stays, because these hosts still have its key:" $left
fi`
}

export const writeFunction: string = `# write FILE TEXT: keeps the old file if it has this text, or if the disk is full.
write() {
  step="write $1"
  ! printf '%s\\n' "$2" | cmp -s - "$1" || return 0
  echo "+ $step" >&2
  printf '%s\\n' "$2" >"$1.new" || { rm -f "$1.new"; echo "Cannot write $1." >&2; exit 1; }
  chmod 644 "$1.new"
  mv "$1.new" "$1"
}`

function renderStart(login: readonly string[], targets: readonly Target[], steps: string): string {
  const ports: string[] = targets.flatMap(({ address, port }) =>
    port === undefined ? [] : `$([ "$1" != ${quoteWord(address)} ] || echo -p ${port})`,
  )
  return `{
set -e
trap '[ $? = 0 ] || [ -z "$step" ] || echo "On this host, this step failed: $step" >&2' EXIT
failures=

print_steps() {
  printf '%s\\n' user=${setupUser} "key='$key'" "$1"
  cat <<'STEPS'
${steps}
STEPS
}

# run_steps HOST SETTINGS PATTERN: runs the steps there as root. If all succeed, they print the pattern.
run_steps() {
  echo "$1:"
  output=$(print_steps "$2" | ${['ssh', ...ports, quoteWords(login)].join(' ')} -- "$1" ${quoteWord(`sh -c 'if [ $(id -u) = 0 ]; then sh; else sudo -n sh; fi'`)}) &&
    printf '%s\\n' "$output" | grep -q "$3" && return
  status=$?
  reason=$(printf '%s\\n' "$output" | sed -n 's/.*failed step: //p' | tr -d '\\000-\\011\\013-\\037')
  [ -n "$reason" ] || reason='log in. The login must be root, or have sudo without a password: see --login.'
  [ $status != 255 ] || reason="$reason
After refused logins, OpenSSH blocks this host for up to ten minutes. Then the log of that ssh server shows a penalty."
  failures="$failures
On $1, this step failed: $reason"
  return 1
}

${writeFunction}
`
}

function renderEnd(result: string, isIncomplete: boolean): string {
  const unknown = `failures="$failures
No director has described itself, so the real servers are unknown. Run this command again."\n`
  return `${isIncomplete ? unknown : ''}step=
[ -z "$failures" ] || { printf '%s\\n' "${result}. Read the messages above.$failures" >&2; exit 1; }`
}

function renderUndone({ address, neededBy }: UndoneHost): string {
  const hostKeys: string = quoteWord(locateHostKeys(address))
  if (neededBy === undefined) return `undo ${quoteWord(address)} ${hostKeys}`
  const remark = `echo ${quoteWord(`${address} stays as it is, because ${neededBy.site} needs it.`)}`
  return neededBy.address === address ? remark : `${remark}; rm -f ${hostKeys}`
}

export function quoteWords(words: readonly string[]): string {
  return words.map(quoteWord).join(' ')
}

/** Double quotation marks keep the single ones inside readable. */
function quoteSettings(settings: string): string {
  return `"${settings.replace(/["$`\\]/g, '\\$&')}"`
}

/** For the command in authorized_keys. sshd reads \" as a quotation mark, and leaves all other backslashes to the shell. */
export function spellAllowed(allowed: readonly string[]): string {
  return allowed
    .map(each => ` --allow ${quoteWord(each)}`)
    .join('')
    .replaceAll('"', '\\"')
}

function renderTarget(target: Target, opensDoor: boolean): string {
  const { address } = target
  return `set_up ${quoteWord(address)} ${quoteSettings(renderSettings(target, opensDoor))} ${quoteWord(locateHostKeys(address))}`
}

/** The line before `setupSteps`. */
export function renderSettings({ address, allowed, calls }: Target, opensDoor: boolean): string {
  if (allowed.some(each => /[\0-\x1f\x7f]/.test(each)))
    throw new RangeError(
      `an option for ${address} contains a control character, which authorized_keys cannot contain`,
    )
  return `door=${opensDoor ? 'yes' : 'no'} allow=${quoteWord(spellAllowed(allowed))}; set -- ${quoteWords(calls.flat())}`
}
