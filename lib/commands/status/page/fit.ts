import { Markup } from './markup.ts'

/** Nobody scrolls a wall screen. So a page with long names or sentences gets smaller letters, down to 10 pixels. */
export const fitScreen = new Markup(`{
const root = document.documentElement, screen = document.querySelector('.screen')
const fit = () => {
  root.style.fontSize = ''
  let size = parseFloat(getComputedStyle(root).fontSize)
  while (innerWidth >= 1100 && screen.offsetHeight > innerHeight + 1 && (size -= .5) >= 10) root.style.fontSize = size + 'px'
}
fit()
addEventListener('resize', fit)
}`)
