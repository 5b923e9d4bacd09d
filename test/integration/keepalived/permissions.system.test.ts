import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { copyEtc, findMissing } from '../../support/permissions.ts'
import { allOptions, expectProblem, expectVerdict, sceneNeeds, see } from '../../support/scene.ts'
import { ask, type Verdict } from '../../support/verdict.ts'
import { startPair } from '../../support/vrrp.ts'

/** The command in each hint, for the user nobody. */
function commandsIn({ problems }: Verdict, command: RegExp): string[] {
  const found = problems.flatMap(({ hint = '' }) => command.exec(hint)?.[0] ?? [])
  return found.map(each => each.replace(/\bnagios\b/, 'nobody'))
}

/** Runs the commands of hints as root. */
async function follow(host: Host, commands: readonly string[]): Promise<void> {
  expect(commands).not.toEqual([])
  for (const command of commands) await host.shell(command)
}

const setfacl = /setfacl -m \S+ [\w/.]*\w/

/** Installs the lines for sudoers from hints. */
async function letBySudo(host: Host, verdict: Verdict, before: readonly string[] = []): Promise<string[]> {
  const lines = commandsIn(verdict, /nagios ALL=.*/)
  // Only this host sees the folder.
  await host.shell('mountpoint -q /etc/sudoers.d || mount -t tmpfs -o mode=755 none /etc/sudoers.d')
  writeFileSync(host.path('/etc/sudoers.d/lvs-checks'), `${[...before, ...lines].join('\n')}\n`, {
    mode: 0o440,
  })
  await host.shell('visudo -cf /etc/sudoers.d/lvs-checks')
  return lines
}

need(
  ...sceneNeeds,
  'setfacl',
  'setcap',
  'sudo',
  'tcpdump',
)('a user without privileges', () => {
  test.concurrent('keepalived.conf and the log cannot be read: the hints grant access, and the rest is checked', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await copyEtc(d1)
    const pair = await startPair(lan)
    await d1.shell('chmod 640 /etc/keepalived/keepalived.conf /var/log/messages')
    const closed = await see('all-closed', d1, 'check_lvs_director', [], {
      state: 'UNKNOWN',
      rule: 'config-unreadable',
      names: ['/etc/keepalived/keepalived.conf'],
      hint: 'setfacl -m u:nobody:r,m::r /etc/keepalived/keepalived.conf',
    })
    expect(closed.rules).toEqual(['config-unreadable', 'log-unreadable'])
    expectProblem(closed, 'log-unreadable', '/var/log/messages')

    await d1.run(['sh'], { stdin: (await findMissing(d1, '--user', 'nobody')).stdout })
    await see('granted', d1, 'check_lvs_director', [], { state: 'OK', names: ['VI_1', 'VI_2', 'MASTER'] })

    // An admin who refuses the privileged helper gets one hint for the folder, and one for the file.
    await runBinary('lvs-checks', ['door', '--close', '--user', 'nobody'], { inside: d1.enter })
    await d1.shell('chmod 644 /var/log/messages; chmod 700 /etc/keepalived')
    for (const step of ['folder', 'file']) {
      const next = await ask(d1, 'check_lvs_director')
      expectVerdict(next, {
        state: 'UNKNOWN',
        rule: 'config-unreadable',
        names: ['keepalived.conf'],
        hint: step === 'folder' ? 'setfacl -m u:nobody:x,m::x /etc/keepalived' : 'setfacl -m u:nobody:r',
      })
      await follow(d1, commandsIn(next, setfacl))
    }
    expectVerdict(await ask(d1, 'check_lvs_director'), { state: 'OK', names: ['VI_1', 'MASTER'] })

    // Without its configuration, the check still notices that keepalived has stopped.
    await d1.shell('setfacl -b /etc/keepalived')
    await pair.d1.stop()
    await see('closed-and-stopped', d1, 'check_lvs_director', [], {
      state: 'CRITICAL',
      rule: 'keepalived-not-running',
    })
  })

  test.concurrent('arping and ndisc6 have no capability: setcap, as in the hint', async () => {
    await using lan = await makeLan()
    const { m } = lan
    await startPair(lan)
    // A copy has neither the capabilities nor the setuid bit of the installed program.
    await m.shell('cp $(command -v arping) $(command -v ndisc6) /run; chmod 755 /run/arping /run/ndisc6')
    const programs = ['--arping', '/run/arping', '--ndisc6', '/run/ndisc6']
    const closed = await see('no-capability', m, 'check_vip_conflict', [...allOptions, ...programs], {
      state: 'UNKNOWN',
      rule: 'not-permitted',
      names: [vips[4], '/run/arping'],
      hint: 'setcap cap_net_raw+ep /run/arping',
    })
    expectProblem(closed, 'not-permitted', vips[6], '/run/ndisc6')
    await follow(m, commandsIn(closed, /setcap \S+ [\w/]+/))
    await see('capability', m, 'check_vip_conflict', [...allOptions, ...programs], {
      state: 'OK',
      names: ['d1'],
    })
  })

  test.concurrent('arping and ndisc6 have no capability: lines for sudoers, as in the hints', async () => {
    await using lan = await makeLan()
    const { m } = lan
    await startPair(lan)
    await m.shell('cp $(command -v arping) $(command -v ndisc6) /run; chmod 755 /run/arping /run/ndisc6')
    const argv = [...allOptions, '--arping', '/run/arping', '--ndisc6', '/run/ndisc6', '--listen', '2']
    const closed = await see('no-sudo', m, 'check_vip_conflict', argv, {
      state: 'UNKNOWN',
      rule: 'not-permitted',
      names: [vips[4]],
    })
    expectProblem(closed, 'not-permitted', 'eth0')
    expect(await letBySudo(m, closed)).toHaveLength(3)
    await see('sudo', m, 'check_vip_conflict', argv, { state: 'OK', names: ['d1'] })
    // sudo allows only these arguments.
    const other = await ask(m, 'check_vip_conflict', [...argv, '--count', '4'])
    expectVerdict(other, { state: 'UNKNOWN', rule: 'not-permitted', names: [vips[4]] })
  })

  test.concurrent('a real server: only the firewall is unknown, until a line for sudoers allows it', async () => {
    await using lan = await makeLan()
    const { r1 } = lan
    await r1.shell('busybox httpd -p 80 -h /run')
    await r1.shell(`nft 'add table inet wall
      add chain inet wall input { type filter hook input priority 0; policy drop; }
      add rule inet wall input icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept'`)
    const argv = ['--vip', vips[4], '--vip', vips[6], '-p', '80']
    await see('filter-unseen', r1, 'check_lvs_realserver', argv, { state: 'OK', names: ['port 80'] })
    let closed = await see('filter-closed', r1, 'check_lvs_realserver', [...argv, '--firewall'], {
      state: 'UNKNOWN',
      rule: 'firewall-unreadable',
      hint: 'nft -j list ruleset',
    })
    // If the kernel also has tables of iptables, each program needs its own line.
    const granted: string[] = []
    for (let step = 0; step < 3 && closed.rules[0] === 'firewall-unreadable'; step++) {
      granted.push(...(await letBySudo(r1, closed, granted)))
      closed = await ask(r1, 'check_lvs_realserver', [...argv, '--firewall'])
    }
    const seen = await see('filter-drops', r1, 'check_lvs_realserver', [...argv, '--firewall'], {
      state: 'CRITICAL',
      rule: 'firewall',
      names: ['inet wall input', '80'],
      hint: 'nft insert rule inet wall input tcp dport 80 accept',
    })
    await follow(r1, commandsIn(seen, /nft insert [^;]+? accept/))
    await see('filter-open', r1, 'check_lvs_realserver', [...argv, '--firewall'], {
      state: 'OK',
      names: ['port 80'],
    })
  })
})
