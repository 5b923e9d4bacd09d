import { namesOf } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { Site } from '#site/site.ts'

/** An address of `contacts.mail`, and the name of its contact. */
export interface MailContact {
  readonly name: string
  readonly address: string
}

export function listMailContacts({ cluster, contacts }: Site): MailContact[] {
  return uniq(contacts?.mail ?? []).map(address => ({ name: `lvs-${cluster}-${address}`, address }))
}

/** Returns the site with the contacts of `contacts.mail` added to its users. */
export function addMailContacts(site: Site): Site {
  const { contacts } = site
  if (contacts === undefined) return site
  const users: string[] = [...contacts.users, ...namesOf(listMailContacts(site))]
  return { ...site, contacts: { ...contacts, users } }
}
