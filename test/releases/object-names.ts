import type { Format, GeneratedFile } from '../../lib/cluster/commands/objects/files.ts'

const readers: Readonly<Record<Format, (text: string) => string[]>> = {
  nagios: text =>
    [...text.matchAll(/^define (\w+) \{\n([^}]*)^\}/gm)].flatMap(([, type, body = '']) => {
      const read = (key: string): string | undefined => new RegExp(`^ +${key} +(.*)$`, 'm').exec(body)?.[1]
      if (read('name') !== undefined) return `template ${read('name')}`
      if (type === 'service')
        return `service ${read('host_name') ?? read('hostgroup_name')}!${read('service_description')}`
      return type === 'servicedependency' ? [] : `${type} ${read(`${type}_name`)}`
    }),
  icinga2: text => [
    ...[...text.matchAll(/^(object|template) (\w+) "(.*)"(?: use\(.*\))? \{\n((?: .*\n)*)/gm)].map(
      ([, keyword, type, name, body = '']) => {
        const owners = [
          ...body.matchAll(/^ +(?:child_host_name|child_service_name|host_name|service_name) = "(.*)"/gm),
        ]
        return `${keyword === 'template' ? keyword : type} ${[...owners.map(([, owner]) => owner), name].join('!')}`
      },
    ),
    ...[...text.matchAll(/\$((?:vip|lvs)_\w+)\$/g)].map(([, name]) => `variable ${name}`),
  ],
  nrpe: text => [...text.matchAll(/^command\[(.*?)\]=/gm)].map(([, name]) => `command ${name}`),
  sudoers: () => [],
  prometheus: text => [...text.matchAll(/^ +- alert: (\w+)$/gm)].map(([, name]) => `alert ${name}`),
  grafana: text => [`dashboard ${JSON.parse(text).uid}`],
}

/** The names by which a user's own configuration can refer to these files and their objects. */
export function listNames(format: Format, files: readonly GeneratedFile[]): string[] {
  return files.flatMap(({ path, text }) => [`file ${path}`, ...readers[format](text)])
}
