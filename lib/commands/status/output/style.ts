import { Markup } from '../picture/markup.ts'

/** The style of the page: light and dark, from a phone to a wall screen, and on paper. */
export const style = new Markup(`
:root { color-scheme: light dark; font: clamp(15px, 1vw, 40px)/1.4 system-ui, sans-serif;
  --page: light-dark(#f6f7f9, #14171c); --card: light-dark(#fff, #1e232b); --text: light-dark(#1b1f24, #e8ebf0);
  --quiet: light-dark(#59616d, #a3acb9); --line: light-dark(#c3c9d2, #49525f) }
* { box-sizing: border-box; min-width: 0 }
body { margin: 0 auto; padding: 1rem; max-width: 100rem; background: var(--page); color: var(--text); overflow-wrap: anywhere }
.OK { --state: light-dark(#17692e, #62d083) }
.WARNING { --state: light-dark(#875200, #f3bd4b) }
.CRITICAL { --state: light-dark(#b8161f, #ff8d86) }
.UNKNOWN { --state: light-dark(#7434b8, #cfa4ff) }
h1, h2 { margin: 0; font-size: 1.35rem; font-weight: 500; line-height: 1.3 }
h2 { font-size: 1.1rem }
h1 b, h2 b { color: var(--state) }
p { margin: .3rem 0 0 }
code { font: .95em ui-monospace, monospace; user-select: all }
article, .stale { margin-bottom: .7rem; padding: .7rem 1rem; background: var(--card); border-left: .4rem solid var(--state); border-radius: .3rem }
.stale:not([hidden]) ~ * { opacity: .45 }
p span, .box > span, .box p, .more, .remark, summary, footer, time, tr:first-child th { color: var(--quiet) }
details { margin-top: .3rem }
summary { cursor: pointer }
.picture { margin: 1rem 0 }
.tier { display: flex; flex-wrap: wrap; gap: .6rem; justify-content: center; align-items: flex-start; margin: 0 auto; padding: 0; list-style: none; width: fit-content; max-width: 100% }
.tier + .tier { position: relative; margin-top: 1.2rem }
.tier + .tier::before { content: ""; position: absolute; bottom: 100%; left: 50%; height: 1.2rem; border-left: 2px solid var(--line) }
.tier:has(li + li) { padding: .6rem; border: 2px dotted var(--line); border-radius: .8rem }
.box { padding: .4rem .8rem; background: var(--card); border: 1px solid var(--line); border-radius: .4rem; break-inside: avoid }
.box strong { font-weight: 500 }
.cause > strong { font-weight: 700 }
.clients { border-radius: 2rem }
.service { width: 22rem; max-width: 100% }
.box.cause { border: 3px solid var(--state) }
.box.effect { border: 1px dashed var(--state) }
tr.cause { outline: 2px solid var(--state) }
.mark { display: block; color: var(--state); font-size: .85rem }
.effect > .mark, .effect > th .mark { font-weight: 400 }
.more { flex-basis: 100%; text-align: center }
table { width: 100%; border-collapse: collapse; font-size: .9rem }
th, td { padding: .1rem .3rem; text-align: left; font-weight: 400 }
td, tr:first-child th { white-space: nowrap }
tr:first-child th { font-size: .75rem }
.share { display: inline-block; width: 2.5rem; height: .5rem; border: 1px solid var(--line) }
.share span { display: block; height: 100%; background: var(--quiet); print-color-adjust: exact }
ol { margin: .3rem 0; padding: 0; list-style: none }
footer { margin-top: 1rem; font-size: .85rem }
@media print { :root { color-scheme: light; font-size: 10pt; --page: #fff } details { display: none } }
`)
