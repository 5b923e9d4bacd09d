import { helperSettings } from '@lvs/host/system'

/** The directory in which a host records the changes of the setup, for the undo. */
export const hostRecord: string = '/var/lib/lvs-checks-setup'

/** The part of that record for `lvs-checks setup --classic`. The installed packages are in the common part. */
export const classicRecord: string = `${hostRecord}/nrpe`

/**
 * The start of each script for a director or real server: common shell functions, and a trap that reports the failed step to
 * the monitoring host.
 */
export const hostScriptPrelude: string = String.raw`  set -e; umask 022
  trap '[ $? = 0 ] || echo "failed step: $step"' EXIT
  PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin
  run() { step=$*; printf '+ %s\n' "$step" >&2; "$@" >&2; }
  has_user() { id "$user" >/dev/null 2>&1; }
  is_member() { id -nG "$user" 2>/dev/null | tr ' ' '\n' | grep -qxF "$1"; }
  # The user handles its own files, because root would follow its links.
  as_user() { runuser -u "$user" -- sh -ec "umask 077; $1" "$2"; }
  list_keys() { as_user '[ ! -e ~/.ssh/authorized_keys ] || cat ~/.ssh/authorized_keys'; }
  # find_keys KEYS: prints the lines with one of these keys.
  find_keys() { [ -n "$1" ] && list_keys | grep '^[^#]' | grep -F "$1"; }
  # list_processes PATTERN: those of the user whose command line matches.
  list_processes() {
    for pid in $(grep -ls "^Uid:.$(id -u "$user")[^0-9]" /proc/[0-9]*/status | cut -d / -f 3); do
      ! grep -qsaE "$1" "/proc/$pid/cmdline" || echo "$pid"
    done
  }
  # sshd only reads the keys at a login, so an open connection would keep its rights. A running check gets time to finish.
  end_connections() {
    for second in 1 2 3 4 5; do [ -n "$(list_processes ssh-command)" ] || break; sleep 1; done
    # Then this script runs in one of them.
    [ "$SUDO_USER" = "$user" ] || kill $(list_processes '^sshd(-session)?: ') 2>/dev/null || true
  }
  # edit_keys KEYS [LINES]: replaces the lines with these keys, in one step.
  edit_keys() {
    echo "+ $step" >&2
    printf '%s\n' "$2" | as_user 'cd; mkdir -p .ssh; cd .ssh; touch authorized_keys; trap "rm -f authorized_keys.new" EXIT
      { grep -vF "$0" authorized_keys || test $? = 1; sed "/^$/d"; } >authorized_keys.new; mv authorized_keys.new authorized_keys' "$1"
    end_connections
  }
  # The privileged helper keeps the options that another key of the user needs.
  prune_helper() {
    step="lvs-checks door --prune --user $user"
    grep -qs '^[^#]' "${helperSettings}/$user" && has_user && command -v lvs-checks >/dev/null || return 0
    lvs-checks door --help | grep -q -e --prune ||
      { echo 'Note: The privileged helper keeps its old options until you upgrade this host.' >&2; return; }
    pruned=$($step) || { printf '%s\n' "$pruned" >&2; exit 1; }
    printf '%s\n' "$pruned" | sed 1d >&2
  }
  sudoers=/etc/sudoers.d/lvs-checks-$user

  # For --undo, this file lists each change before it happens.
  record=${hostRecord}
  note() { printf '%s\n' "$*" >>$record/changes; }
  # Before version 0.11.0, the setup kept no record. Only its user has this password and this shell.
  is_old_setup() {
    list_keys | grep -q ' ssh-command' && getent shadow "$user" | grep -q '^[^:]*:\*:' && getent passwd "$user" | grep -q ':/bin/sh$'
  }
  start_record() {
    step="write $record/changes"
    ! grep -qs '^user ' $record/changes || return 0
    install -d -m 700 $record
    if ! has_user; then note user new; elif is_old_setup; then note user old; else
      [ ! -e $sudoers ] || cp -p $sudoers $record/sudoers
      note user foreign
    fi
  }`
