import { vips } from '../../support/lan.ts'

type Settings = Readonly<Record<string, string | number>>

/**
 * keepalived.conf with the instance VI_1 of VRID 51 and the VIP 192.0.2.10. `settings` adds or replaces lines of the
 * instance, and `before` precedes it.
 */
export function vrrp(settings: Settings = {}, before = ''): string {
  const all: Settings = {
    interface: 'eth0',
    virtual_router_id: 51,
    priority: 150,
    advert_int: 1,
    // Otherwise half of the log would be the same line.
    garp_master_repeat: 1,
    virtual_ipaddress: block(vips[4]),
    ...settings,
  }
  const lines = Object.entries(all).map(([keyword, value]) => `  ${keyword} ${value}`.trimEnd())
  return `${before}vrrp_instance VI_1 {\n${lines.join('\n')}\n}\n`
}

/** A block with one line for each entry. */
export function block(...lines: readonly string[]): string {
  return `{\n${lines.map(line => `    ${line}\n`).join('')}  }`
}

export function password(text: string): string {
  return block('auth_type PASS', `auth_pass ${text}`)
}
