/**
 * The configuration basket for Icinga Director.
 * An import only changes the properties that the basket has. So it omits those that users set, such as the assignment of a set.
 */
import { createHash } from 'node:crypto'
import type { Check } from '../../../lib/checks/runtime/check.ts'
import { helpOf, usageOf } from '../../../lib/plugin/options/help.ts'
import type { Option } from '../../../lib/plugin/options/option.ts'
import { type BasketCommand, commandNameOf, makeCommand, nrpeCommand, variableOf } from './commands.ts'
import { type BasketService, type HostRole, listServices, roles } from './services.ts'

export interface Datafield {
  readonly varname: string
  readonly caption: string
  readonly description: string
  readonly datatype: string
  readonly format: null
  readonly category: string
  readonly settings: object
  readonly uuid?: string
}

export interface FieldLink {
  readonly datafield_id: number
  readonly is_required: 'y' | 'n'
  readonly var_filter: null
}

export interface IcingaObject {
  readonly object_name: string
  readonly object_type: 'object' | 'template'
  readonly fields?: readonly FieldLink[]
  readonly [property: string]: unknown
}

type ByName<T> = Readonly<Record<string, T>>

export interface Basket {
  readonly Command: ByName<BasketCommand & Pick<IcingaObject, 'fields'>>
  readonly HostTemplate: ByName<IcingaObject>
  readonly ServiceTemplate: ByName<IcingaObject>
  readonly ServiceSet: ByName<IcingaObject & { readonly services: ByName<IcingaObject> }>
  readonly DatafieldCategory: ByName<object>
  readonly Datafield: ByName<Datafield>
}

/** A data field, with the option that it sets. */
interface Field {
  readonly id: number
  readonly service: BasketService
  readonly name: string
  readonly option: Option
}

const baseTemplate = 'LVS service'
const templateOf = ({ name }: BasketService): string => `LVS ${name}`

export function renderBasket(basket: Basket): string {
  return `${JSON.stringify(basket, undefined, 2)}\n`
}

export function makeBasket(checks: readonly Check[]): Basket {
  const services = listServices(checks)
  const fields: Field[] = services
    .flatMap(service =>
      Object.entries(service.commonOptions).map(([name, option]) => ({ service, name, option })),
    )
    .map((field, at) => ({ id: at + 1, ...field }))
  return {
    Command: byName([
      ...services.map(service => ({ ...makeCommand(service), fields: linkServiceFields(service, fields) })),
      nrpeCommand,
    ]),
    HostTemplate: byName(roles.map(role => makeHostTemplate(role, fields))),
    ServiceTemplate: byName<IcingaObject>([
      {
        object_name: baseTemplate,
        object_type: 'template',
        check_interval: '60',
        retry_interval: '60',
        max_check_attempts: '3',
      },
      ...services.map(service => makeServiceTemplate(service, fields)),
      ...services.filter(isLocal).map(makeNrpeTemplate),
    ]),
    ServiceSet: byName(roles.map(role => makeSet(role, services))),
    DatafieldCategory: Object.fromEntries(
      services.map(templateOf).map(name => [name, { category_name: name, description: null }]),
    ),
    Datafield: Object.fromEntries(fields.map(field => [field.id, makeDatafield(field)])),
  }
}

function byName<T extends { readonly object_name: string }>(objects: readonly T[]): ByName<T> {
  return Object.fromEntries(objects.map(object => [object.object_name, object]))
}

function isLocal(service: BasketService): boolean {
  return service.address === undefined
}

/** It only adds the fields of the set to the form of a host. */
function makeHostTemplate(role: HostRole, fields: readonly Field[]): IcingaObject {
  const shown = fields
    .filter(({ service }) => service.role === role && !service.isOptional)
    .filter(
      ({ service, name }) => !service.serviceOnly?.includes(name) && !service.notInHostForm?.includes(name),
    )
  return {
    object_name: `LVS ${role} host`,
    object_type: 'template',
    fields: shown.map(field => link(field, isRequired(field))),
  }
}

/** With `use_agent`, Icinga refuses the service for a host without an agent, and never runs it on the master instead. */
function makeServiceTemplate(service: BasketService, fields: readonly Field[]): IcingaObject {
  return {
    object_name: templateOf(service),
    object_type: 'template',
    imports: [baseTemplate],
    check_command: commandNameOf(service),
    use_agent: isLocal(service),
    notes: service.mode.summary ?? service.check.summary,
    fields: linkServiceFields(service, fields),
  }
}

function makeNrpeTemplate(service: BasketService): IcingaObject {
  return {
    object_name: `${templateOf(service)} by NRPE`,
    object_type: 'template',
    imports: [baseTemplate],
    check_command: nrpeCommand.object_name,
    use_agent: false,
    notes: service.check.summary,
    vars: { nrpe_command: service.check.name },
  }
}

function makeSet(role: HostRole, services: readonly BasketService[]): Basket['ServiceSet'][string] {
  const members = services.filter(service => service.role === role && !service.isOptional)
  return {
    object_name: `LVS ${role}`,
    object_type: 'template',
    description: members.some(isLocal)
      ? `The checks of a ${role}. The host needs the Icinga agent, and lvs-checks.`
      : `The checks of a ${role}. The address of the host is the ${role}.`,
    services: byName(
      members.map(service => ({
        object_name: service.name,
        object_type: 'object',
        imports: [templateOf(service)],
      })),
    ),
  }
}

/** A service of a set requires no value, because its host has the required ones. */
function linkServiceFields(service: BasketService, fields: readonly Field[]): FieldLink[] {
  return fields
    .filter(field => field.service === service)
    .map(field => link(field, service.isOptional === true && isRequired(field)))
}

function isRequired({ service, name }: Field): boolean {
  return service.required?.includes(name) ?? false
}

function link({ id }: Field, required: boolean): FieldLink {
  return { datafield_id: id, is_required: required ? 'y' : 'n', var_filter: null }
}

const dataTypes: Readonly<Record<Option['type'], string>> = {
  flag: 'Boolean',
  count: 'Boolean',
  maybe: 'Boolean',
  many: 'Array',
  // A number may have a unit, or be a range.
  single: 'String',
}

/** It has each property that the Director exports. Otherwise an import would not recognize the field, and add a copy. */
function makeDatafield({ service, name, option }: Field): Datafield {
  const fallback = name === service.address ? 'the address of the host' : service.defaults?.[name]
  const help = [
    `${usageOf(name, option).trim()}: ${helpOf(option)}`,
    ...(fallback === undefined ? [] : [`If this field is empty: ${fallback}.`]),
  ]
  return {
    varname: variableOf(service, name),
    caption: `${service.name}: ${name}`,
    description: help.join(' '),
    datatype: `Icinga\\Module\\Director\\DataType\\DataType${dataTypes[option.type]}`,
    format: null,
    category: templateOf(service),
    settings: {},
  }
}

/** Director 1.11 only updates a data field that has a UUID, while 1.10 makes a copy of such a field at each import. */
export function addUuids(basket: Basket): Basket {
  const fields = Object.entries(basket.Datafield).map(([id, field]) => [
    id,
    { ...field, uuid: makeUuid(field.varname) },
  ])
  return { ...basket, Datafield: Object.fromEntries(fields) }
}

/** A UUID of version 5 (RFC 9562). A change of the namespace would copy all data fields of all users. */
function makeUuid(name: string): string {
  const namespace = Buffer.from('7c1f0b5e52a94d0e9a3b6f4d8e21c7a5', 'hex')
  const bytes = createHash('sha1').update(namespace).update(name).digest()
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x50, 6)
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8)
  return bytes.toString('hex', 0, 16).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}
