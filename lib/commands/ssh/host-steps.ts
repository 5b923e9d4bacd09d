import { listSystems } from '../../core/systems.ts'
import { neededPrograms } from '../permissions/lacks.ts'

export const installers: readonly string[] = listSystems().map(({ installer }) => installer)

/** Both scripts for a host begin like this. They report the failed step to the monitoring host. */
export const hostStart: string = String.raw`  set -e
  trap '[ $? = 0 ] || echo "failed step: $step"' EXIT
  PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin
  run() { step=$*; printf '+ %s\n' "$step" >&2; "$@" >&2; }
  has_user() { id "$user" >/dev/null 2>&1; }
  is_member() { id -nG "$user" 2>/dev/null | tr ' ' '\n' | grep -qxF "$1"; }
  # The user handles its own files, because root would follow its links.
  as_user() { runuser -u "$user" -- sh -ec "umask 077; $1" "$key"; }
  list_keys() { as_user '[ ! -e ~/.ssh/authorized_keys ] || cat ~/.ssh/authorized_keys'; }
  sudoers=/etc/sudoers.d/lvs-checks-$user

  # For --undo, this file lists each change before it happens.
  record=/var/lib/lvs-checks-setup
  note() { printf '%s\n' "$*" >>$record/changes; }
  # Before version 0.11.0, the setup kept no record. Only its user has this password and this shell.
  is_old_setup() {
    list_keys | grep -q ' ssh-command' && getent shadow "$user" | grep -q '^[^:]*:\*:' && getent passwd "$user" | grep -q ':/bin/sh$'
  }
  start_record() {
    step="write $record/changes"
    [ ! -s $record/changes ] || return 0
    install -d -m 700 $record
    if ! has_user; then note user new; elif is_old_setup; then note user old; else
      [ ! -e $sudoers ] || cp -p $sudoers $record/sudoers
      note user foreign
    fi
  }`

const packages: string[] = [
  ...new Set(listSystems().flatMap(system => neededPrograms.map(program => system.packages[program]))),
].toSorted()

/** `lvs-checks permissions` chooses the files and programs, but each kind of change must be visible in this script. */
export const grantFunctions: string = String.raw`  list_packages() {
    if command -v dpkg-query >/dev/null; then dpkg-query -W -f '${'$'}{db:Status-Status} ${'$'}{Package}\n' | sed -n 's/^installed //p'
    else rpm -qa --qf '%{NAME}\n'; fi
  }
  install_packages() {
    for each in $2; do
      case $each in ${packages.join('|')}) ;; *) refuse ;; esac
    done
    step="$1 install -y $2"; note_packages "$1" install -y $2
  }
  # Runs an installer, and notes the new packages that it names: somebody else may install others meanwhile.
  # It writes to a file, so that a broken connection does not end it. needrestart must not restart keepalived afterwards.
  note_packages() {
    printf '+ %s\n' "$step" >&2
    list_packages >$record/packages
    result=0; DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 "$@" </dev/null >$record/log 2>&1 || result=$?
    for each in $(list_packages | grep -vxFf $record/packages); do ! grep -qwF -e "$each" $record/log || note package "$each"; done
    [ $result = 0 ] || cat $record/log >&2
    return $result
  }
  refuse() { echo 'This script does not show this change, so it does not make it. Use the same version on all hosts.' >&2; exit 1; }

  # Makes one change that lvs-checks permissions has printed. It refuses all that are not listed here.
  grant() {
    step=$1
    case $1 in
      # Install a missing program, such as arping.
      ${installers.map(each => `'${each} install -y '*' </dev/null'`).join(' | ')})
        eval "set -- $1"; installer=$1; shift 3; install_packages "$installer" "$*" ;;
      # Let the user see what root sees. lvs-checks door --help explains it.
      /*" door --open --user $user"*) eval "set -- $1"; shift 5
        [ -e "/etc/lvs-checks-door/$user" ] || note door
        run lvs-checks door --open --user "$user" "$@" ;;
      # Create a group that sees all processes, if /proc is mounted with hidepid.
      'groupadd -f procview') getent group procview >/dev/null || note procview; run groupadd -f procview ;;
      'mount -o remount,gid=procview /proc') run mount -o remount,gid=procview /proc ;;
      'sed -i '*' /etc/fstab') run sed -i '/^[^#].*hidepid=/s/hidepid=[a-z0-9]*/&,gid=procview/' /etc/fstab ;;
      '# Install these programs: '*) echo 'This host has neither ${installers.join(' nor ')}.' >&2; exit 1 ;;
      '#'*) ;;
      *) refuse ;;
    esac
  }`

/** Runs as root on a director or a real server, after `user`, `key`, `allow` and `door` are set. Its arguments are the checks. */
export const setupSteps: string = String.raw`{
${hostStart}

${grantFunctions}

  step='find lvs-checks'
  program=$(command -v lvs-checks) || { echo 'Install nagios-plugins-lvs on this host first.' >&2; exit 1; }
  lvs-checks door --help | grep -q -e --open || { echo 'Upgrade nagios-plugins-lvs on this host first.' >&2; exit 1; }
  start_record
  has_user || run useradd --system --create-home --shell /bin/sh --password '*' "$user"

  step="write ~$user/.ssh/authorized_keys"
  # The administrator may have limited the key to the address of the monitoring host.
  current=$(list_keys | grep -F "$key") || true
  from=$(printf '%s\n' "$current" | grep -o 'from="[^"]*"' | head -n 1)
  entry=$(printf 'restrict,command="%s ssh-command%s" %s' "$program" "$allow" "$key")
  [ "$(printf '%s\n' "$current" | sed 's/from="[^"]*",//; s/,from="[^"]*"//')" = "$entry" ] ||
    { echo "+ $step" >&2; printf '%s\n' "${'$'}{from:+$from,}$entry" | as_user '
    cd; mkdir -p .ssh; cd .ssh; touch authorized_keys; trap "rm -f authorized_keys.new" EXIT
    { grep -vF "$0" authorized_keys || test $? = 1; cat; } >authorized_keys.new; mv authorized_keys.new authorized_keys'; }

  # lvs-checks permissions runs the checks once, and prints what the user lacks.
  # A new program may need a permission too, so this takes up to two rounds.
  for round in 1 2 last; do
    step='lvs-checks permissions'
    report=$(lvs-checks permissions --user "$user" "$@") || [ $? = 1 ] || { printf '%s\n' "$report" >&2; exit 1; }
    [ $door = yes ] || report=$(printf '%s\n' "$report" | sed '\|^/.* door --open |d; /procview/d')
    printf '%s\n' "$report" | grep -qE '^([^#]|# Install these programs)' || break
    [ $round != last ] || { step='grant the permissions'; printf '%s\n' "$report" >&2; exit 1; }
    while IFS= read -r line <&3; do grant "$line"; done 3<<REPORT
$report
REPORT
  done
  printf '%s\n' "$report" >&2

  # Otherwise systemd starts and stops a manager for this user at each login.
  if [ -S /run/dbus/system_bus_socket ] && systemctl -q is-active systemd-logind 2>/dev/null && [ ! -e "/var/lib/systemd/linger/$user" ]; then
    note linger; run loginctl enable-linger "$user"
  fi

  step='read the host keys'
  echo; sed 's/^/host key: /' /etc/ssh/ssh_host_*_key.pub
} </dev/null`
