/** Which script and which code cache of the binary a call uses. The warm-up makes the same choices. */

/** The script with all code. Each check of one host or one VIP has a smaller one, with the name of the check. */
export const programScript: string = 'lvs-checks'
export const clusterChecks: readonly string[] = ['check_lvs_cluster', 'check_lvs_failover']

/** The script that begins a call. `words` are its arguments, without the name of the check. */
export function chooseScript(check: string | undefined, words: readonly string[]): string {
  if (check === 'check_lvs_cluster') return chooseForCluster(words) ?? programScript
  if (check !== undefined) return clusterChecks.includes(check) ? programScript : check
  if (words[0] === 'door' && words[1] === '--keep') return 'supervisor'
  if (words[0] === 'door' && words[1] === '--read') return 'agent'
  return words[0] === 'ssh-command' ? 'ssh-command' : programScript
}

/** A smaller script for the usual calls of the generated files. A wrong guess of a quick one only costs time: see quick.ts. */
function chooseForCluster(words: readonly string[]): string | undefined {
  if (words[0] === '--agent' && !words.includes('--relay')) return 'agent'
  if (words.includes('--alarm')) return 'quick-result'
  const at: number = words.indexOf('--shared')
  if (at < 0 || words[at + 1]?.endsWith(',new')) return undefined
  return words.includes('--relay') ? 'quick-result' : 'quick-snapshot'
}

/** The asset with the code cache of a script. An option such as --tcp selects other code, and may have a cache of its own. */
export function chooseCache(
  script: string,
  words: readonly string[],
  assets: readonly string[],
): string | undefined {
  const keys: string[] = [...words.map(word => `cache:${script} ${word}`), `cache:${script}`]
  return keys.find(key => assets.includes(key))
}
