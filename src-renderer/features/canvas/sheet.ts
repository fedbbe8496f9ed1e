/** A whole canvas as a still picture, for embeds and paper. */
import { type Canvas, endsOf, type Item, textOf } from '../../../src-shared/canvas/canvas.ts'
import { colorOf, kindOf, markdownOf, noteNameOf } from '../../../src-shared/canvas/cards.ts'
import {
  around,
  boxOf,
  type Route,
  readableZoomMin,
  routeOf,
} from '../../../src-shared/canvas/geometry.ts'
import { element } from '../../markdown/element.ts'
import '../../markdown/canvas.css'

/** Leaves room for the label above a group. */
const margin = 48
/** The width of a note's text, in CSS pixels. */
const usualRoom = 640

export interface Sheet {
  readonly element: HTMLElement
  /** Shrinks it to this room, in CSS pixels. */
  fit(width: number, height: number): void
}

/** The canvas must have a node. `fill` puts a card's Markdown into its element. */
export function canvasSheet(
  { nodes, edges }: Canvas,
  fill: (content: HTMLElement, markdown: string) => void,
): Sheet {
  const boxes = new Map(nodes.map((node) => [node.id, boxOf(node)]))
  const routed = edges.flatMap((edge) => {
    const [from, to] = endsOf(edge).map((id) => boxes.get(id))
    return from && to ? { edge, route: routeOf(edge, from, to) } : []
  })
  const points = routed.flatMap(({ route }) => [route.middle, ...route.reach])
  const spots = points.map((point) => ({ ...point, width: 0, height: 0 }))
  const bounds = around([...boxes.values(), ...spots], margin)
  const isFar = Math.max(bounds.width, bounds.height) * readableZoomMin > usualRoom
  const lines = svgElement('svg')
  for (const { edge, route } of routed) lines.append(lineOf(edge, route))
  const cardsOf = (isGroup: boolean): HTMLElement[] =>
    nodes
      .filter((node) => (kindOf(node) === 'group') === isGroup)
      .map((node) => cardOf(node, isFar ? noteNameOf(node) : null, fill))
  const labels = routed.flatMap(({ edge, route }) => labelOf(edge, route))
  const plane = element('div', '', cardsOf(true), lines, labels, cardsOf(false))
  const sheet = element('div', 'canvas-sheet canvas-look', plane)
  return {
    element: sheet,
    fit: (width, height) => {
      const scale = Math.min(1, width / bounds.width, height / bounds.height)
      plane.style.transform = `scale(${scale}) translate(${-bounds.x}px, ${-bounds.y}px)`
      sheet.style.width = `${bounds.width * scale}px`
      sheet.style.height = `${bounds.height * scale}px`
    },
  }
}

/** With a `name`, that is all it shows. */
function cardOf(
  node: Item,
  name: string | null,
  fill: (content: HTMLElement, markdown: string) => void,
): HTMLElement {
  const content = element('div', name === null ? 'canvas-content' : 'canvas-name')
  if (name === null) fill(content, markdownOf(node))
  else content.append(element('span', '', name))
  const card = element('div', `canvas-card is-${kindOf(node)}`, content)
  const label = kindOf(node) === 'group' ? textOf(node, 'label') : ''
  if (label !== '') card.append(element('div', 'canvas-group-label', label))
  const { x, y, width, height } = boxOf(node)
  card.style.cssText = `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px`
  card.style.setProperty('--card-color', colorOf(node) ?? 'initial')
  return card
}

function lineOf(edge: Item, { line, heads }: Route): SVGElement {
  const group = svgElement('g')
  group.style.setProperty('--card-color', colorOf(edge) ?? 'initial')
  for (const [name, outline] of Object.entries({ line, heads })) {
    const path = group.appendChild(svgElement('path'))
    path.setAttribute('class', `canvas-${name}`)
    path.setAttribute('d', outline)
  }
  return group
}

function labelOf(edge: Item, { middle }: Route): HTMLElement[] {
  const text = textOf(edge, 'label')
  if (text === '') return []
  const label = element('div', 'canvas-edge-label', text)
  label.style.cssText = `left: ${middle.x}px; top: ${middle.y}px`
  return [label]
}

function svgElement(tag: string): SVGElement {
  return document.createElementNS('http://www.w3.org/2000/svg', tag)
}
