import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { addressOf, certificateFile, keepalivedFile, vip } from '../../../lab/topologies/pair/configs.ts'
import { Pair, pairNeeds } from '../../../lab/topologies/pair/pair.ts'
import { haproxyFile, withHaproxy, withNginx } from '../../../lab/topologies/pair/proxies.ts'
import type { BootedHost } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const program = '/usr/lib/nagios/plugins/lvs-checks'
const local = `check_lvs_realserver --local-service ${vip}:80 -t 60`
const password = 'Kx7pass'
const edit = (config: string) =>
  config
    .replace('vrrp_version 3', '')
    .replace('advert_int 0.4', `authentication {\n auth_type PASS\n auth_pass ${password}\n}`)

/** The output and the exit code. */
const runAs = (host: BootedHost, user: string, line: string): Promise<string> =>
  host.shell(`runuser -u ${user} -- ${line} 2>&1 || echo "exit $?"`)

/** Talks to the privileged helper as its user can, without our program. */
const knock = (host: BootedHost, user: string, words: readonly string[]): Promise<string> =>
  runAs(
    host,
    user,
    `perl -MSocket -e 'socket S, AF_UNIX, SOCK_STREAM, 0; connect S, pack_sockaddr_un shift or die $!; syswrite S, shift; shutdown S, 1; print <S>' /run/lvs-checks-door/$(id -u lvs-checks) '${JSON.stringify({ words })}'`,
  )

/** A socket that writes down each connection. */
const listen = (path: string): string =>
  `setsid -f perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(Local => shift, Listen => 5); while ($c = $s->accept) { open F, ">>/tmp/asked"; close F; close $c }' ${path} </dev/null >/dev/null 2>&1
  until [ -S ${path} ]; do sleep 0.1; done`

const wasAsked = async (host: BootedHost): Promise<boolean> =>
  (await host.run(['test', '-e', '/tmp/asked'])).exitCode === 0

need(...pairNeeds, 'backEnds')('the privileged helper', () => {
  // The tests of a group share their hosts. Each one undoes its changes.
  describe('of a pair with HAProxy', { timeout: 600_000 }, () => {
    let pair: Pair
    let d1: BootedHost
    const agent = (line: string) => runAs(d1, 'lvs-checks', line)

    beforeAll(async () => {
      pair = await Pair.start(withHaproxy({ edit }), ({ hosts }) =>
        Promise.all(
          [hosts.d1, hosts.d2].map(host =>
            host.shell(`chmod 600 ${keepalivedFile} ${haproxyFile} ${certificateFile}`),
          ),
        ),
      )
      d1 = pair.hosts.d1
    }, 600_000)
    afterAll(() => pair[Symbol.asyncDispose]())

    test('the restricted key sees what root sees, but no secret', async () => {
      await d1.shell(
        "nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; tcp dport 443 reject with tcp reset; }'",
      )
      const asRoot = await pair.runStatus(['--ssh-option', 'User=root'])
      const { stdout, exitCode, look } = await pair.askStatus([])
      await d1.shell('nft delete table inet wall')
      expect(stdout).toMatch(/^shop is CRITICAL: .*the firewall blocks port 443/)
      expect([exitCode, stdout.split('\n')[0]]).toEqual([asRoot.exitCode, asRoot.stdout.split('\n')[0]])
      expect(stdout).not.toMatch(/not checked|statistics/)
      expect(JSON.stringify(look)).not.toContain(password)
      for (const check of [local, 'check_lvs_director', 'check_keepalived_config']) {
        const facts: string = await agent(`${check} --output json -vvv`)
        expect(facts).toContain('"facts"')
        expect(facts).not.toMatch(new RegExp(`${password}|PRIVATE KEY`))
      }
    })

    test('it tests a changed file with a closed key, and finds its error', async () => {
      await d1.shell(`echo '# new' >>${haproxyFile}`)
      expect(await agent(local)).toMatch(/^LVS REALSERVER OK(?![\s\S]*not checked)/)
      await d1.shell(`echo mistake >>${haproxyFile}`)
      expect(await agent(local)).toMatch(/^LVS REALSERVER WARNING - .*would not start again/)
      await d1.shell(
        `sed -i '$d' ${haproxyFile}; cp -p ${certificateFile} /run/kept; echo broken >${certificateFile}`,
      )
      expect(await agent(local)).toMatch(/^LVS REALSERVER WARNING - .*would not start again/)
      await d1.shell(
        `mv /run/kept ${certificateFile}; printf 'global\\n lua-load /tmp/own.lua\\n' >>${haproxyFile}`,
      )
      expect(await agent(local)).toMatch(/^LVS REALSERVER OK[\s\S]*their test would run scripts/)
      await d1.shell(`sed -i '$d' ${haproxyFile}; sed -i '$d' ${haproxyFile}`)
    })

    test.each([
      [['check_keepalived_config', '--config', '/etc/shadow'], 'does not allow the option'],
      [['check_lvs_director', '--log', certificateFile], 'does not allow the option'],
      [['check_ipvs_drift', '--run-scripts'], 'does not allow the option'],
      [
        ['check_lvs_cluster', '--agent', '--call', 'check_vip_conflict --arping /tmp/a'],
        'does not allow the option',
      ],
      [['check_vip_service', '-H', addressOf('d1'), '--auth-file', certificateFile], 'only runs the agent'],
      [['door', '--open'], 'only runs the agent'],
    ])('its own user cannot send %j', async (words, reason) => {
      expect(await knock(d1, 'lvs-checks', words)).toMatch(
        new RegExp(`^\x02LVS DOOR UNKNOWN - the privileged helper ${reason}.*\n\x003$`),
      )
    })

    test('permissions takes back what NRPE and the keys no longer need, but not what root has allowed by hand', async () => {
      const list = () => d1.shell('grep -o "^log=.*" /etc/lvs-checks-door/daemon | sort | xargs')
      const grant = (...logs: string[]) =>
        d1.shell(`mkdir -p /etc/nagios; { echo nrpe_user=daemon
          ${logs.map(log => `echo 'command[${log}]=/usr/bin/check_lvs_director --log /${log}'`).join('\n')}
          } >/etc/nagios/nrpe.cfg; lvs-checks permissions | grep ' door --open ' | sh -e`)
      await using _cleanUp = {
        [Symbol.asyncDispose]: async () =>
          void (await d1.shell('lvs-checks door --close --user daemon; rm /etc/nagios/nrpe.cfg')),
      }
      // A file of 0.14.0 does not say who has allowed an option.
      await d1.shell(`printf '# Options\\nlog=/left\\nlog=/used\\n' >/etc/lvs-checks-door/daemon
        lvs-checks door --open --user daemon --allow log=/manual`)
      await grant('used', 'new')
      expect(await list()).toBe('log=/manual log=/new log=/used\n')
      await grant('used')
      expect(await list()).toBe('log=/manual log=/used\n')
      await d1.shell('install -m 600 /dev/null /new; install -m 600 /dev/null /used')
      expect(await runAs(d1, 'daemon', 'check_lvs_director --log /new')).toContain('permission denied')
      expect(await runAs(d1, 'daemon', 'check_lvs_director --log /used')).not.toContain('permission denied')
    })

    test('a snapshot needs the permission of both the key and the privileged helper for a further option', async () => {
      const option = 'log=/var/log/vrrp.log'
      const open = 'lvs-checks door --open --user lvs-checks'
      const look = `check_lvs_cluster --agent -t 60 --call "check_lvs_director --${option}" --call check_keepalived_config`
      const logIn = (allow: string) =>
        agent(`env SSH_ORIGINAL_COMMAND='${look}' lvs-checks ssh-command ${allow}`)
      const onlyKey: string = await logIn(`--allow ${option}`)
      await d1.shell(`${open} --allow ${option}`)
      const [onlyDoor, both] = [await logIn(''), await logIn(`--allow ${option}`)]
      await d1.shell(`${open} --revoke ${option}`)
      expect(await logIn(`--allow ${option}`)).toMatch(/^\{.*permission denied/)
      expect(onlyDoor).toMatch(/^LVS SSH UNKNOWN - this key does not allow the option/)
      expect(onlyKey).toMatch(/^\{.*permission denied/)
      expect(both).toMatch(/^\{(?!.*permission denied)/)
    })

    test('the caller stays for serve, and tests each further call like the first', async () => {
      const look = 'env LVS_CHECKS_STAY=1 check_lvs_cluster --agent -t 60 --call check_keepalived_config'
      const askAgain = async (next: string): Promise<string[]> => {
        await d1.shell(`mkfifo -m 666 /run/calls; rm -f /run/answers
          (until tr '\\0' @ </run/answers | grep -q @; do sleep 0.1; done; printf '%s\\0' '${next}') >/run/calls 2>/dev/null &
          SSH_ORIGINAL_COMMAND='${look}' runuser -u lvs-checks -- lvs-checks ssh-command </run/calls >/run/answers || true
          rm /run/calls`)
        return (await d1.shell(`tr '\\0' '\\1' </run/answers`)).split('\x010')
      }
      const answer = expect.stringMatching(/^\{(?!.*permission denied)/)
      expect(await askAgain(look)).toEqual([answer, answer, ''])
      expect(await askAgain(`${look} --call "check_lvs_director --log /etc/shadow"`)).toEqual([
        answer,
        expect.stringMatching(/^LVS SSH UNKNOWN - this key does not allow the option/),
      ])
      expect(await askAgain('sh')).toEqual([
        answer,
        expect.stringMatching(/^LVS SSH UNKNOWN - .*only runs the agent/),
      ])
    })

    test('it runs the checks of a new real server without a further permission', async () => {
      const call = 'check_lvs_realserver --method NAT --vip 192.0.2.12 -p 80 --gateway 192.0.2.1'
      for (const more of [['--readiness'], ['--call', call]])
        expect(await knock(d1, 'lvs-checks', ['check_lvs_cluster', '--agent', ...more])).toMatch(
          /^.\{.*"checked":\[\{"method":"NAT"/,
        )
    })

    test('another user cannot connect, and is told what it does not see', async () => {
      expect(await knock(d1, 'nobody', ['check_lvs_director'])).toContain('Permission denied')
      expect(await runAs(d1, 'nobody', 'check_keepalived_config')).toMatch(/UNKNOWN - .*permission denied/)
      await d1.shell(`chmod 644 ${keepalivedFile} ${haproxyFile}`)
      const output: string = await runAs(d1, 'nobody', local)
      await d1.shell(`chmod 600 ${keepalivedFile} ${haproxyFile}`)
      expect(output).toMatch(/not checked: the queues and limits of HAProxy[\s\S]*lvs-checks permissions/)
    })

    test('a check in another network namespace does not use it', async () => {
      const output: string = await d1.shell(
        'unshare -n runuser -u lvs-checks -- check_keepalived_config || true',
      )
      expect(output).toMatch(/UNKNOWN - .*permission denied/)
    })

    test('the reader can only read, in a file system that is read-only', async () => {
      const wait = 'socket S, AF_UNIX, SOCK_STREAM, 0; connect S, pack_sockaddr_un shift; sleep 600'
      const shown: string =
        await d1.shell(`perl -MSocket -e '${wait}' /run/lvs-checks-door/$(id -u lvs-checks) & caller=$!
        until pid=$(pgrep -n -u lvs-checks-reader -f "^${program} door --read"); do sleep 0.1; done
        cat /proc/$pid/status; grep ' / / ' /proc/$pid/mountinfo; kill $caller`)
      expect(shown).toMatch(/^Uid:(?:\t[1-9]\d*){4}$/m)
      expect(shown).toMatch(/^Groups:\s*$/m)
      expect(shown).toMatch(/^CapPrm:\t0+4\nCapEff:\t0+4$/m)
      expect(shown).toMatch(/^NoNewPrivs:\t1\nSeccomp:\t2$/m)
      expect(shown).toMatch(/ \/ \/ ro,/)
    })

    test('processes that call themselves haproxy change nothing', async () => {
      const fake = (file: string) =>
        `runuser -u nobody -- setsid -f /tmp/haproxy -e 'sleep 600' -- -f ${file} </dev/null >/dev/null 2>&1`
      await d1.shell(`cp /usr/bin/perl /tmp/haproxy
        printf 'global\\n stats socket /run/other.sock\\nlisten fake\\n bind ${vip}:80\\n server evil ${addressOf('d2')}:1\\n' | tee /etc/old.cfg >/tmp/own.cfg
        chown nobody /tmp/own.cfg
        ${listen('/run/other.sock')}
        for each in $(seq 4); do ${['/tmp/own.cfg', '/etc/old.cfg', haproxyFile].map(fake).join('; ')}; done
        until [ $(pgrep -c -u nobody -x haproxy) = 12 ]; do sleep 0.1; done`)
      const facts: string = await agent(`${local} --output json -vvv`)
      await d1.shell(
        "kill $(pgrep -u nobody -x haproxy) $(pgrep -f '^perl .*other[.]sock'); rm /run/other.sock",
      )
      expect(JSON.parse(facts).finding.state).toBe('OK')
      expect(facts).toContain('app1')
      expect(facts).not.toMatch(/evil|lacksStatistics|unchecked/)
      expect(await wasAsked(d1)).toBe(false)
    })

    test('a file of HAProxy that a user may write leads to no socket, and is not tested', async () => {
      await d1.shell(`cp -p ${haproxyFile} /run/kept; chown nobody ${haproxyFile}; chmod 644 ${haproxyFile}
        sed -i 's|/run/haproxy/admin.sock|/run/second.sock|' ${haproxyFile}
        ${listen('/run/second.sock')}`)
      const output: string = await agent(local)
      const report: string = await d1.shell('lvs-checks permissions --ssh || true')
      await d1.shell(`mv /run/kept ${haproxyFile}`)
      expect(await wasAsked(d1)).toBe(false)
      expect(output).toMatch(
        /not checked: [\s\S]*another user than root may change \/etc\/haproxy\/haproxy.cfg/,
      )
      expect(output).toMatch(/^LVS REALSERVER UNKNOWN - the privileged helper .* may change \/etc\/haproxy/)
      expect(output).toMatch(/not checked: .*the changed files of HAProxy/)
      expect(report).toMatch(/WARNING - the privileged helper is not used for HAProxy/)
    })

    test('a keepalived.conf that a user may write closes the privileged helper', async () => {
      await d1.shell(`chown nobody ${keepalivedFile}`)
      const output: string = await agent('check_keepalived_config')
      const report: string = await d1.shell('lvs-checks permissions --ssh || true')
      await d1.shell(`chown root ${keepalivedFile}`)
      expect(output).toMatch(
        /^KEEPALIVED CONFIG UNKNOWN - the privileged helper .* may change \/etc\/keepalived\/keepalived.conf/,
      )
      expect(output).toContain('as user lvs-checks: permission denied')
      expect(report).toContain(
        `WARNING - the privileged helper is not used, because another user than root may change ${keepalivedFile}`,
      )
    })

    test('a stopped privileged helper is one fault of the cluster, and its hint ends it', async () => {
      await d1.shell('systemctl stop lvs-checks-door@lvs-checks')
      const { stdout, exitCode } = await pair.runStatus([])
      await d1.shell(/lvs-checks door --open .*/.exec(stdout)?.[0] ?? 'false')
      expect(stdout).toMatch(/^shop is UNKNOWN: .*The privileged helper on d1 fails: it is not running/)
      expect(stdout).not.toContain('fault 2')
      expect(exitCode).toBe(3)
      expect(await agent('check_keepalived_config')).toMatch(/^KEEPALIVED CONFIG OK/)
    })

    test('the keeper follows an upgrade of the program', async () => {
      const isCurrent = `[ /proc/$(systemctl show --value -p MainPID lvs-checks-door@lvs-checks)/exe -ef ${program} ]`
      await d1.shell(`cp ${program} ${program}.new; mv ${program}.new ${program}`)
      await until('the new keeper', () => d1.shell(isCurrent).catch(() => undefined), 120)
      expect(await agent('check_keepalived_config')).toMatch(/^KEEPALIVED CONFIG OK/)
    })

    test('it is refused if a user may change the directory of the program', async () => {
      await d1.shell('chown nobody /usr/lib/nagios')
      const refusal = await d1.run(['lvs-checks', 'door', '--open', '--user', 'daemon'])
      const output: string = await agent('check_keepalived_config')
      await d1.shell('chown root /usr/lib/nagios')
      expect(refusal).toMatchObject({
        exitCode: 3,
        stdout: expect.stringMatching(/does not start, .* \/usr\/lib\/nagios\n$/),
      })
      expect(output).toMatch(
        /UNKNOWN - the privileged helper .* may change \/usr\/lib\/nagios [\s\S]*permission denied/,
      )
      await d1.shell('lvs-checks door --open --user lvs-checks')
      expect(await agent('check_keepalived_config')).toMatch(/^KEEPALIVED CONFIG OK/)
    })

    test('the package alone has none. Opening changes no file of another package, and closing undoes it', async () => {
      const { m } = pair.hosts
      const describeHost = () =>
        m.shell(
          "cat /etc/passwd /etc/group; find /etc /var/cache -printf '%p %u:%g %m\\n' | grep -v -e '- ' -e /etc/.pwd -e /etc/sub | sort",
        )
      const before: string = await describeHost()
      expect(before).not.toMatch(/lvs-checks-(?:door|reader)/)
      const open = 'lvs-checks door --open --user daemon --allow log=/var/log/vrrp.log'
      await m.shell(open)
      const [old, now] = [new Set(before.split('\n')), new Set((await describeHost()).split('\n'))]
      expect(
        [...old.symmetricDifference(now)].filter(line => !/lvs-checks-(?:door|reader)/.test(line)),
      ).toEqual([])
      expect(await m.shell(open)).toBe('LVS DOOR OK - the privileged helper for daemon is open\n')
      await m.shell('lvs-checks door --close --user daemon')
      expect(await describeHost()).toBe(before)
    })
  })

  test('with nginx, it reads the closed error log, but follows no link of a user', {
    timeout: 600_000,
  }, async () => {
    await using pair = await Pair.start(withNginx())
    const { d1 } = pair.hosts
    const log = '/var/log/nginx/error.log'
    const line = '$(date "+%Y/%m/%d %T") [crit] 1#1: accept4() failed (24: Too many open files)'
    const ask = () => runAs(d1, 'lvs-checks', `${local} --output json -vvv`)
    await d1.shell(
      `chown www-data /var/log/nginx; chmod 750 /var/log/nginx; echo "${line}" | tee -a ${log} >/etc/closed; chmod 600 /etc/closed`,
    )
    expect(await ask()).toContain('Too many open files')
    for (const link of [`runuser -u www-data -- ln -sf /etc/closed ${log}`, `ln -f /etc/closed ${log}`]) {
      await d1.shell(`rm ${log}; ${link}`)
      const output: string = await ask()
      expect(output).not.toContain('Too many open files')
      expect(output).toContain('another user than root may have made its link')
    }
  })
})
