/** keepalived builds a random table, and ipvsadm changes one thing. The check must report it, and its command must undo it. */

import { expect, test } from 'vitest'
import { type GuestHost, kernel } from '../../support/hosts/kernel.ts'
import { Network } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'
import { bootGuest } from '../machine/guest.ts'
import { type Change, changes, readTable, showTable } from './changes.ts'
import { Dice } from './dice.ts'
import { makeConfig } from './random-config.ts'

/** The guest has no systemd. This restarts keepalived, and waits until its table is complete. */
const systemctl = `systemctl() {
  if read -r pid </run/keepalived.pid; then kill $pid; while [ -e /run/keepalived.pid ]; do sleep 0.05; done; fi 2>/dev/null
  keepalived --check
  last=none
  until table=$(ipvsadm -Sn) && [ -n "$table" ] && [ "$table" = "$last" ]; do last=$table; sleep 0.3; done
}`

interface Result {
  readonly rule?: string
  readonly actions?: readonly { readonly text: string; readonly command?: string }[]
  readonly children?: readonly Result[]
}

need('lab')('check_ipvs_drift on random tables', () => {
  test('reports each change, and prints the command that restores the table', {
    timeout: 1_800_000,
  }, async () => {
    await using guest = await bootGuest()
    await using network = new Network(kernel(guest), { director: '192.0.2.2' })
    const director = await network.boot('director')
    const dice = new Dice()
    const [tables, perTable] = [8, 13]
    const played = new Map<Change, number>(changes.map(change => [change, 0]))
    for (let round = 0; round < tables; round++) {
      const config = makeConfig(dice, round % 2 === 0)
      const table = await build(director, config)
      for (let step = 0; step < perTable; step++) {
        const possible = changes.filter(({ of }) => table.some(line => of.test(line)))
        const change = possible.toSorted((a, b) => (played.get(a) ?? 0) - (played.get(b) ?? 0))[0] as Change
        played.set(change, (played.get(change) ?? 0) + 1)
        await play(director, change, table, config, dice)
      }
    }
  })
})

async function build(director: GuestHost, config: string): Promise<string[]> {
  const write = `mkdir -p /etc/keepalived; cat >/etc/keepalived/keepalived.conf <<'END'\n${config}END`
  const table = readTable(
    await director.shell(`${write}\n${systemctl}\nsystemctl restart keepalived\n${showTable}`),
  )
  const asRoot = await director.root.check('check_ipvs_drift', ['-t', '60'])
  expect(asRoot.stdout, config).toMatch(/^IPVS DRIFT OK - (?!.*not checked)/)
  const asNobody = await director.check('check_ipvs_drift', ['-t', '60'])
  expect(asNobody.stdout, config).toMatch(/^IPVS DRIFT OK - .*not checked: .*lvs_timeouts/)
  return table
}

async function play(
  director: GuestHost,
  change: Change,
  table: string[],
  config: string,
  dice: Dice,
): Promise<void> {
  const line = dice.pick(table.filter(each => change.of.test(each)))
  const command = [change.make(line, dice)]
    .flat()
    .map(words => `ipvsadm ${words}`)
    .join('\n')
  const story = `${config}\n${change.title}: ${command}`
  expect(readTable(await director.shell(`${command}\n${showTable}`)), story).not.toEqual(table)
  const { exitCode, stdout } = await director.root.check('check_ipvs_drift', ['-t', '60', '--output', 'json'])
  const finding = findRule(JSON.parse(stdout).finding, change.rule)
  const undo = finding?.actions?.find(({ text }) => /undo it|^Restore the table/.test(text))?.command
  expect([1, 2], `${story}\n${stdout}`).toContain(exitCode)
  // Only keepalived knows which real servers of a lost virtual server are healthy.
  const start = change.rule === 'virtual-server-missing' ? /^systemctl restart/ : /^ipvsadm /
  expect(undo ?? '', `${story}\n${stdout}`).toMatch(start)
  const restored = readTable(await director.shell(`${systemctl}\n${undo}\n${showTable}`))
  expect(restored, `${story}\n${undo}`).toEqual(table)
}

function findRule(result: Result, rule: string): Result | undefined {
  return result.rule === rule ? result : result.children?.map(child => findRule(child, rule)).find(Boolean)
}
