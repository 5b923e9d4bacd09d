/**
 * Applies and removes what `lvs-checks permissions --no-door` prints for the user of NRPE.
 * For the undo, `keep` appends a line to the record on the host: `user NAME`, `capability PATH`, or `acl BITS PATH` with the
 * earlier permissions of the group. `kept PATH` marks an ACL that the user had before the setup.
 */

import { listSystems, locateSudoRules, sudoRulesDirectory } from '@lvs/host/system'
import { quoteWord, quoteWords, splitWords } from '@lvs/plugin/text'
import { endOfRules } from '../../permissions/sudo-rules.ts'
import { grantFunctions } from '../../ssh/host-steps.ts'
import type { Machine } from '../root-shell.ts'
import type { SetupSession } from '../session.ts'
import { listRecorded, type NrpeHost, recordFile, runOnHost } from './agent-host.ts'

/** One change: its line in the plan, and the script that records and makes it. */
interface Grant {
  readonly title: string
  readonly script: string
  /** The file that gets an ACL. */
  readonly path?: string
}

interface RightsReport {
  readonly grants: readonly Grant[]
  /** The problems that the report names. */
  readonly remarks: readonly string[]
}

const aclFunctions: string = `  has_entry() { getfacl -cpn "$2" 2>/dev/null | grep -q "^$1:$(id -u "$nrpe_user"):"; }
  # Prints those of the arguments and of keepalived's files that have an ACL for the user, unless they inherit it.
  list_acls() {
    { printf '%s\\n' "$@"; find /etc/keepalived ! -type l 2>/dev/null || true; } | sort -u | while IFS= read -r path; do
      if has_entry user "$path" && ! has_entry default:user "$(dirname "$path")"; then printf '%s\\n' "$path"; fi
    done
  }`

/**
 * Asks a host what a user lacks. `lvs-checks permissions` exits with 1 if something is missing. It prints problems as comments,
 * and one command per line, except for the block that installs the rules for sudo. Throws `UserError` on failure.
 */
export async function readRights(
  session: SetupSession,
  machine: Machine,
  user: string,
): Promise<RightsReport> {
  const command: string = quoteWords(['lvs-checks', 'permissions', '--no-door', '--user', user])
  const script = `step=${quoteWord(command)}
report=$(LVS_CHECKS_CACHE=/dev/null ${command}) || [ $? = 1 ] || { printf '%s\\n' "$report" >&2; exit 1; }
printf '%s\\n' "$report"`
  const { stdout } = await runOnHost(session, machine, script)
  const sudoBlock = new RegExp(`^install -d .*\\n.*<<'${endOfRules}'\\n[^]*?\\n${endOfRules}\\n.*`, 'm')
  const lines: string[] = stdout.replace(sudoBlock, '').split('\n')
  const [sudo] = sudoBlock.exec(stdout) ?? []
  return {
    grants: [...lines.flatMap(line => parseGrant(line, user)), ...(sudo ? [grantSudo(sudo, user)] : [])],
    remarks: lines.flatMap(line => /^# (?!LVS PERMISSIONS|Run these)(.*)/.exec(line)?.[1] ?? []),
  }
}

/** Translates one printed command. The setup only makes these kinds of changes, and edits allowed_hosts itself. */
function parseGrant(line: string, user: string): Grant[] {
  const words: string[] = splitWords(line)
  const [program, path = ''] = [words[0], words.at(-1)]
  const [run, file] = [`run ${quoteWords(words)}`, quoteWord(path)]
  if (program === 'setfacl' && path.startsWith('/'))
    return [
      {
        title: `Let ${user} ${words[2]?.includes(':x,') ? 'enter' : 'read'} ${path}, with an ACL`,
        script: `keep acl "$(stat -Lc %A ${file} | cut -c 5-7)" ${file}; ${run}`,
        path,
      },
    ]
  if (program === 'setcap')
    return [{ title: `Give ${path} the capability cap_net_raw`, script: `keep capability ${file}; ${run}` }]
  const system = listSystems().find(({ installer }) => installer === program)
  // The line is `INSTALLER install -y NAME… </dev/null`. `note_packages` runs an installer, and records the new packages.
  return (system === undefined ? [] : words.slice(3, -1)).map(name => ({
    title: `Install ${name}`,
    // One package that fails must not cost the others.
    script: `step=${quoteWord(`install ${name}`)}
note_packages ${program} ${system?.file.install} ${quoteWord(name)} || echo "Note: $step has failed: $(grep . $record/log | tail -n 1)" >&2`,
  }))
}

function grantSudo(commands: string, user: string): Grant {
  const { file } = locateSudoRules(user)
  return {
    title: `Let ${user} run fixed commands with sudo that only read: ${file}, and a copy in ${sudoRulesDirectory}`,
    script: `step='write ${file}'; echo "+ $step" >&2\n${commands} || exit 1`,
  }
}

/** Grants the user of NRPE what it lacks, and reports what no command can grant. Throws `UserError` on failure. */
export async function grantRights(session: SetupSession, machine: Machine, host: NrpeHost): Promise<void> {
  const { user } = host
  // Before the first grant, record the ACLs that this user has already.
  if (!listRecorded(host, 'user').includes(user))
    await runOnHost(
      session,
      machine,
      `${aclFunctions}
nrpe_user=${quoteWord(user)}
list_acls ${quoteWords(await listClosed(session, machine))} | sed 's/^/kept /' >>${recordFile}
keep user "$nrpe_user"`,
    )
  let report: RightsReport = await readRights(session, machine, user)
  // A new program may need a permission too.
  for (let round = 0; round < 2 && report.grants.length > 0; round++) {
    const scripts: string[] = report.grants.map(({ script }) => script)
    const { stderr } = await runOnHost(session, machine, [grantFunctions, ...scripts].join('\n'))
    session.report(...(stderr.match(/^Note: .*/gm) ?? []))
    report = await readRights(session, machine, user)
  }
  session.notes.push(...report.remarks.map(remark => `On ${machine.name}: ${remark}`))
}

/** Returns the paths that the checks need, and that an ordinary user cannot read. An administrator may have given any of them an ACL. */
export async function listClosed(session: SetupSession, machine: Machine): Promise<string[]> {
  const report: RightsReport | undefined = await readRights(session, machine, 'nobody').catch(() => undefined)
  return report?.grants.flatMap(({ path }) => path ?? []) ?? []
}

/**
 * Renders the script that removes the rules for sudo, the ACLs and the capabilities. An ACL that the user had before the setup
 * stays. A file without other ACL entries loses its whole ACL; any other one gets back its recorded mask.
 * @param closed the result of `listClosed`
 */
export function renderRevocation(host: NrpeHost, closed: readonly string[]): string {
  const paths: string[] = [...closed, ...listRecorded(host, 'acl').map(entry => entry.slice('rwx '.length))]
  const revoke = (user: string): string => `nrpe_user=${quoteWord(user)}
for file in ${Object.values(locateSudoRules(user)).join(' ')}; do [ ! -e $file ] || run rm $file; done
list_acls ${quoteWords(paths)} | while IFS= read -r path; do remove_entry; done`
  return `${aclFunctions}
remove_entry() {
  grep -qxF "kept $path" ${recordFile} || run setfacl -n -x "u:$nrpe_user" "$path"
  if getfacl -cp "$path" | grep -qE '^(default:|(user|group):[^:])'; then
    mask=$(while read -r kind bits file; do [ "$kind $file" != "acl $path" ] || { echo "$bits"; break; }; done <${recordFile} | tr sS x-)
    [ -z "$mask" ] || run setfacl -n -m "m::$mask" "$path"
  else run setfacl -b "$path"; fi
}
${listRecorded(host, 'user').map(revoke).join('\n')}
rm -f ${sudoRulesDirectory}/*.new; rmdir ${sudoRulesDirectory} 2>/dev/null || true
for file in ${quoteWords(listRecorded(host, 'capability'))}; do [ -z "$(getcap "$file" 2>/dev/null)" ] || run setcap -r "$file"; done`
}
