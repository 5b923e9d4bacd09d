import { generateFromTables } from '../../scripts/generate.ts'
import { checks } from '../support/contract.ts'

export const files = await generateFromTables()
export const pages = checks.map(check => ({ check, page: files.get(`docs/checks/${check.name}.md`) ?? '' }))
export const blocks = (page: string, kind: string) =>
  [...page.matchAll(new RegExp(`^\`\`\`${kind}\n([\\s\\S]*?)^\`\`\`$`, 'gm'))].map(([, text = '']) => text)
