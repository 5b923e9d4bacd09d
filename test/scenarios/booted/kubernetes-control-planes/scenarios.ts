import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach, perform } from '../../../lab/runner/work.ts'
import type { Cluster } from '../../../lab/topologies/booted/cluster.ts'
import { type BootedShape, type Member, monitor } from '../../../lab/topologies/booted/shape.ts'
import { booted, type Monitored } from '../../../lab/topologies/booted/topology.ts'
import { failEachDirector, staysHealthy, stopEachHost } from '../../../lab/topologies/booted/usual.ts'

const planes: readonly string[] = ['cp1', 'cp2', 'cp3']
const haproxyConfig: string = '/etc/haproxy/haproxy.cfg'

const plane = (address: string): Member => ({
  address,
  folders: ['planes'],
  prepare: `sed -i s/OWN_ADDRESS/${address}/ /etc/default/etcd /etc/kubernetes/kubeadm.yaml \\
    /etc/systemd/system/kube-apiserver.service`,
  units: ['etcd', 'kube-apiserver', 'haproxy', 'keepalived'],
})

const runPhase = (phase: string): string =>
  `kubeadm init phase ${phase} --config /etc/kubernetes/kubeadm.yaml`

const makeCertificates: string = `${runPhase('certs all')}; chown -R etcd /etc/kubernetes/pki/etcd`

/** The control planes share the authorities of cp1. The client gets the credentials of an administrator. */
async function distributeKeys(cluster: Cluster): Promise<void> {
  const first = cluster.host('cp1')
  await first.shell(`${makeCertificates}; ${runPhase('kubeconfig super-admin')}`)
  const shared: string = await first.shell(
    'cd /etc/kubernetes; tar -cz pki/{ca,sa,front-proxy-ca,etcd/ca}.* super-admin.conf | base64 -w 0',
  )
  const unpack = (folder: string): string => `mkdir -p ${folder}; base64 -d <<<${shared} | tar -xzC ${folder}`
  await perform(cluster, [
    onEach(['cp2', 'cp3'], `${unpack('/etc/kubernetes')}; ${makeCertificates}`),
    { [monitor]: `${unpack('~root/.kube')}; mv ~root/.kube/{super-admin.conf,config}` },
  ])
}

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'Three control planes of Kubernetes, where each director is also a backend',
  hasKubernetes: true,
  hosts: { cp1: plane('192.0.2.11'), cp2: plane('192.0.2.12'), cp3: plane('192.0.2.13') },
  beforeUnits: distributeKeys,
  ready: onEach(planes, 'curl -fsSk --max-time 5 https://localhost:6443/readyz'),
  clients: {
    'kubectl get': { request: 'kubectl get namespace default', pause: 1 },
    'kubectl annotate': {
      request: 'kubectl annotate --overwrite namespace default seen=$EPOCHREALTIME',
      pause: 1,
    },
  },
  byHand: [
    {
      step: /add weight 0 to/,
      work: host => onEach(planes, `sed -i '/server ${host} /s/$/ weight 0/' ${haproxyConfig}`),
    },
    {
      step: /add disabled to/,
      work: host => onEach(planes, `sed -i '/server ${host} /s/$/ disabled/' ${haproxyConfig}`),
    },
    {
      step: /restore the line/,
      work: host => onEach(planes, `sed -i -E '/server ${host} /s/ (weight 0|disabled)//g' ${haproxyConfig}`),
    },
  ],
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'HAProxy and keepalived are reloaded',
    topology,
    cause: onEach(planes, 'systemctl reload haproxy keepalived'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'renewed-certificate': {
    title: 'kubeadm renews the certificates of the API servers',
    topology,
    cause: onEach(planes, 'kubeadm certs renew apiserver --config /etc/kubernetes/kubeadm.yaml'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'check_apiserver', unit: 'haproxy', rule: 'standby-unready' }),
  'api-server-stopped': {
    title: 'The API server has stopped on cp1, which has the VIP',
    topology,
    cause: { cp1: 'systemctl stop kube-apiserver' },
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'back-end-down' },
    repair: { cp1: 'systemctl start kube-apiserver' },
  },
  'etcd-stopped': {
    title: 'etcd has stopped on cp2, so its API server keeps its port open, but cannot answer',
    topology,
    cause: { cp2: 'systemctl stop etcd' },
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'back-end-down' },
    repair: { cp2: 'systemctl start etcd' },
  },
  'no-quorum': {
    title: 'etcd has stopped on cp2 and cp3, so it has no quorum',
    topology,
    cause: onEach(['cp2', 'cp3'], 'systemctl stop etcd'),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'no-back-end' },
    repair: onEach(['cp2', 'cp3'], 'systemctl start etcd'),
  },
}
