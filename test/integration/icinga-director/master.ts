/** An Icinga master with Icinga Director, on a booted host. */
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import type { Host } from '../../support/hosts/host.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'
import { until } from '../../support/until.ts'

/** A test reaches this limit in seconds only if something is wrong, however busy the machine is. */
const patience: number = 300

export interface Result {
  readonly state: number
  readonly output: string
  /** The words after the path of the plugin. */
  readonly argv: readonly string[]
  /** The node of Icinga that has run the plugin. */
  readonly source: string
}

interface ApiResult {
  readonly state: number
  readonly output: string
  readonly command: readonly string[] | null
  readonly check_source: string
  readonly execution_start: number
}

/** Icinga 2.13 crashes on this file system when it makes the backup of constants.conf itself. */
const setUp = String.raw`rm /etc/icinga2/conf.d/*
cp -p /etc/icinga2/constants.conf{,.orig}
icinga2 api setup
echo 'object ApiUser "director" { password = "test", permissions = [ "*" ] }' >/etc/icinga2/conf.d/api-users.conf
systemctl start icinga2
mysql -e "CREATE DATABASE director CHARACTER SET utf8; GRANT ALL ON director.* TO director@localhost IDENTIFIED BY 'test'"
cd /etc/icingaweb2
mkdir -p modules/director
printf '%s\n' [director] type=db db=mysql host=localhost dbname=director username=director password=test charset=utf8 >resources.ini
printf '%s\n' [db] resource=director >modules/director/config.ini
printf '%s\n' [config] endpoint=$HOSTNAME host=127.0.0.1 username=director password=test >modules/director/kickstart.ini
printf '%s\n' [logging] log=php [global] config_resource=director >config.ini
printf '%s\n' [all] backend=external >authentication.ini
printf '%s\n' [all] users=admin 'permissions="*"' >roles.ini
icingacli director migration run
icingacli director kickstart run
icingacli director host create site --object_type template --check_command dummy`

const readProjectFile = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')

export const readBasket = (name: string): string => readProjectFile(`nagios-cfg/icinga-director/${name}`)

/** The commands of the manual below the comment `# PLACE`. */
export function readBlock(place: string): string {
  const [, rest] = readProjectFile('docs/icinga-director.md').split(`\n# ${place}\n`)
  return rest?.split('```')[0] ?? expect.fail(`the manual has no commands for "${place}"`)
}

/** The Director has run its kickstart, and has the host template `site`. */
export class Master {
  readonly host: BootedHost

  private constructor(host: BootedHost) {
    this.host = host
  }

  static async setUp(host: BootedHost): Promise<Master> {
    await host.shell(setUp)
    return new Master(host)
  }

  async restore(basket: string): Promise<void> {
    const { exitCode, stdout, stderr } = await this.host.run(['icingacli', 'director', 'basket', 'restore'], {
      stdin: basket,
    })
    expect(exitCode, stdout + stderr).toBe(0)
  }

  async create(type: 'host' | 'service' | 'serviceset', name: string, properties: object): Promise<void> {
    const json: string = JSON.stringify({ object_type: 'object', ...properties })
    await this.host.shell(`icingacli director ${type} create ${quoteWord(name)} --json ${quoteWord(json)}`)
  }

  /** Returns the rows of a query to the Director's database. */
  async query(sql: string): Promise<string[]> {
    return (await this.host.shell(`mysql -N director -e ${quoteWord(sql)}`)).split('\n').filter(Boolean)
  }

  /** Returns the HTML of a page of the Director. */
  readPage(path: string, query: string): Promise<string> {
    const root = '/usr/share/icingaweb2/public'
    return this.host.shell(`REDIRECT_STATUS=1 REQUEST_METHOD=GET DOCUMENT_ROOT=${root} SERVER_SOFTWARE=test \\
      SCRIPT_FILENAME=${root}/index.php SCRIPT_NAME=/index.php REMOTE_USER=admin HTTP_HOST=localhost HTTP_COOKIE=_chc=1 \\
      QUERY_STRING='${query}' REQUEST_URI='/director/${path}?${query}' php-cgi </dev/null`)
  }

  /** Deploys the configuration. Returns the log of Icinga if it refuses it, and otherwise waits until Icinga uses it. */
  async deploy(): Promise<string | undefined> {
    await this.host.shell('icingacli director config deploy')
    const [stage] = await this.query(
      'SELECT stage_name FROM director_deployment_log ORDER BY id DESC LIMIT 1',
    )
    const folder: string = `/var/lib/icinga2/api/packages/director/${stage}`
    const readStatus = () => this.host.shell(`grep . ${folder}/status`).catch(() => undefined)
    if (Number(await until('Icinga to validate the deployment', readStatus, patience)) !== 0)
      return this.host.shell(`cat ${folder}/startup.log`)
    const isLoaded = async () =>
      (await this.askApi('objects/checkcommands/lvs_basket_nrpe'))?.includes(folder) || undefined
    await until('Icinga to load the deployment', isLoaded, patience)
    return undefined
  }

  /** Runs all checks, and returns their results by `HOST!SERVICE`. */
  async checkAll(): Promise<Record<string, Result>> {
    const began: number = Date.now() / 1000
    await this.askApi('actions/reschedule-check', { type: 'Service', force: true })
    const readFresh = async () => {
      const answer: string | undefined = await this.askApi('objects/services?attrs=last_check_result')
      if (answer === undefined) return undefined
      const services: { name: string; attrs: { last_check_result: ApiResult | null } }[] =
        JSON.parse(answer).results
      const results: Record<string, Result> = {}
      for (const { name, attrs } of services) {
        if (attrs.last_check_result === null || attrs.last_check_result.execution_start < began)
          return undefined
        const { state, output, command, check_source } = attrs.last_check_result
        results[name] = { state, output, argv: command?.slice(1) ?? [], source: check_source }
      }
      return results
    }
    return until('new results of all services', readFresh, patience)
  }

  /** Checks again until these services have these states. With `all`, Icinga must have no other service. */
  async expectStates(
    states: Readonly<Record<string, number>>,
    scope: 'all' | 'some' = 'all',
  ): Promise<Record<string, Result>> {
    const deadline: number = Date.now() + patience * 1000
    for (;;) {
      const results: Record<string, Result> = await this.checkAll()
      const found = Object.fromEntries(
        Object.entries(results)
          .filter(([name]) => scope === 'all' || name in states)
          .map(([name, { state }]) => [name, state]),
      )
      if (isDeepStrictEqual(found, states)) return results
      if (Date.now() > deadline) expect(found, JSON.stringify(results, undefined, 2)).toEqual(states)
    }
  }

  /** Installs the Icinga agent on a host, and connects it to this master. */
  async addAgent(agent: Host): Promise<void> {
    const { name } = agent
    const certificates: string = await this.host.shell(`cd /var/lib/icinga2/certs
      icinga2 pki new-cert --cn ${name} --key ${name}.key --csr ${name}.csr >&2
      icinga2 pki sign-csr --csr ${name}.csr --cert ${name}.crt >&2
      tar -c ca.crt ${name}.{key,crt} | base64`)
    await agent.shell(`DEBIAN_FRONTEND=noninteractive apt-get install -qq icinga2
install -d -o nagios /var/lib/icinga2/certs
echo '${certificates}' | base64 -d | tar -xC /var/lib/icinga2/certs
chown nagios /var/lib/icinga2/certs/*
cd /etc/icinga2
rm conf.d/*
echo 'object ApiListener "api" { accept_commands = true, accept_config = true }' >features-enabled/api.conf
cat >zones.conf <<END
object Endpoint "${this.host.name}" { host = "${this.host.address}" }
object Zone "${this.host.name}" { endpoints = [ "${this.host.name}" ] }
object Endpoint NodeName { }
object Zone NodeName { endpoints = [ NodeName ], parent = "${this.host.name}" }
object Zone "director-global" { global = true }
END
systemctl restart icinga2`)
  }

  /** Undefined while Icinga reloads, or if it has no such object. */
  private async askApi(path: string, body?: object): Promise<string | undefined> {
    const { exitCode, stdout } = await this.host.run([
      ...['curl', '-sfk', '-m', '60', '-u', 'director:test', '-H', 'Accept: application/json'],
      ...(body === undefined ? [] : ['-d', JSON.stringify(body)]),
      `https://127.0.0.1:5665/v1/${path}`,
    ])
    return exitCode === 0 ? stdout : undefined
  }
}
