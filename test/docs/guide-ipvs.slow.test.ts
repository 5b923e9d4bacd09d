import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Host } from '../support/hosts/host.ts'
import type { BootedHost } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { typeAsAdmin } from './admin.ts'
import { expectAlarmAndRecovery, page, printedStep, stepSeconds, untilDowntime } from './guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from './lvs-cluster.ts'
import { checkOnce, nagios } from './monitoring-system.ts'

/** The cluster needs time to settle, and a guest on a busy machine may answer too late. */
const maxWaitMs: number = 1000 * stepSeconds

/** The administrator types these lines once. */
async function type(monitor: BootedHost, lines: string): Promise<void> {
  const { exitCode, screen } = await typeAsAdmin(monitor, lines)
  expect(exitCode, screen).toBe(0)
}

/** Repeats a question until its answer has these words, and one of these exit codes. Returns the screen. */
async function untilAnswer(
  monitor: BootedHost,
  lines: string,
  words: RegExp,
  exitCodes: readonly number[] = [0],
): Promise<string> {
  for (const end = Date.now() + maxWaitMs; ; await sleep(2_000)) {
    const { exitCode, screen } = await typeAsAdmin(monitor, lines)
    if (words.test(screen) && exitCodes.includes(exitCode ?? -1)) return screen
    if (Date.now() > end) expect.fail(`${lines}\nexpected ${words}, but got exit ${exitCode}:\n${screen}`)
  }
}

/** Types the example whose answer begins with these words. The real answer must begin with its whole first line, but times may differ. */
async function expectExample(monitor: BootedHost, start: string, exitCode: number = 0): Promise<string> {
  const example: RegExp = new RegExp(`^\\$ (.+)\\n(${RegExp.escape(start)}.*)`, 'm')
  const [, command = '', answer = ''] = example.exec(page) ?? expect.fail(`no example: ${start}`)
  const parts: string[] = answer.split(/[\d.]+ s\b/).map(part => RegExp.escape(part))
  return untilAnswer(monitor, command, new RegExp(`^${parts.join('[\\d.]+ (?:s|min)')}`, 'm'), [exitCode])
}

/** Types a block whose last line is a question. */
async function typeAndAsk(
  monitor: BootedHost,
  block: string,
  words: RegExp,
  variables: string = '',
): Promise<void> {
  const lines: string[] = block.trimEnd().split('\n')
  await type(monitor, variables + lines.slice(0, -1).join('\n'))
  await untilAnswer(monitor, variables + lines.at(-1), words)
}

async function setUp({ monitor }: LvsCluster): Promise<void> {
  await type(monitor, printedStep(2, 'nagios4'))
  await monitor.shell(`${nagios.connect}\nsystemctl restart nagios4`)
  // As the guide says, a failed step needs another run. The exit code is that of one look, which may be too late.
  const isComplete: RegExp = /Nagios has got a result from lvs1, lvs2, web1 and web2\./
  await untilAnswer(monitor, printedStep(3, 'setup'), isComplete, [0, 1, 2, 3])
  await expectExample(monitor, 'shop is OK: lvs1')
}

async function workOnDirector({ monitor }: LvsCluster): Promise<void> {
  const variables: string = printedStep('Work on', nagios.commandFile)
  await expectExample(monitor, 'safe: if you stop lvs1')
  await typeAndAsk(monitor, printedStep('Work on', 'SCHEDULE'), /lvs1;STARTED/, variables)
  await untilDowntime(monitor, nagios, 1)
  await type(monitor, printedStep('Work on', 'stop'))
  await expectExample(monitor, 'shop is OK: lvs2')
  await typeAndAsk(monitor, printedStep('Work on', 'start keepalived'), /^shop is OK: lvs1 /m)
  await type(monitor, variables + printedStep('Work on', 'DEL_DOWNTIME'))
  await untilDowntime(monitor, nagios, 0)
}

async function changeWeights({ monitor, directors }: LvsCluster): Promise<void> {
  for (const host of directors)
    await host.shell("sed -i 's/weight 1/weight 3/' /etc/keepalived/keepalived.conf")
  await untilAnswer(monitor, printedStep('Change keepalived', 'what-if'), /^safe: .*weight 1 becomes 3/ms)
  await typeAndAsk(monitor, printedStep('Change keepalived', 'systemctl'), /^shop is OK: lvs1 .*weight 3/ms)
  await checkOnce(monitor, nagios, 'shop-cluster!Clients')
}

/** Does each step when the answer calls it `next`. Clients are served afterwards. */
async function takeRealServerOut({ monitor, directors, realServers }: LvsCluster): Promise<void> {
  const ask = (words: RegExp): Promise<string> =>
    untilAnswer(monitor, 'sudo lvs-checks what-if --stop web1', words, [0, 1])
  const web1: Host = realServers[0] ?? expect.fail()
  await expectExample(monitor, 'degraded: if you stop web1', 1)
  for (const host of directors.toReversed()) {
    await ask(new RegExp(`next +Set the weight of web1 to 0 in keepalived.conf of ${host.name},`))
    await host.shell(`sed -i '/real_server 192.0.2.21/{n;s/weight .*/weight 0/}' /etc/keepalived/keepalived.conf
      systemctl reload keepalived`)
  }
  await ask(/next +Stop the service on web1/)
  await web1.shell('systemctl stop nginx')
  const removal: RegExp = /next +Remove the VIP from web1: (.*)/
  await web1.shell(removal.exec(await ask(removal))?.[1] ?? 'false')
  await monitor.shell('for _ in 1 2 3 4; do timeout 10 busybox wget -qO- http://192.0.2.10/; done')
}

/** The alarm of the guide, and its fix. */
async function loseRealServer({ monitor, realServers }: LvsCluster): Promise<void> {
  const web2: Host = realServers[1] ?? expect.fail()
  await web2.shell('systemctl stop nginx')
  const screen: string = await expectExample(monitor, 'shop is CRITICAL: on web2', 2)
  await web2.shell(/^fix it on web2: .*?(systemctl .*)/m.exec(screen)?.[1] ?? expect.fail(screen))
  await expectExample(monitor, 'shop is OK: lvs1')
}

async function lookBack({ monitor }: LvsCluster): Promise<void> {
  const stopped: RegExp = /keepalived on lvs2 was stopped/
  const history: string = await untilAnswer(monitor, 'sudo lvs-checks status --history', stopped)
  const [, command = 'false'] = /lvs2 was stopped.*?(lvs-checks status --at \S+)/s.exec(history) ?? []
  await untilAnswer(monitor, `sudo ${command}`, stopped, [2])
  const answers: readonly (readonly [words: RegExp, exitCodes: readonly number[]])[] = [
    // The history of this test rarely covers that time, so the answer may only name the nearest look.
    [/03:12/, [0, 1, 2, 3]],
    [/what has happened:.*lvs1: keepalived started/s, [0]],
    [/weight/, [0, 1]],
    [/^shop is OK/m, [0]],
    [/^shop is OK/m, [0]],
  ]
  const lines: string[] = printedStep('History', '--since').match(/^sudo .*/gm) ?? []
  expect(lines).toHaveLength(answers.length)
  for (const [index, [words, exitCodes]] of answers.entries())
    await untilAnswer(monitor, lines[index] ?? '', words, exitCodes)
}

// The other plays of the guide use a pair with HAProxy, which needs no guest. They also cover Icinga 2 and Debian 13.
need(...lvsNeeds)('docs/guide.md, on stock hosts with IPVS', () => {
  test('an administrator types it as it is printed', { timeout: 10_000 * stepSeconds }, async () => {
    await using cluster = await makeLvsCluster()
    const { monitor } = cluster
    await setUp(cluster)
    await expectAlarmAndRecovery(monitor, nagios, 'admin')
    await expectExample(monitor, 'safe: clients are served after each')
    await workOnDirector(cluster)
    await changeWeights(cluster)
    await lookBack(cluster)
    await loseRealServer(cluster)
    await takeRealServerOut(cluster)
  })
})
