import { type ParsedBootAnswer, readBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'

export async function askAgent(
  host: BootedHost,
  calls: readonly string[],
  isRoot = false,
): Promise<ParsedBootAnswer> {
  const words: string[] = ['--agent', '--boot', '-t', '80', ...calls.flatMap(call => ['--call', call])]
  const { stdout: output, stderr } = await host.run(
    ['/usr/lib/nagios/plugins/check_lvs_cluster', ...words],
    isRoot ? {} : { user: 'nobody' },
  )
  const answer = readBootAnswer(output)
  if (!answer?.ok) throw new Error(`${output}${stderr}`)
  return answer.value
}
