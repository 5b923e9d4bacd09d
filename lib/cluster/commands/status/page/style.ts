import { Markup } from './markup.ts'

/** The light and dark colours. Older wall screens lack light-dark(), so each scheme has its own block. */
const colours = `
:root { color-scheme: light dark; --page: #eceff3; --card: #fff; --inset: #f1f4f7; --text: #161b22; --quiet: #525c69; --line: #c2c9d3;
  --flow: #1655b8; --on-flow: #fff; --good: #14672f; --good-fill: #ddf2e3; --warning: #804d00; --critical: #b3141d; --unknown: #6a30b0 }
@media screen and (prefers-color-scheme: dark) { :root { --page: #0c1016; --card: #171d26; --inset: #222a36; --text: #e9edf2; --quiet: #a2adbb; --line: #414c5c;
  --flow: #8ab9ff; --on-flow: #081426; --good: #68d98c; --good-fill: #10291b; --warning: #f7c14e; --critical: #ff958f; --unknown: #d0abff } }
.old { --good: var(--quiet); --good-fill: var(--card); --flow: var(--quiet) }
.OK { --state: var(--good); --fill: var(--good-fill); --on-fill: var(--good) }
.WARNING { --state: var(--warning); --fill: #f9c140; --on-fill: #201500 }
.CRITICAL { --state: var(--critical); --fill: #bf1722; --on-fill: #fff }
.UNKNOWN { --state: var(--unknown); --fill: #6437a8; --on-fill: #fff }
.neutral { --state: var(--quiet); --fill: var(--card); --on-fill: var(--text) }`

/** The basic layout. On a wall screen, 1rem is a fixed fraction of the screen. */
const frame = `
:root { font: 15px/1.3 Inter, system-ui, sans-serif; font-variant-numeric: tabular-nums }
@media (min-width: 1100px) { :root { font-size: max(11px, min(.834vw, 1.482vh)) } }
* { box-sizing: border-box; min-width: 0; margin: 0; padding: 0; print-color-adjust: exact }
body { padding: 0 1.2rem; background: var(--page); color: var(--text); overflow-wrap: anywhere }
ul, ol { list-style: none }
a { color: inherit }
code { font: .92em ui-monospace, monospace; user-select: all }
small, .note, summary, footer, time, dt, .clock { color: var(--quiet) }
small, .note, summary, footer { font-size: .875rem }
summary { cursor: pointer }
footer { padding: .6rem 0 1rem }
h1 { font-size: 1.9rem; line-height: 1.1 }
h3 { display: flex; flex-wrap: wrap; gap: 0 1rem; justify-content: space-between; align-items: baseline; font-size: 1.1rem }
h3 span { font-size: .875rem; font-weight: 400; color: var(--quiet) }
.icon { width: 1.15em; height: 1.15em; margin-right: .3em; vertical-align: -.2em; flex: none; fill: none; stroke: currentColor; stroke-width: 2.2; stroke-linecap: round; stroke-linejoin: round }
.line { flex: 1; height: 1.1rem; overflow: visible; fill: none; stroke: var(--flow); stroke-width: .11rem; stroke-linecap: round; stroke-linejoin: round }
.line path, .links path { vector-effect: non-scaling-stroke }
.screen { display: flex; flex-direction: column; gap: .8rem; min-height: 100vh; padding: .9rem 0 }
.bare { min-height: 0 }
header { display: flex; flex-wrap: wrap; gap: 0 1rem; justify-content: space-between; align-items: baseline }
.clock b { color: var(--text); font-size: 1.4rem; margin: 0 .3rem }
.stale { display: none; position: sticky; top: 0; z-index: 1; margin: 0 -1.2rem; padding: 1rem 1.2rem; background: var(--text); color: var(--page); font-size: 1.2rem }
.stale b { display: block; font-size: clamp(1.4rem, 3.4vw, 4rem) }
.old .stale, noscript .stale { display: block }
.old .verdict.OK { outline: .15rem dashed var(--quiet); outline-offset: -.15rem }
.old .verdict.OK h2 { text-decoration: line-through }
.traffic, aside > *, .trouble, .calm, .details, .overview > * { padding: .9rem 1.1rem; background: var(--card); border-radius: .8rem }`

const verdicts = `
.top { display: flex; flex-direction: column; gap: .8rem; min-height: 18.5rem }
.verdicts { flex: 1; display: grid; grid-template-columns: 1fr 1fr; gap: .8rem }
.verdict { display: grid; grid-template: 1fr auto / auto 1fr; align-items: center; gap: .2rem 1.4rem; padding: .7rem 1.8rem; border-radius: .8rem; background: var(--fill); color: var(--on-fill) }
.verdict > .icon { margin: 0; font-size: 5rem; stroke-width: 1.8 }
.verdict h2 { font-size: min(3.5rem, 2.85vw); line-height: 1.1; letter-spacing: -.02em }
.verdict p { margin-top: .2rem; font-size: 1.2rem }
.verdict.OK p { color: var(--text) }
.recent { grid-column: 1 / -1; display: flex; gap: 1rem; align-items: flex-end; font-size: .8rem; line-height: 1 }
.bars { flex: 1; height: 1.3rem; fill: currentColor }
.slots { opacity: .4 }
.calm { font-size: 1.3rem }
.trouble { display: grid; grid-template-columns: 1fr 1fr; gap: .5rem 4.4rem; padding-inline: 1.4rem 1.8rem; border-left: .4rem solid var(--state); border-radius: 0 .8rem .8rem 0 }
.trouble h3 { display: block; color: var(--state); font-size: 1rem }
.trouble h3::first-letter { text-transform: uppercase }
.trouble p { font-size: 1.55rem; line-height: 1.25; font-weight: 500 }
.trouble code { padding: 0 .3em; background: var(--inset); border-radius: .3rem; -webkit-box-decoration-break: clone; box-decoration-break: clone }
.trouble ul { grid-column: 1 / -1; font-size: 1.1rem }
.trouble li b, .trouble li .icon, .details b { color: var(--state) }`

const traffic = `
.main { flex: 1; display: grid; grid-template-columns: 1fr 32rem; gap: .8rem }
.traffic { display: flex; flex-direction: column }
.upper { display: grid; grid-template: 1fr 1fr / 15rem 1fr 15rem; gap: 0 2rem }
.way { grid-area: 1 / 2 / 3; display: flex; flex-direction: column; text-align: center }
.upper .figures { display: contents }
.upper .figures > :nth-child(n + 3) { grid-column: 3; grid-row: 1; text-align: right }
.upper .figures > :nth-child(4) { grid-row: 2 }
.figures dd:first-of-type { display: flex; gap: .8rem; align-items: center }
.upper .figures > :nth-child(n + 3) dd { justify-content: flex-end }
.figures b { font-size: 2rem; line-height: 1.2; font-weight: 600; white-space: nowrap; flex: none }
.figures .line { height: 1.9rem }
.figures dd + dd { color: var(--quiet); font-size: .875rem }
.clients { align-self: center; padding: .15rem 1.4rem; border: .12rem solid var(--flow); border-radius: 2rem; font-size: 1.1rem; font-weight: 600 }
.links { display: block; width: 100%; height: 2.2rem; overflow: visible; fill: none }
.links.short { height: .9rem }
.used { stroke: var(--flow); stroke-width: .35rem }
.links .idle { stroke: var(--quiet); stroke-width: .1rem; stroke-dasharray: .15rem .4rem }
.row { display: grid; grid-auto-flow: column; grid-auto-columns: 1fr; text-align: center }
.row > li { display: flex; flex-direction: column; justify-content: center; align-items: center; margin: 0 .4rem }
.vips > li { justify-self: center; flex-flow: row wrap; gap: 0 .8rem; padding: .25rem 1.2rem; border: .12rem solid var(--flow); border-radius: 1.2rem; font-size: 1.1rem }
.directors > li { position: relative; min-height: 6rem; padding: .3rem .5rem; border: .12rem dashed var(--quiet); border-radius: .7rem }
.directors span:first-child { font-size: 1.4rem; line-height: 1.2; font-weight: 600 }
.directors b { font-size: 1.4rem; line-height: 1.2; font-weight: 400 }
.directors > .active { border: .12rem solid var(--flow); background: var(--flow); color: var(--on-flow) }
.active b { font-size: 1.8rem; line-height: 1.1; font-weight: 800 }
.traffic .directors.mixed li b { font-size: 1.3rem }
.active small { color: inherit }
.way .active::before { content: ""; position: absolute; bottom: 100%; left: calc(50% - .6rem); border: .6rem solid transparent; border-top: .7rem solid var(--flow); border-bottom: 0 }
.mark { color: var(--state); font-size: .875rem; font-weight: 600 }
.row .mark { padding: 0 .4rem; border-radius: .3rem; background: var(--card) }
.row > .cause, .services > .cause { border: .12rem solid var(--state); box-shadow: 0 0 0 .1rem var(--state) }
.row > .effect, .services > .effect { border: .12rem dashed var(--state) }
.row > .cause .mark { background: var(--fill); color: var(--on-fill) }
.active .mark { box-shadow: 0 0 0 .1rem var(--card) }
.pool { flex: 1; display: flex; flex-direction: column; gap: .4rem; padding-top: .6rem; border-top: .25rem solid var(--line) }
.traffic:has(.directors .active) .pool { border-color: var(--flow) }
.services { flex: 1; display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr)); gap: .45rem }
.services > li { display: flex; flex-direction: column; gap: .1rem; padding: .25rem .6rem .35rem; border: .12rem solid var(--inset); border-radius: .5rem; background: var(--inset) }
.services p { display: flex; gap: .8rem; justify-content: space-between; align-items: center; line-height: 1.2 }
.services .line { flex: 0 1 35% }
.time { flex: none }
.servers { flex: 1; align-content: start; display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, var(--cell)), 1fr)); gap: .2rem; font-size: .85rem }
.servers li { padding: .05rem .25rem .25rem; border-radius: .25rem; background: linear-gradient(90deg, var(--flow) var(--share, 0%), var(--line) 0) bottom / 100% .2rem no-repeat var(--card) }
.rates { display: block }
.servers .rates { font-size: .8rem }
.servers :is(.cause, .effect) .rates { color: inherit }
.servers b { font-weight: 600 }
.servers span { display: inline-block }
.servers .idle { background: none; color: var(--quiet); outline: .07rem dashed var(--quiet); outline-offset: -.07rem }
.servers .cause { background: var(--fill); color: var(--on-fill) }
.servers .effect { background: var(--card); color: var(--state); outline: .1rem solid; outline-offset: -.1rem }
.servers:empty { display: none }
.pool:has(.trees) .services { flex: none; display: flex; flex-wrap: wrap }
.pool:has(.trees) .services > li { flex: 1 1 22rem; gap: .2rem }
.pool:has(.trees) .services.trees > li { flex-basis: max(24rem, 40%) }
.pool:has(.trees) .servers { flex: none }
.screen:has(.trees) { min-height: 0 }
.websites { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr)); gap: .2rem; margin: .2rem 0 }
.websites > li { padding: .15rem .45rem; border-left: .25rem solid var(--flow); border-radius: .25rem; background: var(--card) }
.websites > [data-health="not checked"] { border-left: .25rem dashed var(--quiet) }
.websites > [data-health="troubled"] { grid-column: 1 / -1; padding-bottom: .35rem; border-color: var(--state) }
.websites > [data-health="troubled"] > p > b { color: var(--state); font-size: 1.15rem }
.websites p { flex-wrap: wrap; row-gap: 0 }
.services:not(:has(> :nth-child(7))) { grid-template-columns: repeat(auto-fit, minmax(min(100%, max(24rem, 30%)), 1fr)); gap: .6rem }
.few > li { gap: .3rem; padding: .6rem .9rem .7rem; font-size: 1.4rem }
.few :is(.servers, small, .mark) { font-size: 1.05rem }
.few .servers { align-content: stretch; gap: .35rem; margin-top: .2rem }
.few .servers li { display: flex; flex-direction: column; justify-content: center; padding: .2rem .3rem .5rem; border-radius: .35rem; background-size: 100% .35rem; text-align: center }
.few .servers:not(:has(> :nth-child(5))) li { font-size: 1.2rem }
@media (min-width: 1100px) {
  .sparse .upper { flex: 1; align-items: center }
  .sparse .way { align-self: stretch }
  .sparse .way :is(.links, .directors) { flex: 1 1 auto }
  .sparse .clients, .sparse .vips > li { font-size: 1.35rem }
  .sparse .directors :is(b, span:first-child) { font-size: 1.9rem }
  .sparse .directors .active b { font-size: 2.3rem }
  .sparse .pool { flex: none; min-height: 13.5rem }
}`

const sidePanels = `
aside { display: flex; flex-direction: column; gap: .8rem }
aside > :last-child { flex: auto }
.forecasts li { display: grid; grid-template-columns: auto 1fr auto; gap: 0 .3rem; margin-top: .55rem }
.forecasts .icon { margin-top: .08rem; color: var(--state) }
.forecasts b { padding-right: .5rem; font-weight: 600 }
.forecasts small { grid-column: 2 / -1 }
aside details, aside .note { margin-top: .4rem }
.lanes { display: grid; grid-template-columns: fit-content(30%) 1fr; gap: .1rem .8rem; margin: .6rem .4rem .5rem 0 }
.lanes div, i.unknown { position: relative }
:is(.lanes div, i.unknown)::before { content: ""; position: absolute; top: calc(50% - .06rem); left: 0; right: 0; border-top: .13rem dotted var(--quiet) }
.lanes > span { overflow: hidden; white-space: nowrap; text-overflow: ellipsis }
.lanes p { grid-column: 2; display: flex; justify-content: space-between; color: var(--quiet); font-size: .8rem }
i { display: inline-block; width: 1.4em; height: .7em }
.lanes i { position: absolute; top: 50%; min-width: .15rem; transform: translateY(-50%) }
i.known { height: .2rem; background: var(--line) }
i.master { z-index: 1; background: var(--flow) }
i.event { z-index: 2; width: .15rem; height: 1.1em; vertical-align: -.2em; background: var(--text) }
h3 i { margin-left: .5rem }
.timeline li { display: flex; gap: .7rem; margin-top: .2rem; font-size: .95rem }
time { flex: none }
.details { margin-bottom: .8rem }
.details > * + * { margin-top: .7rem }
.details p + p { margin-top: .2rem }
.details p span { color: var(--quiet) }`

const overview = `
.overview { flex: 1; display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 27rem), 1fr)); gap: .8rem }
.overview > * { display: flex; flex-direction: column; gap: .7rem; container-type: inline-size }
.overview > * > h2 { font-size: 2.2rem; line-height: 1.1 }
.overview a { text-decoration: none }
.overview .verdicts { flex: none; height: 25rem; grid-template-columns: 1fr; grid-auto-rows: 1fr; gap: .5rem }
.overview .verdict { gap: 0 .8rem; padding: .6rem 1rem }
.overview .verdict.neutral { outline: .1rem solid var(--line) }
.overview .verdict h2 { font-size: min(5.6cqw, 3.4rem) }
.overview .verdict > .icon { font-size: min(9cqw, 5rem) }
.overview .verdict p { font-size: 1rem }
.overview :is(.trouble, .calm) { flex: 1; grid-template-columns: 1fr; align-content: start; padding: .4rem 1rem; border-radius: 0 }
.overview :is(.trouble p, .calm) { font-size: clamp(1rem, 4cqw, 1.55rem) }
.figures { display: grid; grid-template-columns: 1fr 1fr; gap: .8rem 1.5rem }
.many { grid-auto-rows: 1fr }
.many > * { gap: .5rem }
.many :is(.figures, .verdict p, .directors small, .directors .mark, .recent span) { display: none }
.many .verdict { padding-block: .4rem }
.many .bars { height: .6rem }
.many :is(.trouble, .calm) { flex: 1; min-height: 0; gap: .2rem; padding-block: 0 }
.many .trouble p { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden; font-size: 1.05rem }
.many .verdicts { flex: none; height: 9.5rem }
.many .directors > li { min-height: 0 }
.many .directors :is(b, span) { font-size: 1.15rem }`

const smallScreens = `
@media (max-width: 1099px) {
  .main { grid-template-columns: 1fr }
  .top, .screen { min-height: 0 }
  .verdict { gap: .3rem .8rem; padding: .8rem 1rem }
  .verdict > .icon { font-size: 2.4rem }
  .verdict h2 { font-size: 1.5rem }
  .verdict p, .calm, .trouble ul, .vips > li { font-size: 1rem }
  .trouble { padding: .8rem 1rem .8rem 1.2rem; column-gap: 2rem }
  .trouble p { font-size: 1.1rem }
  .upper { display: contents }
  .upper .figures { display: grid; order: -1; margin-bottom: 1.2rem }
  .upper .figures > :nth-child(n) { grid-area: auto; text-align: left }
  .upper .figures > :nth-child(n) dd { justify-content: flex-start }
  .figures b { font-size: 1.4rem }
  .overview, .overview .verdicts { height: auto; grid-auto-rows: auto }
  .overview > * { order: var(--rank) }
}
@media (max-width: 699px) {
  body { padding: 0 .6rem }
  .stale { margin: 0 -.6rem }
  .verdicts, .trouble { grid-template-columns: 1fr; gap: .5rem }
  .verdict h2, .overview .verdict h2 { font-size: 1.35rem }
  .traffic, aside > *, .details { padding: .8rem }
  .row > li { margin: 0 .2rem }
  .directors > li { padding: .3rem .2rem }
  .directors :is(b, span:first-child) { font-size: 1.05rem }
  .traffic .directors.mixed li b { max-width: 6.4em; font-size: 1.05rem }
  .row .mark { padding: 0 .2rem; font-size: .8rem }
  .few > li { padding: .5rem; font-size: 1.1rem }
  .few :is(small, .mark), .services.few .servers:nth-child(n) li { font-size: .9rem }
}
@media print { :root { color-scheme: light; font-size: 9pt !important; --page: #fff } details { display: none } li, .verdict { break-inside: avoid } }`

/** The style of the page: light and dark, from a phone to a wall screen, and on paper. */
export const style = new Markup(
  [colours, frame, verdicts, traffic, sidePanels, overview, smallScreens].join(''),
)
