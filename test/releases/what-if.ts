import { fromFiles, instance, pair, script, virtualServer } from '../cluster/commands/what-if/support.ts'
import { listKeys } from './keys.ts'

const files = pair(
  priority =>
    script('chk', 'weight -20') +
    instance({ priority, tracks: 'chk' }) +
    virtualServer(['192.0.2.21', '192.0.2.22']),
)
const questions = [[], ['--stop', '192.0.2.21'], ['--reload', 'lvs1=@new.conf'], ['--fail', 'nobody']]

/** The keys in the JSON of `lvs-checks what-if`. */
export async function describeWhatIfOutput(): Promise<string[]> {
  const all = {
    ...files,
    'lvs3.conf': files['lvs2.conf'],
    'new.conf': files['lvs1.conf'].replace('-20', '-60'),
  }
  const keys: string[] = []
  for (const words of questions)
    keys.push(...listKeys(JSON.parse((await fromFiles(all, ...words, '--output', 'json')).stdout)))
  // Files alone do not show connections.
  keys.push('predictions[].brokenConnections', 'predictions[].services[].brokenConnections')
  return keys.filter(key => !/\.(?:about|values|actions\[\])\./.test(key)).map(key => `json what-if: ${key}`)
}
