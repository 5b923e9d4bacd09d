/** Finds out why a script may behave differently under keepalived than in the shell of the caller. */

import { joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type ScriptLaunch, searchPath } from './launch.ts'

/** Matches the environment variables that programs read without a script naming them. */
const implicitVariable =
  /^(?:HOME|KUBECONFIG|(?:https?|all|no)_proxy|(?:PG|MYSQL_|REDISCLI_|AWS_|ETCDCTL_|VAULT_|DOCKER_)\w+|\w+_HOME|(?:PYTHON|LD_LIBRARY_)PATH)$/i

/**
 * Lists what differs from the shell of the caller, and may matter for this script.
 * It shows no value of a variable, except PATH. `source` has the commands of the script, as far as they are known.
 */
export function listDifferences(
  launch: ScriptLaunch,
  source: string,
  hasFailed: boolean,
  callerVariables: NodeJS.ProcessEnv,
): string[] {
  const { user, environment, folder, umask } = launch
  const code: string = source.replace(/^[ \t]*#.*/gm, '')
  const namesIn = (pattern: RegExp): string[] => uniq(code.match(pattern) ?? []).slice(0, 500)
  const used: string[] = namesIn(/(?<=\$\{?)[A-Za-z_]\w*/g)
  // The variables that the script assigns, and those that a shell sets itself.
  const assigned: string[] = [...namesIn(/\b[A-Za-z_]\w{0,99}(?==)/g), 'PWD', 'SHLVL', '_']
  // The caller's variables that matter: those that the script uses, and after a failure those that its programs may read.
  const variables: string[] = Object.keys(callerVariables).filter(
    name =>
      name !== 'PATH' &&
      !assigned.includes(name) &&
      (used.includes(name) || (hasFailed && implicitVariable.test(name))),
  )
  const unset: string[] = variables.filter(name => environment[name] === undefined)
  const changed: string[] = variables.filter(
    name => ![undefined, callerVariables[name]].includes(environment[name]),
  )
  const callerShell = { environment: callerVariables, folder: '/' }
  // The words in the position of a command: at the start of a line, or after an operator or a keyword of the shell.
  const programs: string[] = namesIn(
    /(?<=(?:^|[;|&(`!]|\b(?:if|then|else|do|exec|env) )[ \t]{0,40})[a-z][\w.-]*(?![\w=./-])/gm,
  )
  const programsNotInPath: string[] = assigned.includes('PATH')
    ? []
    : programs.filter(
        name => searchPath(name, callerShell) !== undefined && searchPath(name, launch) === undefined,
      )
  return [
    hasFailed && user.uid !== 0 && `It runs as ${user.name}, without the further groups of this user.`,
    programsNotInPath.length > 0 &&
      `Its PATH lacks ${joinWords(programsNotInPath)}: ${environment.PATH ?? 'PATH is not set'}`,
    unset.length > 0 && `${withVerb(unset)} not set.`,
    changed.length > 0 && `${withVerb(changed, 'has another value', 'have other values')}.`,
    /(?:^|[\s"'=<>])\.\.?\/|\$PWD/.test(code) && `Relative paths begin in ${folder}.`,
    (umask & 0o100) !== 0 &&
      /\bmk(?:dir|temp -d)\b/.test(code) &&
      `With its umask, only root can enter the directories that it creates.`,
  ].filter(each => each !== false)
}
