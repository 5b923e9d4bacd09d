import { Markup } from './markup.ts'

/**
 * Counts the age of the page, and takes away its green when it is too old. The clock of a wall screen may be behind. So the
 * script also remembers when it first saw this page.
 */
export const showAge = new Markup(`{
const root = document.documentElement, { written, limit } = root.dataset, title = document.title
let since = Math.min(written, Date.now())
try {
  const [known, seen] = (sessionStorage.getItem(location.pathname) || '').split(' ')
  if (known === written) since = Math.min(since, seen)
  sessionStorage.setItem(location.pathname, written + ' ' + since)
} catch {}
const show = () => {
  const age = Math.floor((Date.now() - since) / 1000), isOld = age > limit
  const [size, unit] = age < 120 ? [1, 's'] : age < 7200 ? [60, 'min'] : age < 172800 ? [3600, 'h'] : [86400, 'days']
  for (const each of document.querySelectorAll('.age')) each.textContent = Math.floor(age / size) + ' ' + unit + ' old'
  root.classList.toggle('old', isOld)
  document.title = (isOld ? 'Out of date: ' : '') + title
}
show()
setInterval(show, 1000)
}`)
