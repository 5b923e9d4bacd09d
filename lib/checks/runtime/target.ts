import { listGiven } from '@lvs/plugin/runner'
import { hideUrl, shorten } from '@lvs/plugin/text'
import type { Call } from './check.ts'

/** The options that distinguish one call of a check from the others. */
const targetOptions = [
  'IP-address',
  'hostname',
  'method',
  'vip',
  'local-service',
  'port',
  'url',
  'query',
  'type',
  'transport',
  'site',
  'config',
  'peer',
  'udp',
  'pool',
  'extra-opts',
]

/** Describes the target of a call, without the secrets of its URL: `192.0.2.10 80 /health`. */
export function describeTarget(call: Call): string {
  // The options from the file of --extra-opts are left out, because they may be secret. The name of its section stands for them.
  const given = listGiven({ ...call, fileWords: [] })
  const words: string[] = given
    .filter(({ name, value }) => targetOptions.includes(name) && value !== '')
    .sort((one, other) => targetOptions.indexOf(one.name) - targetOptions.indexOf(other.name))
    .map(({ name, value = name }) => (name === 'url' || name === 'hostname' ? hideUrl(value) : value))
  return shorten(words.join(' '), 200)
}
