import { setupFolder, setupKey, setupUser } from '../../cluster/site/ssh-login.ts'
import { quoteWord } from '../../core/shell-word.ts'

/** A director or a real server that gets the key. */
export interface Target {
  readonly address: string
  /** The file for its host keys. */
  readonly hostKeys: string
  /** Values for --allow of `lvs-checks ssh-command`. */
  readonly allowed: readonly string[]
  /** The command lines of its checks. */
  readonly calls: readonly (readonly string[])[]
}

export interface Setup {
  /** The user of the monitoring system. */
  readonly owner: string
  /** The words of ssh for the login of the administrator. */
  readonly login: readonly string[]
  /** No director has described itself, so the real servers are unknown. */
  readonly isIncomplete: boolean
  readonly targets: readonly Target[]
}

/** The user writes its own files: root would follow its links. */
const onEachHost = `{
  set -e
  PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin
  program=$(command -v lvs-checks) || { echo 'Install nagios-plugins-lvs on this host first.' >&2; exit 1; }
  lvs-checks ssh-command --help | grep -q authorized_keys || { echo 'Upgrade nagios-plugins-lvs on this host first.' >&2; exit 1; }
  id "$user" >/dev/null 2>&1 || useradd --system --create-home --shell /bin/sh --password '*' "$user"
  printf 'restrict,command="%s ssh-command%s" %s\\n' "$program" "$allow" "$key" | runuser -u "$user" -- sh -ec '
    cd; umask 077; mkdir -p .ssh; cd .ssh; touch authorized_keys; trap "rm -f authorized_keys.new" EXIT
    { grep -vF "$0" authorized_keys || test $? = 1; cat; } >authorized_keys.new; mv authorized_keys.new authorized_keys' "$key"
  if ! report=$(lvs-checks permissions --user "$user" "$@"); then
    printf '%s\\n' "$report" | sh >&2 || true
    report=$(lvs-checks permissions --user "$user" "$@") || true
  fi
  printf '%s\\n' "$report" >&2
  echo; sed 's/^/host key: /' /etc/ssh/ssh_host_*_key.pub
}`

const incomplete =
  'No director has described itself, so the real servers are unknown. Run lvs-checks ssh-setup again.'

/** A shell script for the monitoring host. It can run again at any time. */
export function renderScript({ owner, login, targets, isIncomplete }: Setup): string {
  return `# Run this script as root on the monitoring host, or use --run. It logs in to each host below with your own ssh.
# There it lets the user ${setupUser} run the agent, and nothing else, with a key of this host. It grants what lvs-checks permissions shows.
{
set -e
install -d -m 755 ${setupFolder}
[ ! -e ${setupKey} ] || chmod 600 ${setupKey}
if ! ssh-keygen -y -P '' -f ${setupKey} 2>/dev/null | cmp -s - ${setupKey}.pub; then
  rm -f ${setupKey} ${setupKey}.pub
  ssh-keygen -q -t ed25519 -N '' -C '' -f ${setupKey}
  ssh-keygen -y -f ${setupKey} >${setupKey}.pub
fi
chown ${quoteWord(owner)} ${setupKey}
failed=

print_steps() {
  printf '%s\\n' user=${setupUser} "key='$(cat ${setupKey}.pub)'" "$1"
  cat <<'END'
${onEachHost}
END
}

# set_up HOST SETTINGS FILE: runs the steps there as root, and writes its host keys to the file.
set_up() {
  host=$1 settings=$2 file=$3
  echo "$host:"
  keys=$(print_steps "$settings" | ${login.map(quoteWord).join(' ')} -- "$host" ${quoteWord(`sh -c 'if [ $(id -u) = 0 ]; then sh; else sudo -n sh; fi'`)} | sed -n 's/^host key: /* /p')
  [ -n "$keys" ] || { failed="$failed $host"; return; }
  printf '%s\\n' "$keys" >"$file.new" || { rm -f "$file.new"; echo "Cannot write $file." >&2; exit 1; }
  chmod 644 "$file.new"
  mv "$file.new" "$file"
}

${[...targets.map(renderTarget), ...(isIncomplete ? [`echo ${quoteWord(incomplete)} >&2`] : [])].join('\n')}
[ -z "$failed" ] || { echo "These hosts are not set up:$failed. Read their messages above. The login must be root, or have sudo without a password: see --login." >&2; exit 1; }
}
`
}

function renderTarget({ address, hostKeys, allowed, calls }: Target): string {
  if (allowed.some(each => /[\0-\x1f\x7f]/.test(each)))
    throw new RangeError(
      `an option for ${address} contains a control character, which authorized_keys cannot contain`,
    )
  // sshd reads \" as a quotation mark, and leaves all other backslashes to the shell.
  const allow: string = allowed
    .map(each => ` --allow ${quoteWord(each)}`)
    .join('')
    .replaceAll('"', '\\"')
  const settings = `allow=${quoteWord(allow)}; set -- ${calls.flat().map(quoteWord).join(' ')}`
  return `set_up ${quoteWord(address)} "${settings.replace(/["$`\\]/g, '\\$&')}" ${quoteWord(hostKeys)}`
}
