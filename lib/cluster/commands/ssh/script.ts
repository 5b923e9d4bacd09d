/**
 * Renders the shell scripts of `lvs-checks ssh-setup` for the monitoring host: the setup, the key replacement and the undo.
 * Each contains the scripts for the other hosts (`…Steps`), and pipes them into ssh with `run_steps`. If a host fails, `fail`
 * notes that, and the script continues. The variable `step` names the current work, for the message if the script itself fails.
 * `list_our_keys`, `print_keys`, `try_login`, `settle_host` (this host has no old key) and `…_replacement` are from own-keys.ts.
 */

import { addressesOf } from '@lvs/host/addresses'
import { locateHostKeys, type Site, setupDirectory, setupUser } from '@lvs/objects/site'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { listJumps } from '#collect/jump-host.ts'
import { leaveSteps, newKeySteps, oldKeySteps } from './authorized-keys.ts'
import { describeNewKey, jumpAdvice, keyChanges, listHostChanges, ownChanges } from './changes.ts'
import { setupSteps } from './host-steps.ts'
import { newKeyFunctions, ownKeyFunctions, renderKeyRemoval, renderKeySteps } from './own-keys.ts'
import { undoSteps } from './undo-steps.ts'

/** A director or a real server that gets the key. */
export interface SshSetupTarget {
  readonly name: string
  readonly isDirector: boolean
  readonly address: string
  /** Its ssh port, if it has one of its own. */
  readonly port?: number | undefined
  /** The text of a site file for one test login with the key. */
  readonly trialSite: string
  /** Values for --allow of `lvs-checks ssh-command`. */
  readonly allowed: readonly string[]
  /** The command lines of its checks. */
  readonly calls: readonly (readonly string[])[]
}

interface Script {
  /** The options of ssh for the login of the administrator. */
  readonly login: readonly string[]
  readonly targets: readonly SshSetupTarget[]
  /** True if no director has sent its description, so the real servers are unknown. */
  readonly isIncomplete: boolean
  /** The file that lists the hosts that were set up for this site file. */
  readonly hostList: string
  /** The shell line from `renderClusterIds`, which identifies this cluster and the others of this monitoring host. */
  readonly clusterIds: string
}

export interface SetupScriptInput extends Script {
  /** The user of the monitoring system. */
  readonly owner: string
  /** True to enable the privileged helper on each host too. */
  readonly opensHelper: boolean
}

export interface UndoScriptInput extends Script {
  readonly hosts: readonly UndoneHost[]
  /** Directories with files that the checks read. */
  readonly folders: readonly string[]
}

export interface UndoneHost {
  readonly address: string
  /** The site file of another cluster that needs this host, and the address that it uses. */
  readonly neededBy?: { readonly site: string; readonly address: string } | undefined
}

/** A host that may have the old key. */
export interface KeyHolder extends Pick<SshSetupTarget, 'name' | 'address' | 'port' | 'trialSite'> {
  readonly site: Site
  /** False if its setup has failed halfway. It then needs no new key. */
  readonly isSetUp: boolean
}

export interface KeyReplacement {
  readonly holders: readonly KeyHolder[]
  /** True if an earlier run has created the new key. */
  readonly hasBegun: boolean
}

/** Renders the setup script for the monitoring host. It can run again at any time. */
export function renderSetup({
  owner,
  opensHelper,
  login,
  targets,
  isIncomplete,
  hostList,
  clusterIds,
}: SetupScriptInput): string {
  return `# Run this script as root on the monitoring host, or use --run. lvs-checks ssh-setup --undo undoes it.
${renderComment([
  ownChanges,
  'The script logs in to each host at its end with your own ssh. There it makes these changes, and prints each one:',
  ...listHostChanges(opensHelper),
  `Then it logs in once with the key of ${owner}, and removes the old keys of this host there.`,
])}
${renderStart(login, listOwnLogins(login, targets), setupSteps)}
${renderKeyGiving(owner)}

${renderKeySteps(hostList, addressesOf(targets))}
shared=${quoteSettings(clusterIds)}

${targets.map(target => renderTarget(target, renderSettings(target, opensHelper))).join('\n')}
end_replacement
${renderEnd('The setup is incomplete', isIncomplete)}
}
`
}

/** Renders the script that replaces the key on the hosts of all clusters. */
export function renderReplacement(
  { holders, hasBegun }: KeyReplacement,
  owner: string,
  findLogin: (holder: KeyHolder) => string[],
): string {
  const logins = new Map(holders.map(holder => [holder.address, addPort(findLogin(holder), holder.port)]))
  const renderHolder = (holder: KeyHolder): string =>
    holder.isSetUp
      ? renderTarget(holder, '')
      : `remove_old_key ${quoteWord(holder.address)} "$(list_public_keys)"`
  return `# Run this script as root on the monitoring host, or use --run. It replaces the key, and prints each change.
# It logs in to each host at its end with your own ssh. All clusters of this host share the key.
${renderComment([`${describeNewKey(hasBegun)}.`, ...keyChanges])}
${renderStart([], logins, newKeySteps)}
${renderKeyGiving(owner)}

echo ${quoteWord(`${describeNewKey(hasBegun)}:`)}
begin_replacement
shared=
${holders.map(renderHolder).join('\n')}
rest=$(end_replacement)
[ -z "$rest" ] || fail "$rest"
${renderEnd('The key is not replaced everywhere', false)}
${holders.some(({ site }) => listJumps(site).length > 0) ? `echo ${quoteWord(jumpAdvice)}` : ''}
}
`
}

/** Renders the script that undoes the setup. */
export function renderUndo({
  login,
  targets,
  hosts,
  folders,
  isIncomplete,
  hostList,
  clusterIds,
}: UndoScriptInput): string {
  return `# Run this script as root on the monitoring host, or use --run. It undoes lvs-checks ssh-setup, and prints each change.
# It logs in to each host at its end with your own ssh, and removes the key of this host there.
# If no other key remains, it also removes the permissions, the user ${setupUser}, and the packages that the setup has installed.
# A host of another cluster only loses the options of this one.
# On this host, it removes the host keys. If no other host has the key, it removes ${setupDirectory}.
${renderStart(login, listOwnLogins(login, targets), undoSteps)}
# undo HOST FILE: also removes the file with its host keys.
undo() {
  echo "$1:"
  run_steps "$1" print_steps "ours='$(list_our_keys)'; "${quoteSettings(`set -- ${quoteWords(folders)}`)} '^undone$' || return 0
  step="remove $2"; rm -f "$2"
  settle_host "$1"
}

${renderPrinter('print_leaving', leaveSteps)}

# leave HOST: only removes the options of this cluster.
leave() { run_steps "$1" print_leaving "ours='$(list_our_keys)' "${quoteSettings(clusterIds)} '^undone$'; }

${hosts.map(renderUndone).join('\n')}
${renderEnd('The setup is not undone everywhere', isIncomplete)}
${renderKeyRemoval(hostList)}
}
`
}

function renderComment(lines: readonly string[]): string {
  return lines.map(line => `# ${line}`).join('\n')
}

/**
 * Renders the shell functions that give a host the key, test it, and remove the old one.
 * The steps there print `old key` if the host still has one. `try_login` sets `key` and `host_keys`.
 */
function renderKeyGiving(owner: string): string {
  return `owner=${quoteWord(owner)}
${newKeyFunctions}

${renderPrinter('print_removal', oldKeySteps)}

# remove_old_key HOST KEPT
remove_old_key() {
  if run_steps "$1" print_removal "ours='$(list_our_keys)' kept='$2'" '^removed$'; then settle_host "$1"; fi
}

# set_up HOST SETTINGS FILE SITE: after a login with the key, it writes the host keys to the file.
set_up() {
  echo "$1:"
  run_steps "$1" print_steps "$(print_keys "$1") $shared $2" '^host key: ' || return 0
  try_login "$1" "$4" || { fail "On $1, this step failed: $step"; return; }
  write "$3" "$host_keys"
  if printf '%s\\n' "$output" | grep -qx 'old key'; then remove_old_key "$1" "$(cat $key.pub)"; else settle_host "$1"; fi
}`
}

/** Renders a shell function that prints a script for another host: its argument with the variables, and then the steps. */
function renderPrinter(name: string, steps: string): string {
  return `${name}() {
  printf '%s\\n' user=${setupUser} "$1"
  cat <<'STEPS'
${steps}
STEPS
}`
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

function addPort(login: readonly string[], port: number | undefined): readonly string[] {
  return port === undefined ? login : ['-p', `${port}`, ...login]
}

function listOwnLogins(
  login: readonly string[],
  targets: readonly SshSetupTarget[],
): Map<string, readonly string[]> {
  const withPort: SshSetupTarget[] = targets.filter(({ port }) => port !== undefined)
  return new Map(withPort.map(({ address, port }) => [address, addPort(login, port)]))
}

/**
 * Renders the start of each script, with its common functions.
 * `ownLogins` has the ssh options for the hosts that need other ones than `login`.
 */
function renderStart(
  login: readonly string[],
  ownLogins: ReadonlyMap<string, readonly string[]>,
  steps: string,
): string {
  const renderCase = (pattern: string, words: readonly string[]): string =>
    `    ${pattern}) ssh ${quoteWords(words)} -- "$@" ;;`
  const cases: string[] = [...ownLogins].map(([address, words]) => renderCase(quoteWord(address), words))
  return `{
set -e; umask 022; PATH=$PATH:/usr/sbin:/sbin
trap '[ $? = 0 ] || [ -z "$step" ] || echo "On this host, this step failed: $step" >&2' EXIT
failures=
fail() { failures=$(printf '%s\\n' "$failures" "$1"); }

${renderPrinter('print_steps', steps)}

log_in() {
  case $1 in
${[...cases, renderCase('*', login)].join('\n')}
  esac
}

# run_steps HOST PRINTER SETTINGS PATTERN: runs the steps there as root. If all succeed, they print the pattern.
run_steps() {
  output=$("$2" "$3" | log_in "$1" ${quoteWord(`sh -c 'if [ $(id -u) = 0 ]; then sh; else sudo -n sh; fi'`)}) &&
    printf '%s\\n' "$output" | grep -q "$4" && return
  status=$?
  reason=$(printf '%s\\n' "$output" | sed -n 's/.*failed step: //p' | tr -d '\\000-\\011\\013-\\037')
  [ -n "$reason" ] || reason='log in. The login must be root, or have sudo without a password: see --login.'
  [ $status != 255 ] || reason="$reason
After refused logins, OpenSSH blocks this host for up to ten minutes. Then the log of that ssh server shows a penalty."
  fail "On $1, this step failed: $reason"
  return 1
}

${writeFunction}

${ownKeyFunctions}
`
}

/** Renders the end of a script, which prints `result` and exits with 1 if a host has failed. `isIncomplete` is a failure too. */
function renderEnd(result: string, isIncomplete: boolean): string {
  const unknown = `fail "No director has reported its configuration, so the real servers are unknown. Run this command again."\n`
  return `${isIncomplete ? unknown : ''}step=
[ -z "$failures" ] || { printf '%s\\n' "${result}. Read the messages above.$failures" >&2; exit 1; }`
}

function renderUndone({ address, neededBy }: UndoneHost): string {
  const hostKeys: string = quoteWord(locateHostKeys(address))
  if (neededBy === undefined) return `undo ${quoteWord(address)} ${hostKeys}`
  const remark = `echo ${quoteWord(`${address} keeps its agent, because ${neededBy.site} needs it.`)}`
  // The file with the host keys is named after the address, so it stays if the other cluster uses the same one.
  const forget: string = neededBy.address === address ? 'true' : `rm -f ${hostKeys}`
  return `${remark}; if leave ${quoteWord(address)}; then ${forget}; fi`
}

/** Quotes a text for the shell with double quotation marks, which keep the single ones inside readable. */
function quoteSettings(settings: string): string {
  return `"${settings.replace(/["$`\\]/g, '\\$&')}"`
}

/**
 * Formats the --allow options for the command in authorized_keys. sshd reads \" as a quotation mark, and leaves all other
 * backslashes to the shell.
 */
export function formatAllowed(allowed: readonly string[]): string {
  return allowed
    .map(each => ` --allow ${quoteWord(each)}`)
    .join('')
    .replaceAll('"', '\\"')
}

function renderTarget(
  { address, trialSite }: Pick<SshSetupTarget, 'address' | 'trialSite'>,
  settings: string,
): string {
  return `set_up ${quoteWord(address)} ${quoteSettings(settings)} \\\n  ${quoteWords([locateHostKeys(address), trialSite])}`
}

/** Renders the shell line that sets the variables and arguments for `setupSteps`. */
export function renderSettings({ address, allowed, calls }: SshSetupTarget, opensHelper: boolean): string {
  if (allowed.some(each => /[\0-\x1f\x7f]/.test(each)))
    throw new RangeError(
      `an option for ${address} contains a control character, which authorized_keys cannot contain`,
    )
  const options: string = allowed.map(each => formatAllowed([each])).join('\n')
  return `door=${opensHelper ? 'yes' : 'no'} allow=${quoteWord(options)}; set -- ${quoteWords(calls.flat())}`
}
