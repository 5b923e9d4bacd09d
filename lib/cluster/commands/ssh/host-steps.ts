/**
 * The shell script that sets up the agent on a director or a real server. From `hostScriptPrelude` come `run`, which prints and
 * runs a command, and `note`, which records a change in `$record` for the undo. If the script fails, it prints `step`.
 */

import { listSystems, missingProgramsFile } from '@lvs/host/system'
import { uniq } from 'es-toolkit/array'
import { neededPrograms } from '../permissions/missing-access.ts'
import { entryFunctions, keyFunctions } from './authorized-keys.ts'
import { hostScriptPrelude } from './host-start.ts'

const installers: readonly string[] = listSystems().map(({ installer }) => installer)

/** The only packages that the script may install, in the spelling of each distribution. */
export const packages: string[] = uniq(
  listSystems().flatMap(system => neededPrograms.map(program => system.packages[program])),
).toSorted()

/**
 * Shell functions that apply the commands that `lvs-checks permissions` prints.
 * That command chooses the files and programs, but each kind of change must be visible in this script.
 */
export const grantFunctions: string = String.raw`  list_packages() {
    if command -v dpkg-query >/dev/null; then dpkg-query -W -f '${'$'}{db:Status-Status} ${'$'}{Package}\n' | sed -n 's/^installed //p'
    else rpm -qa --qf '%{NAME}\n'; fi
  }
  # One package that fails must not cost the others.
  install_packages() {
    for each in $2; do
      case $each in ${packages.join('|')}) ;; *) refuse ;; esac
    done
    for name in $2; do
      case " $tried " in *" $name "*) continue ;; esac
      tried="$tried $name" step="$1 install -y $name"
      note_packages "$1" install -y "$name" || echo "Note: $step has failed: $(grep . $record/log | tail -n 1)" >&2
    done
  }
  # Runs an installer, and notes the new packages that it names: somebody else may install others meanwhile.
  # It writes to a file, so that a broken connection does not end it. needrestart must not restart keepalived afterwards.
  note_packages() {
    printf '+ %s\n' "$step" >&2
    list_packages >$record/packages
    result=0; DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 "$@" </dev/null >$record/log 2>&1 || result=$?
    for each in $(list_packages | grep -vxFf $record/packages); do ! grep -qwF -e "$each" $record/log || note package "$each"; done
    return $result
  }
  refuse() { echo 'This script does not show this change, so it does not make it. Use the same version on all hosts.' >&2; exit 1; }

  # Makes one change that lvs-checks permissions has printed. It refuses all that are not listed here.
  grant() {
    step=$1
    case $1 in
      # Install a missing program, such as arping.
      ${installers.map(installer => `'${installer} install -y '*' </dev/null'`).join(' | ')})
        eval "set -- $1"; installer=$1; shift 3; install_packages "$installer" "$*" ;;
      # Let the user see what root sees. lvs-checks door --help explains it.
      /*" door --open --user $user"*) eval "set -- $1"; shift 5
        [ -e "/etc/lvs-checks-door/$user" ] || note door
        run lvs-checks door --open --user "$user" "$@" ;;
      # Create a group that sees all processes, if /proc is mounted with hidepid.
      'groupadd -f procview') getent group procview >/dev/null || note procview; run groupadd --system -f procview ;;
      'mount -o remount,gid=procview /proc') note remount; run mount -o remount,gid=procview /proc ;;
      'sed -i '*' /etc/fstab') if grep -s '^[^#].*hidepid=' /etc/fstab | grep -qv gid=procview; then
          note fstab; run sed -i '/^[^#].*hidepid=/s/hidepid=[a-z0-9]*/&,gid=procview/' /etc/fstab
        fi ;;
      '#'*) ;;
      *) refuse ;;
    esac
  }`

/**
 * The script that sets up the agent, as root. It creates the user, writes the key, and then applies what `lvs-checks permissions`
 * prints; that command exits with 1 if something is missing. In the last round, only packages may still be missing.
 * It needs `user`, the variables for the keys, `door` (`yes` enables the privileged helper), and `allow` (the --allow options of
 * the key). Its arguments are the command lines of the checks.
 */
export const setupSteps: string = String.raw`{
${hostScriptPrelude}

${grantFunctions}

${keyFunctions}

${entryFunctions}

  # The checks do without these programs, and report what they have not checked.
  note_missing_programs() {
    missing=$(printf '%s\n' "$report" | sed -n 's/^# \([a-z0-9]*\) is not installed\. .*/\1/p')
    step='install the program ip'
    ! echo "$missing" | grep -qx ip || exit 1
    step='write ${missingProgramsFile}'
    # Another cluster may miss other programs.
    missing=$(for name in $missing $(cat ${missingProgramsFile} 2>/dev/null); do command -v "$name" >/dev/null || echo "$name"; done | sort -u)
    if [ -z "$missing" ]; then [ ! -e ${missingProgramsFile} ] || run rm ${missingProgramsFile}
    elif ! echo "$missing" | cmp -s - ${missingProgramsFile}; then echo "+ $step" >&2; echo "$missing" >${missingProgramsFile}; fi
  }

  step='find lvs-checks'
  program=$(command -v lvs-checks) || { echo 'Install nagios-plugins-lvs on this host first.' >&2; exit 1; }
  lvs-checks door --help | grep -q -e --open || { echo 'Upgrade nagios-plugins-lvs on this host first.' >&2; exit 1; }
  start_record
  if ! has_user; then
    run useradd --system --create-home --shell /bin/sh --password '*' "$user"
    note home $(getent passwd "$user" | cut -d : -f 3,6 | tr : ' ')
  fi
  record_options "$allow"
  choose_key
  write_entry
  prune_helper

  # lvs-checks permissions runs the checks once, and prints what the user lacks.
  # A new program may need a permission too, so this takes up to two rounds.
  tried=
  for round in 1 2 last; do
    step='lvs-checks permissions'
    report=$(LVS_CHECKS_CACHE=/dev/null lvs-checks permissions --user "$user" "$@") || [ $? = 1 ] || { printf '%s\n' "$report" >&2; exit 1; }
    [ $door = yes ] || report=$(printf '%s\n' "$report" | sed '\|^/.* door --open |d; /procview/d')
    printf '%s\n' "$report" | grep -q '^[^#]' || break
    if [ $round = last ]; then
      printf '%s\n' "$report" | grep -qvE '^(#|(${installers.join('|')}) install )' || break
      step='grant the permissions'; printf '%s\n' "$report" >&2; exit 1
    fi
    while IFS= read -r line <&3; do grant "$line"; done 3<<REPORT
$report
REPORT
  done
  printf '%s\n' "$report" | sed -E '/^[^#]|^# Run these/d; s/^# ([a-z0-9]+ is not installed\. )/Note: \1/' >&2
  note_missing_programs

  # Otherwise systemd starts and stops a manager for this user at each login.
  if [ -S /run/dbus/system_bus_socket ] && systemctl -q is-active systemd-logind 2>/dev/null && [ ! -e "/var/lib/systemd/linger/$user" ]; then
    note linger; run loginctl enable-linger "$user"
  fi

  report_keys
} </dev/null`
