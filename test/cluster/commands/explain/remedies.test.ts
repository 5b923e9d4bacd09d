import { describe, expect, test } from 'vitest'
import type { RemedyStep } from '../../../../lib/cluster/commands/explain/remedy.ts'
import { guideNames, readGuide } from '../../../../lib/cluster/commands/explain/troubleshooting-guides.ts'
import { listSystems } from '../../../../lib/host/system/systems.ts'
import { readCall, variants } from '../../../support/contract.ts'
import { hidesImpact } from '../../../support/hint.ts'
import { commandsOf, explainedRules, fillIn, pages, unknownPlaceholders } from './steps.ts'

const orders = guideNames.flatMap(name => readGuide(name, pages).stages.flatMap(({ steps }) => steps))
const confirming: readonly RemedyStep[] = [
  ...explainedRules.flatMap(({ remedy }) => remedy.confirm),
  ...orders,
]
const fixing: readonly RemedyStep[] = explainedRules.flatMap(({ remedy }) => remedy.fix)
const commands = commandsOf([...confirming, ...fixing])
const ourCommands = commands.filter(command => command.startsWith('check_'))

describe('remedies', () => {
  test.each(explainedRules)(
    '$check $rule explains what it means, how to confirm it and how to fix it',
    ({ remedy }) => {
      expect(remedy.means).toMatch(/^[-\w].*\.$/s)
      expect(commandsOf(remedy.confirm)).not.toEqual([])
      expect(remedy.fix).not.toEqual([])
      if (remedy.never !== undefined) expect(remedy.never).toMatch(/^[-\w].*\.$/s)
    },
  )

  test('steps are sentences', () => {
    const odd = [...confirming, ...fixing].filter(({ text }) => !/\S.*[.?]$/s.test(text))
    expect(odd).toEqual([])
  })

  test('a command that deletes or stops something names the clients that it cuts off', () => {
    const silent = explainedRules.flatMap(({ rule, remedy }) =>
      remedy.fix.flatMap(({ run = '', text }) =>
        // A remedy has not seen the host, so its rule only excuses the removal of an address that serves nobody.
        hidesImpact(run.includes(' address del ') ? rule : '', run, text) ? `${rule}: ${run}` : [],
      ),
    )
    expect(silent).toEqual([])
  })

  // People often read a remedy on another host than the one that needs it.
  test('a remedy with a step for one system has a step for each', () => {
    const incomplete = explainedRules.filter(({ remedy: { confirm, fix } }) =>
      [confirm, fix].some(steps => {
        const counts: number[] = listSystems().map(
          ({ title }) => steps.filter(({ text }) => text.startsWith(`On ${title}: `)).length,
        )
        return new Set(counts).size > 1
      }),
    )
    expect(incomplete.map(({ rule }) => rule)).toEqual([])
  })

  test('commands contain only known placeholders', () => {
    expect(commands.filter(command => unknownPlaceholders(command).length > 0)).toEqual([])
  })
})

describe('commands that run our checks', () => {
  test.each(ourCommands)('%s', command => {
    const [name, ...argv] = fillIn(command)
    const variant = variants.findLast(
      ({ check, choice }) => check.name === name && choice.every(word => argv.includes(word)),
    )
    expect(variant, 'the check exists').toBeDefined()
    if (variant === undefined) return
    expect(readCall({ variant, argv, title: command })).toHaveProperty('values')
  })
})

describe('a command that confirms an alarm', () => {
  /** Programs that change nothing, whatever their arguments. */
  const readOnlyPrograms =
    /^(cat|coredumpctl (list|info)|curl -s\w*|date$|df|diff|dpkg|ethtool|file|find(mnt)?|free|getcap|getent|getfacl|grep|head|hexdump|hostname$|id|ls|lsmod|lsns|man|modinfo|namei|ndisc6|nstat|openssl (s_client|x509)|ping|ps|readlink|ss|stat|tcpdump|timedatectl status|traceroute|uname|vmstat|xxd|od|wc|(\S*\/)?check_\w+)( |$)/
  /** Calls that change nothing, although the program can change something. */
  const readOnlyCalls = [
    /^ip (-\w+ )*(a|addr|address|link|route|neigh|rule|fou)( show| get|$)/,
    /^ip (-br|-V|-j -d|-br -d)( address| link|$)/,
    /^sysctl (-a --pattern )?[^=]+$/,
    /^ipvsadm -(L|S)/,
    /^tc (-s )?(qdisc|filter) show/,
    /^ip xfrm policy list$/,
    /^(nft list ruleset|ipset list)$/,
    /^iptables (-t (mangle|nat) )?-S/,
    /^arping -c 3 -I/,
    /^systemctl (status|show|cat|is-enabled|is-active|list-timers|--failed)/,
    /^journalctl /,
    /^keepalived (-t|-v|--version)/,
    /^(haproxy -c -f \S+|nginx -t)$/,
    /^conntrack -[LCS]/,
    /^sudo -n -l/,
    /^lvs-checks (what-if|permissions) /,
    /^(runuser -u nagios -- )?lvs-checks status( --site FILE| -v)*$/,
  ]
  const changingCalls = /^journalctl .*--(vacuum|rotate|flush)|^find .*-(delete|exec)|^ss .*(-K|--kill)/
  const shellOperators = /[;&|<>`]|\$\(/

  test('changes nothing', () => {
    const changing = commandsOf(confirming).filter(
      command =>
        changingCalls.test(command) ||
        ![readOnlyPrograms, ...readOnlyCalls].some(shape => shape.test(command)),
    )
    expect(changing).toEqual([])
  })

  test('is one command, without shell operators', () => {
    const found = commands.filter(command => shellOperators.test(command.replace(/'[^']*'|"[^"]*"/g, '')))
    expect(found).toEqual([])
  })
})
