/**
 * The keys on a director or a real server. The monitoring host sets these variables, each with one public key a line:
 * `offered` has those that it can use, the best first. `ours` has all that it has ever had.
 */

import { hostStart } from './host-start.ts'
import { obstacleFunctions, sshdFunctions } from './sshd-steps.ts'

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

/** Also needs `allow` with one option a line, and `shared` with the host keys of the other clusters. */
export const entryFunction: string = String.raw`  authorize_key() {
    choose_key
    # The administrator may have limited the key to the address of the monitoring host.
    from=$(printf '%s\n' "$current" | grep -o 'from="[^"]*"' | head -n 1)
    options=
    # Another cluster needs its options too.
    if [ -n "$shared" ] && grep -qF "$shared" /etc/ssh/ssh_host_*_key.pub; then
      options=$(printf '%s\n' "$current" | sed -nE '1s/.* ssh-command((\\"|[^"])*[^\\"])?".*/\1/p')
    fi
    while IFS= read -r option; do
      case "$options --allow " in *"$option --allow "*) ;; *) options=$options$option ;; esac
    done <<OPTIONS
$allow
OPTIONS
    entry=$(printf 'restrict,command="%s ssh-command%s" %s' "$program" "$options" "$key")
    [ "$(printf '%s\n' "$current" | sed 's/from="[^"]*",//; s/,from="[^"]*"//')" = "$entry" ] ||
      edit_keys "$key" "${'$'}{from:+$from,}$entry"
  }`

/** Gives the new key all options of the old one. It needs no program of ours. */
export const newKeySteps: string = String.raw`{
${hostStart}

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

/** Removes all of `ours` except those in `kept`. */
export const oldKeySteps: string = String.raw`{
${hostStart}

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
