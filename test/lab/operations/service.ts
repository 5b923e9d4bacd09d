import {
  complete,
  edit,
  listOpen,
  loadAndCopy,
  newVip,
  servers,
  serviceLines,
  typedLoad,
  untilSilent,
  vipLines,
  withService,
} from './changes.ts'
import { offer, withdraw } from './clients.ts'
import { isNotLoaded, isOk, type Operation, runOn } from './operation.ts'

const url = `http://${newVip}/`
const ofService = ` ${newVip}:80 `
const isFree = { by: 'conflict of the new VIP', state: 'CRITICAL', rule: 'vip-unanswered' } as const

export const addService: Operation = {
  title: 'Adding a service',
  intro: `${newVip} port 80 will be a new service on r1 and r3, with direct routing. Add the VIP to the real servers before the directors forward clients to them, and tell the users last.`,
  steps: [
    {
      on: ['m'],
      text: 'Make sure that the address is free. No host may answer for it, so CRITICAL is right here.',
      commands: [`check_vip_conflict -H ${newVip}`],
      inLab: [],
      expects: [isFree],
    },
    {
      text: 'Add the VIP to lo on the real servers. They already have arp_ignore and arp_announce. The service must listen on the VIP.',
      question: { reload: withService, state: 'CRITICAL', because: `VIP ${newVip} is missing from r1` },
      ...runOn(servers, [`ip address add ${newVip}/32 dev lo`]),
      expects: [isOk('r1 with the new VIP'), isFree],
    },
    {
      on: ['d2'],
      text: 'Add the VIP and the virtual server to keepalived.conf on the standby director, and check the file before keepalived loads it. A VIP in `virtual_ipaddress_excluded` moves with its instance, but the adverts do not contain it. The mistakes below show why that matters.',
      guide:
        'Add the VIP and the virtual server to keepalived.conf, and load the files. Put the VIP into `virtual_ipaddress_excluded`: it then moves with its instance, but [the adverts do not change](#adding-a-new-vip-to-virtual_ipaddress).',
      question: { reload: withService, state: 'OK' },
      writes: `vrrp_instance VI_WEB {
    ...
${vipLines}}

${serviceLines.trimEnd()}`,
      commands: ['check_keepalived_config', 'keepalived -t'],
      inLab: [edit('d2', withService)],
      expects: [isOk('config d2'), isNotLoaded],
    },
    {
      on: ['d2'],
      text: 'Load the file on the standby director, and copy it to the monitoring host. A failover at this moment would only start the new service early.',
      isRoutine: true,
      commands: typedLoad('d2'),
      inLab: loadAndCopy('d2', withService),
      expects: [isOk('drift d2'), isOk('director d2'), { by: 'pair', state: 'CRITICAL', rule: 'pair-vips' }],
    },
    {
      on: ['d1'],
      text: 'Do the same on the active director: edit, check, load, copy. It adds the VIP, and announces it to the network.',
      isRoutine: true,
      commands: ['check_keepalived_config', ...typedLoad('d1')],
      inLab: loadAndCopy('d1', withService),
      expects: [isOk('config d1'), isOk('drift d1'), isOk('director d1'), isOk('pair')],
    },
    {
      on: ['m'],
      text: 'Test the service like a client. When everything is OK, write the objects of the monitoring system again (`lvs-checks objects nagios --site shop.yaml -o /etc/nagios4/conf.d` or `icinga2`). Then tell the users, or add the name to the DNS.',
      commands: [],
      inLab: [offer(url)],
      expects: [
        isOk('service of the new VIP'),
        isOk('ping of the new VIP'),
        isOk('conflict of the new VIP'),
        isOk('director d2'),
      ],
    },
  ],
}

export const removeService: Operation = {
  title: 'Removing a service',
  intro: `${newVip} port 80 will be removed. First the users leave, then you remove the service from the directors, and last you remove the VIP from the real servers: they need it as long as a director forwards clients to them.`,
  steps: [
    {
      on: ['d1'],
      text: 'Tell the users, or remove the name from the DNS. Then wait until no client uses the service: each packet sets the time in the second column back to 15:00. Remove its checks from the monitoring system, or set a downtime.',
      commands: [listOpen(ofService)],
      inLab: [withdraw(url), untilSilent(ofService)],
      expects: [isOk('service of the new VIP')],
    },
    {
      on: ['d2'],
      text: 'Remove the virtual server and the VIP from keepalived.conf on the standby director, and check the file before keepalived loads it.',
      guide: 'Remove the virtual server and the VIP from keepalived.conf, and load the files.',
      commands: ['check_keepalived_config', 'keepalived -t'],
      inLab: [edit('d2', complete)],
      expects: [isOk('config d2'), isNotLoaded],
    },
    {
      on: ['d2'],
      text: 'Load the file on the standby director, and copy it to the monitoring host.',
      isRoutine: true,
      commands: typedLoad('d2'),
      inLab: loadAndCopy('d2', complete),
      expects: [isOk('drift d2'), isOk('director d2'), { by: 'pair', state: 'CRITICAL', rule: 'pair-vips' }],
    },
    {
      on: ['d1'],
      text: 'Do the same on the active director: edit, check, load, copy. No host answers for the VIP any more.',
      isRoutine: true,
      commands: ['check_keepalived_config', ...typedLoad('d1')],
      inLab: loadAndCopy('d1', complete),
      expects: [isOk('drift d1'), isOk('director d1'), isOk('pair'), isFree],
    },
    {
      text: 'Remove the VIP from the real servers.',
      ...runOn(servers, [`ip address del ${newVip}/32 dev lo`]),
      expects: [isOk('real server r1')],
    },
  ],
}
