/**
 * Shell code that manages authorized_keys on a director or a real server. It runs as root, for the account in `user`.
 * The monitoring host sets two variables, each with one public key per line:
 * `offered` has those that it can use, the best first. `ours` has all that it has ever had.
 * `hostScriptPrelude` sets `record`, the directory for the undo, and prints `step` if the script fails. It also defines
 * `list_keys`, `find_keys KEYS`, which prints the lines with these keys, and `edit_keys KEYS [LINES]`, which replaces them.
 */

import { hostScriptPrelude } from './host-start.ts'

/** Shell functions that read the settings of sshd. They change nothing, and only a real login decides. */
const sshdFunctions: string = String.raw`  # sudo removes this variable, but a parent process still has it.
  find_connection() {
    pid=$$
    while [ "$pid" -gt 1 ]; do
      tr '\0' '\n' <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p' | grep . && return
      pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
    done
  } 2>/dev/null
  # Red Hat 8 has the types of keys on the command line of sshd.
  list_sshd_options() {
    tr '\0' ' ' <"/proc/$(cat /run/sshd.pid)/cmdline" | grep -oE ' -(f ?|o ?[A-Za-z]+=)[^ ]+'
  } 2>/dev/null
  # Reads the settings for a login of the user from the monitoring host, and those without Match blocks.
  read_sshd() {
    set -- $(find_connection) 127.0.0.1 0 127.0.0.1 22
    client=$1
    sshd_settings=$(sshd -T $(list_sshd_options) -C "user=$user,host=$1,addr=$1,laddr=$3,lport=$4" 2>/dev/null) || true
    sshd_general=$(sshd -T $(list_sshd_options) 2>/dev/null) || sshd_general=$sshd_settings
    home=$(getent passwd "$user" | cut -d : -f 6)
  }
  setting() { printf '%s\n' "$sshd_settings" | sed -n "s/^$1 //Ip"; }
  accepts_type() {
    [ "$1" != ssh-ed25519 ] || ! grep -qsx 1 /proc/sys/crypto/fips_enabled || return 1
    [ -z "$sshd_settings" ] || setting 'PubkeyAccepted[a-z]*' | tr , '\n' | grep -qxF "$1"
  }
  list_key_files() {
    setting AuthorizedKeysFile | tr ' ' '\n' | sed "s|%h|$home|g; s|%u|$user|g; s|%U|$(id -u "$user")|g; s|^[^/]|$home/&|"
  }`

/**
 * Shell functions that list the settings of sshd that would block the login.
 * The monitoring host shows these lines if its login fails. They need `sshdFunctions`.
 */
const obstacleFunctions: string = String.raw`  # is_listed DIRECTIVE NAMES: whether one of its patterns matches one of these names.
  is_listed() (
    set -f; patterns=$(setting "$1"); shift
    for pattern in $patterns; do
      for name; do case $name in $pattern) exit 0 ;; esac; done
    done
    exit 1
  )
  # obstacle DIRECTIVE PROBLEM FIX
  obstacle() {
    files=$(grep -ilsE "^\s*$1" /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf | xargs)
    [ -n "$files" ] || files='the settings of sshd'
    [ "$(setting "$1")" = "$(sshd_settings=$sshd_general; setting "$1")" ] || files="a Match block of $files"
    printf 'obstacle: %s\n' "$1 in $files $2." "$3"
  }
  # override DIRECTIVE PROBLEM VALUE
  override() {
    obstacle "$1" "$2" 'Add these lines to /etc/ssh/sshd_config, before its first Match block or else at its end. Then reload sshd:'
    printf 'obstacle:   %s\n' "Match User $user" "  $1 $3"
  }
  list_obstacles() {
    [ -n "$sshd_settings" ] || return 0
    add='Add this line below it, and reload sshd:'
    narrow="Change it so that it does not match $user, and reload sshd."
    ! is_listed DenyUsers "$user" "$user@$client" || obstacle DenyUsers "refuses $user" "$narrow"
    ! is_listed DenyGroups $(id -Gn "$user") || obstacle DenyGroups "refuses a group of $user" "$narrow"
    [ -z "$(setting AllowUsers)" ] || is_listed AllowUsers "$user" "$user@$client" ||
      obstacle AllowUsers "does not list $user from $client" "$add AllowUsers $user"
    [ -z "$(setting AllowGroups)" ] || is_listed AllowGroups $(id -Gn "$user") ||
      obstacle AllowGroups "lists no group of $user" "$add AllowGroups $(id -gn "$user")"
    list_key_files | grep -qxF "$home/.ssh/authorized_keys" ||
      override AuthorizedKeysFile "does not name $home/.ssh/authorized_keys" .ssh/authorized_keys
    is_listed PubkeyAuthentication yes || override PubkeyAuthentication 'forbids keys' yes
    is_listed AuthenticationMethods any publickey || override AuthenticationMethods 'demands more than a key' publickey
    ! setting ForceCommand | grep -qvx none || override ForceCommand 'replaces the agent' none
    ! setting ChrootDirectory | grep -qvx none || override ChrootDirectory 'hides the agent' none
    ! is_listed RefuseConnection yes || override RefuseConnection "refuses $user" no
    directive=PubkeyAcceptedAlgorithms
    [ -n "$(setting $directive)" ] || directive=PubkeyAcceptedKeyTypes
    set -- $key
    accepts_type "$1" || override $directive 'accepts no type of key that the monitoring host has' "$1"
  }`

/**
 * Shell functions that choose the key and report the result. The monitoring host parses the lines of `report_keys`:
 * `our key: KEY`, `old key` if another key of ours is still there, `obstacle: TEXT` and `host key: KEY`.
 */
export const keyFunctions: string = String.raw`${sshdFunctions}

${obstacleFunctions}

  # Sets key to the first one that sshd accepts. Sets current to its lines, or else to those of our other keys.
  choose_key() {
    step="write ~$user/.ssh/authorized_keys"
    read_sshd
    key=$(printf '%s\n' "$offered" | while read -r type code; do
      echo "$type $code"
      ! accepts_type "$type" || break
    done | tail -n 1)
    current=$(find_keys "$key" || find_keys "$ours") || true
  }
  name_other_keys() {
    list_keys | grep '^[^#]' | grep -vF "$ours" | sed -n 's/.* AAAA[^ ]*\([^ ]\{12\}\).*/\1/p' | while read -r end; do
      echo "Note: Another key also logs in as $user: it ends with $end. It may be that of a second monitoring host."
      echo "Note: If it is an old key, remove its line from $home/.ssh/authorized_keys."
    done >&2
  }
  # An old key stays until the monitoring host has logged in with the new one.
  report_keys() {
    name_other_keys
    step='read the host keys'
    echo; echo "our key: $key"
    ! { list_keys; cat $(list_key_files) 2>/dev/null; } | grep -F "$ours" | grep -qvF "$key" || echo 'old key'
    list_obstacles
    sed 's/^/host key: /' /etc/ssh/ssh_host_*_key.pub
  }`

/**
 * Shell functions that write the restricted line of authorized_keys, with the --allow options of all clusters of this host.
 * `cluster` is the id of this cluster. Each line of `shared` has the id of another one and a host key, which shows if it uses
 * this host. `$record/allow-ID` has the options of a cluster, one per line. If one lacks that file, the line keeps its options.
 */
export const entryFunctions: string = String.raw`  list_other_clusters() {
    printf '%s\n' "$shared" | while read -r id code; do
      [ -z "$code" ] || ! grep -qF "$code" /etc/ssh/ssh_host_*_key.pub || echo "$id"
    done
  }
  write_entry() {
    step="write ~$user/.ssh/authorized_keys"
    # The administrator may have limited the key to the address of the monitoring host.
    from=$(printf '%s\n' "$current" | grep -o 'from="[^"]*"' | head -n 1)
    options= files=
    for id in $({ list_other_clusters; echo "$cluster"; } | sort -u); do
      if [ -e $record/allow-$id ]; then files="$files $record/allow-$id"; continue; fi
      options=$(printf '%s\n' "$current" | sed -nE '1s/.* ssh-command((\\"|[^"])*[^\\"])?".*/\1/p')
      [ -z "$options" ] || echo 'Note: The key keeps its old options until you run the setup of the other clusters of this host.' >&2
    done
    while IFS= read -r option; do
      case "$options --allow " in *"$option --allow "*) ;; *) options=$options$option ;; esac
    done <<OPTIONS
$(cat $files)
OPTIONS
    entry=$(printf 'restrict,command="%s ssh-command%s" %s' "$program" "$options" "$key")
    [ "$(printf '%s\n' "$current" | sed 's/from="[^"]*",//; s/,from="[^"]*"//')" = "$entry" ] ||
      edit_keys "$key" "${'$'}{from:+$from,}$entry"
  }
  # record_options OPTIONS: those of this cluster.
  record_options() {
    step="write $record/allow-$cluster"
    printf '%s\n' "$1" | cmp -s - $record/allow-$cluster && return
    printf '%s\n' "$1" >$record/allow.new
    mv $record/allow.new $record/allow-$cluster
  }`

/** A script for a host that another cluster still needs. It only removes the options of this cluster. */
export const leaveSteps: string = `{
${hostScriptPrelude}

${entryFunctions}

  if has_user && [ -n "$(list_other_clusters)" ] && program=$(command -v lvs-checks); then
    start_record
    record_options ''
    # During a replacement, the host has two keys.
    while read -r key <&3; do
      ! current=$(find_keys "$key") || write_entry
    done 3<<KEYS
$ours
KEYS
    prune_helper
  fi
  echo; echo undone
} </dev/null`

/** A script that adds the new key with all options of the old one. It needs no program of ours. */
export const newKeySteps: string = String.raw`{
${hostScriptPrelude}

${keyFunctions}

  current=
  ! has_user || choose_key
  if [ -z "$current" ]; then
    step='find the old key'
    echo 'This host has no key that the monitoring host knows. Run the setup of its cluster without --replace-key.' >&2; exit 1
  fi
  find_keys "$key" >/dev/null || edit_keys "$key" "$(printf '%s\n' "$current" | sed -E "s#(ssh|ecdsa)-[^ ]+ AAAA[^ ]+#$key#" | uniq)"
  report_keys
} </dev/null`

/** A script that removes all keys in `ours` except those in `kept`. */
export const oldKeySteps: string = String.raw`{
${hostScriptPrelude}

${sshdFunctions}

  old=$(printf '%s\n' "$ours" | grep -vxF "$kept") || true
  if has_user && [ -n "$old" ]; then
    step="remove the old key from ~$user/.ssh/authorized_keys"
    keys=$(list_keys)
    ! printf '%s\n' "$keys" | grep -qF "$old" || edit_keys "$old"
    # The administrator may have removed the key by hand.
    end_connections
    read_sshd
    for file in $(list_key_files); do
      step="remove the old key from $file. Do that by hand"
      ! grep -s '^[^#]' "$file" | grep -qF "$old" || exit 1
    done
  fi
  echo; echo removed
} </dev/null`
