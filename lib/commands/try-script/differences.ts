import { joinWords, withVerb } from '../../core/text.ts'
import { type Launch, searchPath } from './launch.ts'

/** Programs read these variables by themselves. */
const implicit =
  /^(?:HOME|KUBECONFIG|(?:https?|all|no)_proxy|(?:PG|MYSQL_|REDISCLI_|AWS_|ETCDCTL_|VAULT_|DOCKER_)\w+|\w+_HOME|(?:PYTHON|LD_LIBRARY_)PATH)$/i

/**
 * What differs from the shell of the caller, and may matter for this script. It shows no value of a variable, except PATH.
 * @param source the commands of the script, as far as they are known
 */
export function listDifferences(
  launch: Launch,
  source: string,
  hasFailed: boolean,
  shell: NodeJS.ProcessEnv,
): string[] {
  const { user, environment, folder, umask } = launch
  const code: string = source.replace(/^[ \t]*#.*/gm, '')
  const namesIn = (pattern: RegExp): string[] => [...new Set(code.match(pattern))].slice(0, 500)
  const used: string[] = namesIn(/(?<=\$\{?)[A-Za-z_]\w*/g)
  // A shell sets these itself.
  const assigned: string[] = [...namesIn(/\b[A-Za-z_]\w{0,99}(?==)/g), 'PWD', 'SHLVL', '_']
  const variables: string[] = Object.keys(shell).filter(
    name =>
      name !== 'PATH' &&
      !assigned.includes(name) &&
      (used.includes(name) || (hasFailed && implicit.test(name))),
  )
  const unset: string[] = variables.filter(name => environment[name] === undefined)
  const changed: string[] = variables.filter(name => ![undefined, shell[name]].includes(environment[name]))
  const own = { environment: shell, folder: '/' }
  const programs: string[] = namesIn(
    /(?<=(?:^|[;|&(`!]|\b(?:if|then|else|do|exec|env) )[ \t]{0,40})[a-z][\w.-]*(?![\w=./-])/gm,
  )
  const lost: string[] = assigned.includes('PATH')
    ? []
    : programs.filter(name => searchPath(name, own) !== undefined && searchPath(name, launch) === undefined)
  return [
    hasFailed && user.uid !== 0 && `It runs as ${user.name}, without the further groups of this user.`,
    lost.length > 0 && `Its PATH lacks ${joinWords(lost)}: ${environment.PATH ?? 'PATH is not set'}`,
    unset.length > 0 && `${withVerb(unset)} not set.`,
    changed.length > 0 && `${withVerb(changed, 'has another value', 'have other values')}.`,
    /(?:^|[\s"'=<>])\.\.?\/|\$PWD/.test(code) && `Relative paths begin in ${folder}.`,
    (umask & 0o100) !== 0 &&
      /\bmk(?:dir|temp -d)\b/.test(code) &&
      `With its umask, only root can enter the folders that it creates.`,
  ].filter(each => each !== false)
}
