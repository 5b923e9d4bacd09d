/**
 * Shell functions that manage the ssh keys on the monitoring host. `setup` and `ssh-setup` both run them, as root.
 * There are two keys: `setupKey` (Ed25519), and `secondKey` (ECDSA) for hosts that refuse the first.
 * Each host with a complete setup has a file ADDRESS+USER with its host keys, and `secondKeyMark` if it uses the second key.
 * Each site file has a list of its hosts, `hosts-of-…`. The caller defines `write FILE TEXT`, and prints `step` on a failure.
 */

import { narrowToHost, type Site, setupDirectory, setupKey, setupUser } from '@lvs/objects/site'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { secondKey, secondKeyMark } from '#load/file/setup-keys.ts'
import { selfCommand } from '../serve/self.ts'

/** The file with all public keys that this host has had. Only they show which line on another host is ours. */
const knownKeys: string = `${setupDirectory}/public-keys`
/** The file that lists the hosts that still have the old key. It exists from the start of a key replacement to its end. */
export const pendingHosts: string = `${setupDirectory}/hosts-with-old-key`

/** The time that a running check may need from the choice of its keys to its login. */
const loginSeconds: number = 5

/** Shell functions that list keys and hosts, and end a key replacement. The undo needs only these. */
export const ownKeyFunctions: string = `key_files='${setupKey} ${secondKey}' pending=${pendingHosts}
list_public_keys() { cat ${setupKey}.pub ${secondKey}.pub "$@" 2>/dev/null | cut -d ' ' -f 1,2 | grep -E '^[a-z0-9-]+ AAAA[A-Za-z0-9+/=]{40,}$' || true; }
list_our_keys() { list_public_keys ${knownKeys} | LC_ALL=C sort -u; }
list_set_up_hosts() { ls ${setupDirectory} 2>/dev/null | sed -n 's/+${setupUser}$//p'; }

# settle_host HOST: this host has no old key.
settle_host() { [ ! -e $pending ] || write $pending "$(grep -vxF -e "$1" $pending)" 2>/dev/null; }
# Names the hosts that may still have an old key. If none is left, it removes that key here.
end_replacement() {
  if grep -qs . $pending; then
    echo "These hosts may still accept an old key: $(xargs <$pending). Use --replace-key. If a host is gone, remove it from $pending."
  elif [ -e $pending ]; then
    step='remove the old key from ${setupDirectory}'; echo "+ $step" >&2
    rm -f ${setupKey}.old ${secondKey}.old $pending
  fi
}`

/**
 * Shell functions that create keys and test a login. They need `ownKeyFunctions` and the variable `owner`.
 * A replacement begins with a hard link KEY.old, so `-ef` means that the new key is still to be made. A new key lists all hosts
 * as pending; a new second key only does if some host uses it. `try_login` reads what the host has printed from `output`.
 */
export const newKeyFunctions: string = String.raw`# make_key FILE TYPE: keeps a key that is whole, unless its replacement has begun.
make_key() {
  step="write the key $1"
  [ ! -e $1 ] || { chmod 600 $1; chown "$owner" $1; }
  [ $1 -ef $1.old ] || ! ssh-keygen -y -P '' -f $1 2>/dev/null | cmp -s - $1.pub || return 0
  echo "+ $step" >&2
  rm -f $1.new $1.new.pub
  # In FIPS mode, ssh-keygen refuses Ed25519.
  ssh-keygen -q -t $2 -N '' -C '' -f $1.new 2>/dev/null || ssh-keygen -q -t ecdsa -N '' -C '' -f $1.new
  ssh-keygen -y -f $1.new >$1.new.pub
  chown "$owner" $1.new
  if [ $1 = ${setupKey} ] || grep -qsxF '${secondKeyMark}' ${setupDirectory}/*+${setupUser}; then
    hosts=$({ list_set_up_hosts; cat ${setupDirectory}/hosts-of-* 2>/dev/null; } | sed '/^$/d' | sort -u)
    [ -z "$hosts" ] || write $pending "$hosts"
  fi
  rm -f $1.pub; mv $1.new $1; mv $1.new.pub $1.pub
}
make_keys() {
  step='create ${setupDirectory}'
  install -d -m 755 ${setupDirectory}
  [ -z "$(list_our_keys)" ] || write ${knownKeys} "$(list_our_keys)"
  make_key ${setupKey} ed25519
  make_key ${secondKey} ecdsa
  write ${knownKeys} "$(list_our_keys)"
}
# The checks offer both keys from here on. The pauses are for those that have chosen their keys already.
begin_replacement() {
  step='keep the old key'
  if [ ! -e $pending ]; then
    for file in $key_files; do [ ! -e $file ] || [ $file -ef $file.old ] || ln -f $file $file.old; done
    sleep ${loginSeconds}
  fi
  make_keys
  sleep ${loginSeconds}
}

# print_keys HOST: prints the variables for the steps there. The ssh of this host may refuse a type of key too.
print_keys() {
  types=$(runuser -u "$owner" -- ssh -G -- "$1" 2>/dev/null </dev/null | sed -n 's/^pubkeyaccepted[a-z]* //p' | tr , '\n')
  echo "ours='$(list_our_keys)' offered='$(list_public_keys | grep -F "$types" || list_public_keys)'"
}
read_output() { printf '%s\n' "$output" | sed -n "s/^$1: //p" | tr -d '\000-\011\013-\037'; }

# try_login HOST SITE: logs in once as the checks will, with the key that the output of this host names. Prints why that fails.
try_login() {
  key=${setupKey} host_keys=$(read_output 'host key' | sed 's/^/* /')
  if grep -qxF -e "$(read_output 'our key')" ${secondKey}.pub; then
    key=${secondKey} host_keys=$(printf '%s\n' '${secondKeyMark}' "$host_keys")
  fi
  step="log in to $1 as ${setupUser}, with the key of $owner"
  trial=$(mktemp -d /tmp/lvs-checks-login-XXXXXX) || return
  chmod 755 $trial
  printf '%s\n' "$host_keys" >$trial/hosts
  printf '%s\n' "$2" | sed "s|@KEY@|$key|; s|@HOSTS@|$trial/hosts|" >$trial/site.yaml
  answer=$(runuser -u "$owner" -- ${quoteWords(selfCommand)} check_lvs_cluster --relay --site $trial/site.yaml --on "$1" -t 60 2>&1 </dev/null) &&
    { rm -r $trial; return; }
  rm -r $trial
  case $answer in
    *'jump host'*) printf '%s\n' "$answer" ;;
    *) printf '%s\n' "$answer" | head -n 1
      read_output obstacle | grep . ||
        echo 'Read the log of sshd there. Check from= in authorized_keys, and the rules of PAM, such as /etc/security/access.conf.' ;;
  esac >&2
  return 1
}`

/** Returns a script that creates the missing keys, and adds these addresses to the list of hosts. */
export function renderKeySteps(hostList: string, addresses: readonly string[]): string {
  return String.raw`make_keys
list=${quoteWord(hostList)}
write "$list" "$({ [ ! -e "$list" ] || cat "$list"; printf '%s\n' ${quoteWords(addresses)}; } | sort -u)"`
}

/** Returns a script that removes the keys from this host, unless another host still has one. */
export function renderKeyRemoval(hostList: string): string {
  return `step='remove ${setupDirectory}'
left=$(list_set_up_hosts)
if [ -z "$left" ]; then rm -rf ${setupDirectory}; else
  # An empty list shows that this cluster needs no host.
  write ${quoteWord(hostList)} ''
  echo "${setupDirectory} stays, because these hosts still have its key:" $left
  end_replacement
fi`
}

/**
 * Returns a site file for the test login of `try_login`, which replaces @KEY@ and @HOSTS@ with paths.
 * It has the ssh settings for this host, but only one key.
 */
export function writeTrialSite(name: string, site: Site): string {
  const { port, options, 'known-hosts': knownHosts } = narrowToHost(name, { ...site, transport: 'ssh' }).ssh
  const verification: string[] = [
    ...(knownHosts === undefined ? ['UserKnownHostsFile=@HOSTS@'] : []),
    ...['StrictHostKeyChecking=yes', 'UpdateHostKeys=no', 'CheckHostIP=no'],
  ]
  return JSON.stringify({
    ssh: {
      user: setupUser,
      key: '@KEY@',
      port,
      'known-hosts': knownHosts,
      options: [...options, ...verification],
    },
  })
}
