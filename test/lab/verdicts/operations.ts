/** A real server, a service or a VIP is added, changed or removed. Some operations forget one step. */
import { onEach, pause, type Work } from '../runner/work.ts'
import { stopKeepalived } from '../topologies/lvs/changes.ts'
import { findAddress, type Member } from '../topologies/shape/shape.ts'
import {
  addVip,
  bindVip,
  type Edit,
  findServer,
  listen,
  reload,
  type Site,
  writeServer,
  writeService,
} from './edits.ts'
import { type Event, type Events, stopService } from './events.ts'
import type { Judged } from './topology.ts'

export function listOperations(site: Site): Events {
  return { ...operateServer(site), ...operateService(site), ...operateVip(site) }
}

function sendClients(url: string): Work<Judged> {
  return ({ clients }) => clients.order({ urls: [...clients.urls, url] })
}

/** A step that was forgotten on the standby only hurts at the next failover. */
function forgetStandby({ active }: Site, edit: Edit, { prepare = [], cause = [] }: Event): Event {
  return {
    prepare: [prepare, reload([active], edit, 3), cause],
    question: ['--stop', active],
    cause: { [active]: stopKeepalived },
  }
}

function operateServer({ shape, active, standby, vip }: Site): Events {
  const address: string = findAddress(shape, 'web2')
  const added: string = address.replace(/22$/, '23')
  const web3: Member = JSON.parse(JSON.stringify(shape.hosts.web2).replace(/(?<=[.:])22\b/g, '23'))
  const editServer = (edit: Edit): Edit => {
    return config => config.replace(findServer(address), edit)
  }
  const setWeight = (weight: number): Edit =>
    editServer(block => block.replace(/^\s*weight .*\n/m, '').replace('{', `{\n        weight ${weight}`))
  const add: Edit = config => config.replace(/^[ \t]+real_server /m, `${writeServer(added, 80)}$&`)
  const drain = (hosts: readonly string[]): Work<Judged> => [reload(hosts, setWeight(0)), () => pause(5)]
  const stop: Event = { question: ['--stop', address], cause: { web2: stopService } }
  const removeVip: string = `iptables -t nat -F
ip address flush to ${vip}`
  return {
    'add a server': { hosts: { web3 }, question: add },
    'add a server, but forget its VIP': { hosts: { web3 }, prepare: { web3: removeVip }, question: add },
    'add a server, but forget its service': {
      hosts: { web3 },
      prepare: { web3: stopService },
      question: add,
    },
    'add a server, but forget to open its firewall for the VIP': {
      hosts: { web3 },
      prepare: { web3: `iptables -I INPUT -p tcp --dport 80 ! -d ${added} -j DROP` },
      question: add,
    },
    'change a weight': { question: setWeight(3) },
    'stop a drained server': { ...stop, prepare: drain([standby, active]) },
    'stop a server, but forget to drain it': stop,
    'stop a server, but forget to drain it on the active director': { ...stop, prepare: drain([standby]) },
    'remove a drained server': { prepare: drain([standby, active]), question: editServer(() => '') },
    'remove a server, but forget to drain it': { question: editServer(() => '') },
  }
}

function operateService(site: Site): Events {
  const { active, standby, servers, vip, method } = site
  const block: string = writeService(site, vip, 8080)
  const append: Edit = config => config + block
  const clients: Work<Judged> = sendClients(`http://${vip}:8080/`)
  const add: Event = { prepare: listen(site, servers, 8080), question: append, cause: clients }
  const remove: Event = {
    existing: [listen(site, servers, 8080), reload([standby, active], append)],
    question: config => config.replace(block, ''),
  }
  const moveChecks: Edit = config =>
    config
      .replace(/^\s*connect_port .*\n/gm, '')
      .replace(/(?:TCP_CHECK|HTTP_GET) ?{/g, '$&\nconnect_port 8081')
  return {
    'add a service': add,
    'add a service, but forget to start it': { ...add, prepare: [] },
    'add a service, but forget the standby': forgetStandby(site, append, add),
    'change the scheduler': { question: config => config.replace(/lb_algo \w+/, 'lb_algo wlc') },
    'change the health checks': { prepare: listen(site, servers, 8081), question: moveChecks },
    'change the health checks, but forget their port': { question: moveChecks },
    'change the forwarding method, but forget the servers': {
      question: config => config.replace(method, method.includes('DR') ? 'lb_kind TUN' : 'lb_kind DR'),
    },
    'remove a service': remove,
    'remove a service, but forget its clients': { ...remove, prepare: clients },
  }
}

function operateVip(site: Site): Events {
  const { active, standby, servers } = site
  const vip: string = site.vip.replace(/\d+$/, '13')
  const next: string = site.vip.replace(/\d+$/, '14')
  const block: string = writeService(site, vip, 80)
  const append: Edit = config => addVip(config, vip) + block
  const clients: Work<Judged> = sendClients(`http://${vip}/`)
  const add: Event = { prepare: bindVip(site, servers, vip), question: append, cause: clients }
  const existing: Event['existing'] = [bindVip(site, servers, vip), reload([standby, active], append)]
  const change: Event = {
    existing,
    prepare: bindVip(site, servers, next),
    question: config => config.replaceAll(vip, next),
    cause: sendClients(`http://${next}/`),
  }
  const remove: Event = {
    existing,
    question: config =>
      config
        .replace(block, '')
        .replace(`        ${vip}\n`, '')
        .replace(/virtual_ipaddress_excluded {\s*}\s*/, ''),
    cause: onEach(servers, `ip address flush to ${vip}`),
  }
  return {
    'add a VIP': add,
    'add a VIP, but forget one server': { ...add, prepare: bindVip(site, servers.slice(1), vip) },
    'add a VIP, but forget its instance': { ...add, question: config => config + block },
    'add a VIP, but forget the standby': forgetStandby(site, append, add),
    'change a VIP': change,
    'change a VIP, but forget the servers': { ...change, prepare: [] },
    'remove a VIP': remove,
    'remove a VIP, but forget its clients': { ...remove, prepare: clients },
  }
}
