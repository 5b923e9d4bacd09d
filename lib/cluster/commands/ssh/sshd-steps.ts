/** Shell functions that read the settings of sshd. They change nothing, and only a real login decides. */
export const sshdFunctions: string = String.raw`  # sudo removes this variable, but a parent process still has it.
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

/** Needs `sshdFunctions`. The monitoring host shows these lines if its login fails. */
export const obstacleFunctions: string = String.raw`  # is_listed DIRECTIVE NAMES: whether one of its patterns matches one of these names.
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
