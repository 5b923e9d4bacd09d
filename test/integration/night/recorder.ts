import { readFileSync, writeFileSync } from 'node:fs'
import { overload } from '../../../lib/plugin/run/overload.ts'
import type { Host } from '../../support/hosts/host.ts'
import { builtChecks } from '../monitoring-systems/nagios.ts'
import { type Question, questions } from './events.ts'

export interface Mail {
  readonly to: string
  readonly subject: string
  readonly body: string
}

/** A check of the service Clients or Redundancy. */
export interface Check {
  readonly id: string
  readonly question: Question
  /** Undefined until it has ended. */
  readonly output: string | undefined
}

/**
 * Records the mails and the checks of a monitoring host. Each check waits until the test lets it run. So the test counts
 * time in checks, which no load can change, and no check sees one half of an event.
 */
export interface Recorder {
  mails(): Mail[]
  /** All checks that the monitoring system has started, oldest first. */
  checks(): Check[]
  /** What all checks have printed, also those of the numbered services. */
  outputs(): string[]
  /** The agents are asked once in each round. */
  beginRound(): void
  /** Lets this check run. */
  release(check: Check): void
}

const folder = '/run/night'
/** While it exists, each check stands still for 11 s of its start. */
export const starvedFile: string = `${folder}/starved`
const plugins = '/usr/lib/nagios/plugins'

/**
 * Replaces the program `mail`, and installs our checks. The files of this machine stay as they are.
 * @param shared a folder that all monitoring hosts can write to
 */
export async function installRecorder(host: Host, shared: string): Promise<Recorder> {
  await host.shell(`mkdir -m 777 ${folder}; install -m 666 /dev/null ${folder}/journal`)
  writeFileSync(host.path('/run/mail'), mail, { mode: 0o755 })
  writeFileSync(host.path('/run/check'), check, { mode: 0o755 })
  writeFileSync(host.path('/run/check_nrpe'), askOnce, { mode: 0o755 })
  await host.shell(`mount --bind /run/mail /usr/bin/mail
    cp -a ${plugins} /run/plugins
    ln -sf ${builtChecks}/check_* ${builtChecks}/lvs-checks /run/plugins
    ln -sf /run/check /run/plugins/check_lvs_cluster
    mount --bind /run/plugins ${plugins}`)
  const read = (name: string) => readFileSync(host.path(`${folder}/${name}`), 'utf8')
  const files = new Map<string, string>()
  const readOnce = (name: string) => files.getOrInsertComputed(name, read)
  const list = (kind: string) =>
    [...read('journal').matchAll(new RegExp(`^${kind} (\\S+) ?(\\S*)\n`, 'gm'))].map(
      ([, id = '', word = '']) => ({ id, word }),
    )
  let round = 0
  return {
    mails: () =>
      list('mail').map(({ id, word }) => {
        const [subject = '', ...lines] = readOnce(id).split('\n')
        return { to: word, subject, body: lines.join('\n') }
      }),
    checks: () => {
      const ended = new Set(list('end').map(({ id }) => id))
      return list('start').map(({ id, word }) => ({
        id,
        question: word as Question,
        output: ended.has(id) ? readOnce(id) : undefined,
      }))
    },
    outputs: () => [...list('end'), ...list('news')].map(({ id }) => readOnce(id)),
    beginRound: () => writeFileSync(host.path(`${folder}/round`), `${shared}/${++round}\n`),
    // With r+, this does not block if the check is gone.
    release: ({ id }) => writeFileSync(host.path(`${folder}/${id}.gate`), '\n', { flag: 'r+' }),
  }
}

const begin = `#!/bin/sh
read -r time _ </proc/uptime
id=$time-$$`

/** Both systems call it as `mail -s SUBJECT RECIPIENT`. */
const mail = `${begin}
{ printf '%s\\n' "$2"; cat; } >${folder}/$id
echo "mail $id $3" >>${folder}/journal
`

const program = `${builtChecks}/check_lvs_cluster`

/**
 * A numbered service only depends on its arguments, so the program runs once for each set of them. Eight starts in each
 * second would take a processor.
 */
const numbered = `known=${folder}/known-$(printf %s "$*" | md5sum)
    if [ ! -s "$known" ]; then
      ${program} "$@" >${folder}/$id
      code=$?
      echo "news $id" >>${folder}/journal
      echo "$code $id" >"$known"
    fi
    read -r code id <"$known"
    cat ${folder}/$id
    exit $code`

/** Both services of both systems ask the agents the same in each round, so check_nrpe runs once for each host and command. */
const askOnce = `#!/bin/sh
read -r round <${folder}/round
known=$round-$2-$8
exec 3>"$known.lock"
flock 3
if [ ! -s "$known.code" ]; then
  ${plugins}/check_nrpe "$@" >"$known" 2>"$known.errors" 3>&-
  echo $? >"$known.code"
fi
cat "$known"
cat "$known.errors" >&2
read -r code <"$known.code"
exit $code
`

const check = `${begin}
case "$*" in
  *--alarm*) ${numbered} ;;
${questions.map(each => `  *--about?${each.toLowerCase()}*) question=${each} ;;`).join('\n')}
  *) exec ${program} "$@" ;;
esac
mkfifo ${folder}/$id.gate
exec 3<>${folder}/$id.gate
echo "start $id $question" >>${folder}/journal
read -r _ <&3
# Other tests may starve it, and it would rightly report that.
for _ in 1 2 3; do
  ${program} "$@" --check-nrpe /run/check_nrpe >${folder}/$id 3>&- &
  if [ -e ${starvedFile} ]; then
    # Node.js has started its clock before its second thread.
    until read -r _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ threads _ </proc/$!/stat; [ "$threads" != 1 ]; do :; done
    kill -STOP $!; sleep 11; kill -CONT $!
  fi
  wait $!
  code=$?
  [ ! -e ${starvedFile} ] || break
  grep -q '${overload.text}' ${folder}/$id || break
done
cat ${folder}/$id
echo "end $id" >>${folder}/journal
exit $code
`
