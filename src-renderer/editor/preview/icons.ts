/** Lucide's icons as plain elements: the editor's widgets are not React components. */
import { __iconData as alarm } from 'lucide-react/icons/alarm-clock'
import { __iconData as snooze } from 'lucide-react/icons/alarm-clock-plus'
import { __iconData as bug } from 'lucide-react/icons/bug'
import { __iconData as calendar } from 'lucide-react/icons/calendar'
import { __iconData as check } from 'lucide-react/icons/check'
import { __iconData as chevron } from 'lucide-react/icons/chevron-down'
import { __iconData as circleCheck } from 'lucide-react/icons/circle-check'
import { __iconData as question } from 'lucide-react/icons/circle-question-mark'
import { __iconData as clipboard } from 'lucide-react/icons/clipboard-list'
import { __iconData as copy } from 'lucide-react/icons/copy'
import { __iconData as download } from 'lucide-react/icons/download'
import { __iconData as file } from 'lucide-react/icons/file'
import { __iconData as flame } from 'lucide-react/icons/flame'
import { __iconData as merge } from 'lucide-react/icons/git-merge'
import { __iconData as hourglass } from 'lucide-react/icons/hourglass'
import { __iconData as info } from 'lucide-react/icons/info'
import { __iconData as list } from 'lucide-react/icons/list'
import { __iconData as maximize } from 'lucide-react/icons/maximize-2'
import { __iconData as panel } from 'lucide-react/icons/panel-top-open'
import { __iconData as pencil } from 'lucide-react/icons/pencil'
import { __iconData as play } from 'lucide-react/icons/play'
import { __iconData as plus } from 'lucide-react/icons/plus'
import { __iconData as quote } from 'lucide-react/icons/quote'
import { __iconData as repeat } from 'lucide-react/icons/repeat'
import { __iconData as warning } from 'lucide-react/icons/triangle-exclamation-point'
import { __iconData as cross } from 'lucide-react/icons/x'
import { __iconData as zap } from 'lucide-react/icons/zap'

// All icons share one declaration file, which leaves this export out.
declare module 'lucide-react/icons/bug' {
  export const __iconData: { readonly node: readonly [string, Record<string, string>][] }
}

const icons = {
  alarm,
  bug,
  calendar,
  check,
  chevron,
  circleCheck,
  clipboard,
  copy,
  cross,
  download,
  file,
  flame,
  hourglass,
  info,
  list,
  maximize,
  merge,
  panel,
  pencil,
  play,
  plus,
  question,
  quote,
  repeat,
  snooze,
  warning,
  zap,
}

export type IconName = keyof typeof icons

function shape(name: string, attributes: Readonly<Record<string, string>>): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) {
    if (key !== 'key') element.setAttribute(key, value)
  }
  return element
}

export function icon(name: IconName): SVGElement {
  const svg = shape('svg', {
    class: 'md-icon',
    viewBox: '0 0 24 24',
    width: '16',
    height: '16',
    fill: 'none',
    stroke: 'currentColor',
    'stroke-width': '2',
    'stroke-linecap': 'round',
    'stroke-linejoin': 'round',
    'aria-hidden': 'true',
  })
  svg.append(...icons[name].node.map(([tag, attributes]) => shape(tag, attributes)))
  return svg
}
