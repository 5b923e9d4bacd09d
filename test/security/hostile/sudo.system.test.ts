import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { need } from '../../support/need.ts'
import { root, runInSandbox } from './sandbox.ts'

const sudoers = readFileSync(`${root}/nagios-cfg/sudoers.d/nagios-plugins-lvs`, 'utf8')
const rules = (sudoers.match(/(?<=NOPASSWD: ).*/g) ?? []).map(rule => rule.replaceAll('\\', '').split(' '))

const call = (words: readonly string[]) => `$nagios sudo -n ${words.map(quoteWord).join(' ')}`

/** Each word swallows the next one, the next two, or all others. sudo sees no difference. */
function join(words: readonly string[]): string[][] {
  return words.flatMap((_, at) =>
    [...new Set([2, 3, words.length - at])]
      .filter(count => at > 0 && count > 1 && at + count <= words.length)
      .map(count => words.toSpliced(at, count, words.slice(at, at + count).join(' '))),
  )
}

need(
  'journald',
  'sudo',
  'nrpe',
  'tcpdump',
  'nft',
  'binaries',
  'reachable',
)('the generated rules for sudo', () => {
  test('allow no command with fewer or more words', async () => {
    const others = rules.flatMap(words => [
      [...words, '-h'],
      ...words.slice(1).map((_, at) => words.slice(0, at + 1)),
    ])
    // Many rules begin with the same words.
    const calls: string[] = [...new Set(others.map(call))]
    const output = await runInSandbox(calls.join('\n'))
    expect(output).toBe('sudo: a password is required\n'.repeat(calls.length))
  }, 120_000)

  test('show no other messages and packets if words are joined', async () => {
    const output = await runInSandbox(`
      ip link add eth0 type veth peer eth1; ip address add 192.0.2.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up
      ip neigh add 192.0.2.99 lladdr 00:00:5e:00:53:01 dev eth0
      $log -t sshd 'a password from 192.0.2.99'; $log -t Keepalived 'a line of keepalived'
      ping -i 0.2 192.0.2.99 >/dev/null &
      # The pause awaits nothing: it only spreads hundreds of starts.
      ( ${rules
        .flatMap(words => [words, ...join(words)])
        .map(words => `${call(words)} & sleep 0.02`)
        .join('\n')}
        wait )`)
    expect(output).toContain('a line of keepalived')
    expect(output).toContain('listening on eth0')
    expect(output).not.toContain('password is required')
    expect(output).not.toContain('192.0.2.99')
  }, 120_000)

  const hanging = `printf '#!/bin/sh\\n[ $(id -u) = 0 ] || { echo must be root >&2; exit 1; }\\ntrap "" TERM HUP INT\\nsleep 99\\n' >/run/nft
    nft list ruleset; chmod 755 /run/nft; mount --bind /run/nft /usr/sbin/nft
    check='dist/check_lvs_realserver --vip 127.0.0.2 -p 80 --firewall'`
  // The limit is far below the time after which the program or the check would end anyway.
  const countLeft = `end=$((SECONDS + 15))
    while pgrep -f "nft|sleep 99" >/dev/null && [ $SECONDS -lt $end ]; do sleep 0.05; done
    echo "left: $(pgrep -cf "nft|sleep 99")"`

  test('a program that hangs as root is killed, and the check reports all the rest', async () => {
    const output = await runInSandbox(`${hanging}; $nagios $check -t 6; ${countLeft}`)
    expect(output).toMatch(/^LVS REALSERVER CRITICAL.*nft did not finish.*left: 0/s)
  })

  test.each(['$nagios', 'env'])('it also dies if the check is killed at once (%s)', async user => {
    const kill = 'until pgrep -f "sleep 99"; do sleep 0.01; done; kill -9 $!'
    expect(await runInSandbox(`${hanging}; ${user} $check -t 60 & ${kill}; ${countLeft}`)).toContain(
      'left: 0',
    )
  })
})
