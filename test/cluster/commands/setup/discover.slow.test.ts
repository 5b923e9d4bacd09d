import { expect, test } from 'vitest'
import { withHeader } from '../../../../lib/cluster/commands/objects/publish/header.ts'
import { ClassicCluster } from '../../../../lib/cluster/commands/setup/classic/cluster.ts'
import {
  type DefinedObjects,
  readDefinedObjects,
} from '../../../../lib/cluster/commands/setup/classic/defined-objects.ts'
import { discoverCluster } from '../../../../lib/cluster/commands/setup/classic/discover.ts'
import { ObjectsPlanner } from '../../../../lib/cluster/commands/setup/classic/objects.ts'
import { readDirectors } from '../../../../lib/cluster/commands/setup/directors.ts'
import type { MonitoringInstallation } from '../../../../lib/cluster/commands/setup/monitoring.ts'
import { SetupSession } from '../../../../lib/cluster/commands/setup/session.ts'
import { readSite } from '../../../../lib/cluster/load/file/read-site.ts'
import { registry } from '../../../../lib/cluster/registry.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { UserError } from '../../../../lib/objects/site/user-error.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { runBinary } from '../../../support/binary.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const { signal } = new AbortController()
const names = '192.0.2.21 web1.example.com\n192.0.2.22 web2.example.com\n192.0.2.23 web3.example.com\n'
const probes: Probes = {
  ...realProbes,
  readFile: async (path, ...rest) =>
    path === '/etc/hosts' ? success(Buffer.from(names)) : realProbes.readFile(path, ...rest),
}

async function describeDirector(): Promise<string> {
  using directory = makeDirectory()
  const servers = [21, 22, 23].map(end => `real_server 192.0.2.${end} 80 {\n}\n`).join('')
  const config = directory.write(
    'k.conf',
    `virtual_server 127.0.0.10 80 {\nlb_kind NAT\nprotocol TCP\n${servers}}\n`,
  )
  const call = `check_lvs_director --config ${config}`
  return (await runBinary('check_lvs_cluster', ['--agent', '--describe', '--call', call])).stdout
}
const description = await describeDirector()

/** Reads these objects as those of Nagios. `loaded` is its cache. */
async function define(objects: string, loaded = '') {
  using directory = makeDirectory()
  directory.write('site.cfg', objects)
  const monitoring = {
    format: 'nagios',
    main: directory.write('main', 'cfg_file=site.cfg\n'),
    folder: directory.path,
    sources: [directory.write('cache', loaded)],
  } as unknown as MonitoringInstallation
  using deadline = startDeadline(10, signal)
  return { monitoring, defined: await readDefinedObjects(monitoring, 'lvs', deadline) }
}

const host = (name: string, address: string) =>
  `define host{\n\thost_name\t${name} ; a comment\n\taddress\t${address}\n\t}\n`
const service = (name: string, host: string, command: string) =>
  `define service {\n\thost_name\t${host}\n\tservice_description\t${name}\n\tcheck_command\t${command}\n\t}\n`

async function discover(
  { monitoring, defined }: { monitoring: MonitoringInstallation; defined: DefinedObjects },
  { site = undefined as string | undefined, silent = [] as string[] } = {},
) {
  const program = {
    checks: await Promise.all(Object.values(registry).map(load => load())),
    loaders: registry,
    probes,
  }
  using session = new SetupSession({ print() {}, ask: async () => undefined }, program, signal)
  session.runAsRoot = async ({ name }) => {
    if (silent.includes(name)) throw new UserError(`cannot log in to ${name}`)
    return { exitCode: 0, signal: undefined, cut: false, stdout: description, stderr: '' }
  }
  const directors = await readDirectors(session, ['127.0.0.2', '127.0.0.3'])
  const file = { path: '/lvs.yaml', cluster: 'lvs', site: site ? readSite(site, '/lvs.yaml') : undefined }
  const discovery = await discoverCluster(session, {
    file,
    directors,
    defined,
    refused: new Map(),
    recorded: [],
  })
  return new ClassicCluster(session, { discovery, defined, monitoring }, 'lvs-checks setup')
}

async function listHosts(cluster: ClassicCluster) {
  const { plan } = await cluster.generate()
  return plan.hosts.map(({ name, exists }) => (exists ? `${name} exists` : name))
}

const directors = 'directors: [{ name: lvs1, address: 127.0.0.2 }, { name: lvs2, address: 127.0.0.3 }]\n'

test('finds the hosts of the site by address, by name, and by the name in their address', async () => {
  const objects = [
    host('lb-a', '127.0.0.2'),
    host('shop-01', '192.0.2.21'),
    host('web2', '198.51.100.2'),
    host('shop-03', 'web3.example.com'),
    host('www', '127.0.0.10'),
    '# define host {\n#  host_name old\n#  address 127.0.0.3\n# }\n',
  ]
  expect(await listHosts(await discover(await define(objects.join(''))))).toEqual([
    'lb-a exists',
    '127.0.0.3',
    'shop-01 exists',
    'web2 exists',
    'shop-03 exists',
    'www exists',
  ])
})

test('the site file wins, and then a host that has our services already', async () => {
  const objects = host('shop-01', '192.0.2.21') + host('new', '192.0.2.22') + host('old', '192.0.2.22')
  const defined = await define(objects, service('NRPE', 'old', 'lvs-nrpe'))
  const site = `${directors}real-servers: { mine: [192.0.2.21], gone: [192.0.2.29] }`
  expect(await listHosts(await discover(defined, { site }))).toEqual([
    'lvs1',
    'lvs2',
    'mine',
    'old exists',
    'web3',
    'lvs-vip-127.0.0.10',
  ])
})

test('a service of the site replaces ours of the same name', async () => {
  const objects = `${host('web1', '192.0.2.21')}define command {\n command_name check_nrpe\n}\n`
  const loaded = service('NRPE', 'web1', 'check_nrpe!x') + service('Disk', 'web1', 'check_nrpe!y')
  const { site } = await (await discover(await define(objects, loaded), { site: directors })).generate()
  expect(site['existing-services']).toEqual({ web1: ['NRPE'] })
})

test('a silent director keeps its services, unless it has never got the checks', async () => {
  const defined = await define('')
  const before = await (await discover(defined, { site: directors })).generate()
  const cluster = await discover(defined, { site: directors, silent: ['127.0.0.3'] })
  expect([...cluster.discovery.failures.keys()]).toEqual(['lvs2'])
  expect((await cluster.generate()).publication.files).toEqual(before.publication.files)

  cluster.withoutAgent.add('lvs2').add('web3')
  const { plan } = await cluster.generate()
  expect(
    plan.services.filter(({ host }) => host === 'lvs2' || host === 'web3').map(({ name }) => name),
  ).toEqual(['Health checks'])
})

test('no service is removed while a director is silent, because it may be the only one that has it', async () => {
  const loaded =
    service('TCP 80', 'lvs-vip-127.0.0.10', 'lvs-vip') + service('TCP 81', 'lvs-vip-127.0.0.10', 'lvs-vip')
  const { monitoring, defined } = await define('', loaded)
  const plan = async (silent: string[], services = defined.services) => {
    const earlier = { ...defined, services, files: [{ path: 'lvs-checks.cfg', text: '' }] }
    const cluster = await discover({ monitoring, defined: earlier }, { site: directors, silent })
    return new ObjectsPlanner({} as SetupSession, cluster, true).plan(await cluster.generate()).details
  }
  expect(await plan([])).toContain('Remove from lvs-vip-127.0.0.10: TCP 81.')
  await expect(plan(['127.0.0.3'])).rejects.toMatchObject({
    message: expect.stringMatching(/^only lvs2 can tell .*cannot log in to 127.0.0.3/),
    details: ['On lvs-vip-127.0.0.10: TCP 81.'],
  })
  expect(await plan(['127.0.0.3'], defined.services.slice(0, 1))).toContainEqual(
    expect.stringMatching(/^Add to web3: NRPE/),
  )
})

test.each([
  [[], ['Remove the file lvs-checks.ini.', 'Remove from web1: Old.']],
  [
    ['lvs-checks.cfg'],
    ['Keep lvs-checks.cfg, because it was changed by hand.', 'Remove the file lvs-checks.ini.'],
  ],
  [['lvs-checks.ini'], []],
  [
    ['shared.cfg'],
    [
      'Keep shared.cfg, because it was changed by hand.',
      'Remove the file lvs-checks.ini.',
      'Remove from web1: Old.',
    ],
  ],
])('the plan lists what the run changes if %j are edited', async (edited: string[], expected) => {
  const { monitoring, defined } = await define('')
  const generated = await (await discover({ monitoring, defined }, { site: directors })).generate()
  const wanted = [...generated.publication.files, { path: 'shared.cfg', text: '', isShared: true }]
  const publication = { ...generated.publication, files: wanted }
  const files = [...wanted, { path: 'lvs-checks.ini', text: '' }].map(file => ({
    path: file.path,
    text: withHeader(file, publication) + (edited.includes(file.path) ? '# mine' : ''),
  }))
  const services = [...generated.plan.services, { host: 'web1', name: 'Old' }].map(each => ({
    ...each,
    isOurs: true,
  }))
  const cluster = await discover(
    { monitoring, defined: { ...defined, files, services } },
    { site: directors },
  )
  const planner = new ObjectsPlanner({} as SetupSession, cluster, false)
  expect(planner.plan({ ...generated, publication }).details).toEqual(expected)
})

test('fails if no director answers', async () => {
  await expect(discover(await define(''), { silent: ['127.0.0.2', '127.0.0.3'] })).rejects.toThrow(
    'cannot log in to 127.0.0.2',
  )
})
