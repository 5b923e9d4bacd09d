import { listSome } from '../../../core/text.ts'
import { describeMark, type FoldedService, fold } from './fold.ts'
import { html, type Markup } from './markup.ts'
import type { Mark, Picture, ServerRow } from './picture.ts'

/** Two rows of cards on a wall screen. */
const room = { vips: 6, servers: 6, lines: 42 }

/** Draws a cluster for a web page: one tier below the other. */
export function renderWeb(picture: Picture, faults: number): Markup {
  const { vips, moreVips, directors, services, moreServices } = fold(picture, room)
  const label = (mark: Mark | undefined) =>
    mark && html`<b class="mark ${mark.state}">${describeMark(mark, faults)}</b>`
  const box = (mark: Mark | undefined, content: Markup) =>
    html`<li class="box ${classOf(mark)}">${content}${label(mark)}</li>`
  const more = (text: string | undefined) => text !== undefined && html`<li class="more">${text}</li>`
  const tier = (name: string, items: readonly (Markup | false)[]) =>
    items.some(Boolean) && html`<ul class="tier" aria-label="${name}">${items}</ul>`
  const server = ({ name, weight, state, share, mark }: ServerRow) =>
    html`<tr class="${classOf(mark)}"><th>${name}${label(mark)}</th><td>${weight}</td><td>${state === 'unknown' ? '?' : state}</td><td>${
      share !== undefined &&
      html`<span class="share"><span style="width:${share}%"></span></span> ${share}&nbsp;%`
    }</td></tr>`
  const service = ({ name, settings, mark, servers, moreServers, moreAlike }: FoldedService) =>
    html`<li class="box service ${classOf(mark)}"><strong>${name}</strong> <span>${settings}</span>${label(mark)}${
      servers.length > 0 &&
      html`<table><tr><th>real server</th><th>weight</th><th>state</th><th>connections</th></tr>${servers.map(server)}</table>`
    }${[moreServers, moreAlike].map(each => each !== undefined && html`<p>${each}</p>`)}</li>`
  return html`<section class="picture" aria-label="The cluster">
${tier('clients', [html`<li class="box clients">clients</li>`])}
${tier('VIPs', [...vips.map(each => box(each.mark, html`<strong>VIP ${listSome(each.addresses)}</strong> <span>${each.holder}</span>`)), more(moreVips)])}
${tier(
  'directors',
  directors.map(({ name, role, mark }) => box(mark, html`<strong>${name}</strong> <span>${role}</span>`)),
)}
${tier('services', [...services.map(service), ...moreServices.map(more)])}
</section>`
}

function classOf(mark: Mark | undefined): string {
  return mark === undefined ? '' : `${mark.state} ${mark.isCause ? 'cause' : 'effect'}`
}
