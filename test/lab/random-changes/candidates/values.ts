/** Other values for a word. They only depend on its form. */

export function varyNumber(value: number): number[] {
  const others: number[] = value <= 2 ? [0, 1, 2, 8] : [0, 1, value + 1, Math.ceil(value / 10), value * 10]
  return [...new Set(others)].filter(each => each !== value)
}

/** An address in the same network that no host has. */
export const varyAddress = (address: string): string =>
  address.replace(/\d+$/, last => `${Number(last) + 140}`)

/** A file shows only one of the words that its program accepts here. */
const choices: readonly (readonly string[])[] = [
  ['on', 'off'],
  ['DR', 'NAT', 'TUN'],
  ['TCP', 'UDP'],
  ['MASTER', 'BACKUP'],
  ['rr', 'wrr', 'lc', 'wlc', 'sh'],
  ['roundrobin', 'leastconn', 'first', 'source'],
  ['http', 'tcp'],
  ['eth0', 'eth1', 'lo'],
]

export function varyWord(word: string): string[] {
  const choice = choices.find(each => each.includes(word))
  if (choice !== undefined) return choice.filter(each => each !== word)
  const varied: string[] = [...word.matchAll(/(\d+\.\d+\.\d+\.\d+)|\b(\d+)[kms]?\b/g)].flatMap(
    ({ 0: part, 1: address, 2: number, index }) =>
      (address === undefined ? varyNumber(Number(number)) : [varyAddress(address)]).map(
        other => word.slice(0, index) + other + word.slice(index + part.length),
      ),
  )
  return varied.length > 0 ? varied : [word.replace(/\w(?=\W*$)/, '$&2')]
}
