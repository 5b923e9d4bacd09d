import { expect, test } from 'vitest'
import { parseContainerName } from '../../../../lib/host/system/parse/cgroup.ts'
import { findHostSide, parseMounts } from '../../../../lib/host/system/parse/mounts.ts'

const ofHost = parseMounts(`26 32 0:24 / /proc rw - proc proc rw
32 2 8:1 / / rw - ext4 /dev/sda1 rw
33 32 8:2 / /var rw - xfs /dev/sda2 rw
34 33 0:50 / /var/lib/docker/overlay2/1/merged rw - overlay overlay rw
35 32 0:51 / /mnt rw - tmpfs none rw`)
const own = parseMounts(`60 59 0:50 / / rw - overlay overlay rw
61 60 8:2 /lib/ceph/a/keepalived.conf /etc/keepalived/keepalived.conf rw - xfs /dev/sda2 rw
62 60 8:1 /srv/my\\040checks /checks rw - ext4 /dev/sda1 rw
63 60 8:1 /etc/old.conf//deleted /old.conf rw - ext4 /dev/sda1 rw
64 60 8:1 /mnt/hidden /hidden rw - ext4 /dev/sda1 rw
65 60 8:1 /srv/deep /opt/deep rw - ext4 /dev/sda1 rw
66 60 0:60 / /opt rw - tmpfs none rw`)

test.each([
  ['/etc/keepalived/keepalived.conf', '/var/lib/ceph/a/keepalived.conf'],
  ['/checks/alive', '/srv/my checks/alive'],
  ['/checks2/alive', undefined],
  ['/etc/passwd', undefined],
  ['/old.conf', undefined],
  ['/hidden/file', undefined],
  ['/opt/deep/file', undefined],
])('%s of a container is %s on the host', (path, expected) => {
  expect(findHostSide(path, own, ofHost)).toBe(expected)
})

const id = '0a'.repeat(32)
const pod = '12345678-1234-1234-1234-123456789abc'

test.each([
  [`0::/system.slice/docker-${id}.scope`, { engine: 'docker', id }],
  [`2:cpu:/\n1:name=systemd:/docker/${id}`, { engine: 'docker', id }],
  [`0::/system.slice/ceph-a@keepalived.b.service/libpod-payload-${id}`, { engine: 'podman', id }],
  [`0::/machine.slice/libpod-${id}.scope/container`, { engine: 'podman', id }],
  [`0::/kubepods/besteffort/pod${pod}/${id}`, { engine: 'cri', id, pod }],
  [
    `0::/kubepods.slice/kubepods-pod${pod.replaceAll('-', '_')}.slice/crio-${id}.scope`,
    { engine: 'cri', id, pod },
  ],
  ['0::/system.slice/keepalived.service', undefined],
])('the container of %s', (text, expected) => {
  expect(parseContainerName(text)).toEqual(expected)
})
