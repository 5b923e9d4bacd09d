import { execFileSync } from 'node:child_process'

/** keepalived prints its version to stderr. */
export function versionOf(program: string): string {
  const output = execFileSync('sh', ['-c', '"$0" --version 2>&1', program], { encoding: 'utf8' })
  const [, version] = /^Keepalived v([\d.]+)/m.exec(output) ?? []
  if (version === undefined) throw new Error(`${program} is not keepalived: --version prints '${output}'`)
  return version
}
