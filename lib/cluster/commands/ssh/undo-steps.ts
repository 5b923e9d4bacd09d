/**
 * The shell code that undoes the setup on a director or a real server. `$record/changes` has a line for each change of the setup.
 * Its line `user` says whether the user is `new`, from an `old` setup without a record, or `foreign` because it existed before.
 * The shell functions `run`, `has_user` and those for keys come from `hostScriptPrelude`.
 */

import {
  helperDirectory,
  helperSettings,
  helperWorkerStateDirectory,
  helperWorkerUser,
  missingProgramsFile,
} from '@lvs/host/system'
import { unitFile } from '../door/unit.ts'
import { classicRecord, hostScriptPrelude } from './host-start.ts'

/** Shell functions that take the access to files away from the user: its ACLs, and its group. */
const fileFunctions: string = String.raw`  has_acl() { ls -ldL "$1" | grep -q '^.\{10\}+'; }
  has_our_group() { [ -e "$1" ] && has_user && [ "$(stat -Lc %g "$1")" = "$(id -g "$user")" ]; }
  remove_acl() {
    has_acl "$1" && has_user || return 0
    run setfacl -x "u:$user" "$1"
    getfacl -cp "$1" | grep -qE '^(default:|(user|group):[^:])' || run setfacl -b "$1"
  }
  # With an access list, chmod would also lock out the users in that list.
  set_group_mode() { has_acl "$2" || run chmod "g-rx$([ -z "$1" ] || echo "+$1")" "$2"; }
  # The record lacks copies of these files, and all files of a setup before version 0.11.0.
  close_files() {
    step="find the files that $user may read"
    for folder in /etc /usr/local "$@"; do
      [ -d "$folder" ] || continue
      case $folder in /etc | /usr/local) depth=20 ;; *) depth=1 ;; esac
      find -H "$folder" -maxdepth $depth -xdev -ignore_readdir_race ! -type l ! -user "$user" -print0 |
        xargs -0r getfacl -psn 2>/dev/null | sed -n "/^# file: /{s///;h;}; /^user:$(id -u "$user"):/{g;p;}" >$record/files
      while IFS= read -r path; do remove_acl "$path"; done <$record/files
      [ "$(id -gn "$user")" = "$user" ] || continue
      find -H "$folder" -maxdepth $depth -xdev -ignore_readdir_race ! -type l ! -user "$user" -group "$user" >$record/files
      while IFS= read -r path; do set_group_mode '' "$path"; run chgrp 0 "$path"; done <$record/files
    done
  }`

/** Shell functions that remove the packages which the setup has installed. */
export const removalFunctions: string = String.raw`  is_sudo_used() {
    [ -n "$SUDO_USER" ] || ls /etc/sudoers.d 2>/dev/null | grep -qvx README || getent group sudo wheel | grep -q ':[^:]\+$' ||
      { dpkg --verify sudo || rpm --verify sudo; } 2>/dev/null | grep -q ' /etc/sudoers$'
  }
  # remove_packages [NAME]: removes this package or all that the setup has installed, unless something else needs them.
  remove_packages() {
    names=$(sed -n 's/^package //p' $record/changes | grep -x "${'$'}{1:-.*}" | sort -u)
    [ -n "$names" ] || return 0
    if echo "$names" | grep -qx sudo && is_sudo_used; then
      echo 'sudo stays, because others use it.' >&2; names=$(echo "$names" | sed '/^sudo$/d')
    fi
    if command -v dpkg >/dev/null; then is_known='dpkg -s' remove='env SUDO_FORCE_REMOVE=yes dpkg --purge' try=--no-act
    else is_known='rpm -q' remove='rpm --erase' try=--test; fi
    # A package may need a later one of this list, so each round removes one level.
    for round in $names; do
      for name in $names; do
        if $is_known "$name" >/dev/null 2>&1 && $remove $try "$name" >/dev/null 2>&1; then run $remove "$name"; fi
      done
    done
    for name in $names; do ! $is_known "$name" >/dev/null 2>&1 || echo "$name stays, because another package needs it." >&2; done
  }`

/** Shell functions that remove the privileged helper, and what a deleted user has left behind. */
const leftoverFunctions: string = `  close_door() {
    if command -v lvs-checks >/dev/null && run lvs-checks door --close --user "$user"; then return; fi
    # The package is gone, or it has version 0.12.0 and the user is gone.
    [ ! -e ${unitFile} ] || run systemctl disable --now "lvs-checks-door@$user.service"
    [ -z "$uid" ] || rm -f "${helperDirectory}/$uid"
    run rm -f "${helperSettings}/$user"
    [ -z "$(ls ${helperSettings})" ] || return 0
    run rm -rf ${helperSettings} ${helperDirectory} ${helperWorkerStateDirectory} ${unitFile}
    [ ! -d /run/systemd/system ] || run systemctl daemon-reload
    ! id ${helperWorkerUser} >/dev/null 2>&1 || run userdel --force ${helperWorkerUser}
  }
  # Somebody has deleted the user. Version 0.12.0 has not noted its home.
  find_deleted_user() {
    set -- $(sed -n 's/^home //p' $record/changes | tail -n 1) '' "$(useradd -D | sed -n 's/^HOME=//p')/$user"
    uid=$1 home=$2
    [ -n "$uid" ] || [ ! -d "$home" ] || uid=$(stat -c %u "$home")
  }
  # Another user may have got its number or its home.
  remove_deleted_user() {
    if [ -n "$uid" ] && ! getent passwd "$uid" >/dev/null; then
      loginctl terminate-user "$uid" 2>/dev/null || true
      remove_caches
    fi
    [ "$(stat -c %u "$home" 2>/dev/null)" != "$uid" ] || [ ! -d "$home/.ssh" ] ||
      getent passwd | cut -d : -f 6 | grep -qxF "$home" || run rm -r --one-file-system "$home"
    ! getent group "$user" | grep -q ':$' || run groupdel "$user"
  }`

/**
 * The script that undoes the setup. It runs as root on a director or a real server, after `user` and `ours` (the public keys of
 * the monitoring host) are set. Its arguments are the directories that the checks read.
 * It removes our keys, and stops there if another key needs the user. Otherwise it closes the privileged helper ("door"),
 * reverts the record from its end, removes the user unless it is foreign, and then the packages unless the six checks need them.
 * Each successful end prints `undone`, which the monitoring host waits for.
 */
export const undoSteps: string = String.raw`{
${hostScriptPrelude}

${fileFunctions}

${removalFunctions}

${leftoverFunctions}

  is_procview_used() { grep -qx procview $record/changes && getent group procview | grep -qv ':$'; }
  # Undoes one line of the record. Only versions before 0.12.0 have changed files, groups and capabilities.
  restore() {
    case $1 in
      group) ! has_our_group "$3" || run chgrp "$2" "$3" ;;
      mode) [ ! -e "$3" ] || set_group_mode "$(echo "$2" | tr s x | tr -cd rx)" "$3" ;;
      acl) [ ! -e "$3" ] || remove_acl "$3" ;;
      member) ! is_member "$2" || run gpasswd -d "$user" "$2" ;;
      fstab) is_procview_used || ! grep -qs ,gid=procview /etc/fstab || run sed -i 's/,gid=procview//g' /etc/fstab ;;
      remount) is_procview_used || ! grep -q ' /proc proc .*gid=[1-9]' /proc/mounts || run mount -o remount,gid=0 /proc ;;
      # Before version 0.13.0, this line stood for all three changes.
      procview) restore fstab; restore remount
        if is_procview_used; then echo 'The group procview stays, because it has members.' >&2
        elif getent group procview >/dev/null; then run groupdel procview; fi ;;
      capability) [ -z "$(getcap "$3" 2>/dev/null)" ] || run setcap -r "$3" ;;
      linger) if has_user; then run loginctl disable-linger "$user"; else run rm -f "/var/lib/systemd/linger/$user"; fi ;;
    esac
  }
  remove_caches() { run find /var/tmp -maxdepth 1 -name 'lvs-checks-*' -uid "$uid" -exec rm -r {} +; }
  remove_user() {
    [ ! -e "/var/lib/systemd/linger/$user" ] || run loginctl disable-linger "$user"
    end_connections
    loginctl terminate-user "$user" 2>/dev/null || true
    # userdel refuses while a check still runs.
    for second in $(seq 60); do grep -qs "^Uid:.$uid[^0-9]" /proc/[0-9]*/status || break; sleep 1; done
    remove_caches
    run userdel --remove "$user"
  }
  finish() { echo "$1" >&2; echo; echo undone; exit; }

  keys=
  if has_user; then step="read ~$user/.ssh/authorized_keys"; keys=$(list_keys); fi
  if [ -n "$ours" ] && printf '%s\n' "$keys" | grep -qF "$ours"; then
    start_record
    step="remove the key from ~$user/.ssh/authorized_keys"
    edit_keys "$ours"
    keys=$(list_keys)
  fi
  ! printf '%s\n' "$keys" | grep -q '^[^#]' || [ ! -d $record ] || prune_helper
  origin=$(sed -n 's/^user //p' $record/changes 2>/dev/null) || true
  # A user that existed before keeps its own keys. In our user, each other key belongs to somebody who needs it.
  [ "$origin" = foreign ] && other=' ssh-command' || other='^[^#]'
  ! printf '%s\n' "$keys" | grep -q "$other" || finish "The user $user and its permissions stay, because another key logs in to it."
  [ -n "$origin" ] || finish 'This host has nothing of the setup.'

  if has_user; then uid=$(id -u "$user"); else find_deleted_user; fi
  if [ "$origin" != foreign ] || grep -qx door $record/changes; then
    [ ! -e "${helperSettings}/$user" ] || close_door
  fi
  step="read $record/changes"
  tac $record/changes >$record/reversed
  while read -r kind value path <&3; do restore "$kind" "$value" "$path"; done 3<$record/reversed
  if [ -e $record/sudoers ]; then run cp -p $record/sudoers $sudoers
  elif [ -e $sudoers ]; then run rm $sudoers; fi
  if [ "$origin" = foreign ]; then ! has_user || remove_caches
  elif has_user; then close_files "$@"; remove_user
  else remove_deleted_user; fi
  [ ! -e ${missingProgramsFile} ] || run rm ${missingProgramsFile}
  if [ -d ${classicRecord} ]; then
    sed -i '/^package /!d' $record/changes; rm -f $record/sudoers
    finish 'The packages stay, because the checks of NRPE need them.'
  fi
  remove_packages
  [ ! -d /var/cache/lvs-checks ] || echo '/var/cache/lvs-checks stays, because all checks on this host share it.' >&2
  run rm -r $record
  case $origin in
    foreign) finish "The user $user stays, because it existed before." ;;
    old) finish 'The setup is undone. Before version 0.11.0, it kept no record, so installed packages and capabilities stay.' ;;
    *) finish 'The setup is undone.' ;;
  esac
} </dev/null`
