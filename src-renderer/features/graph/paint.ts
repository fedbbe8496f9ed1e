/** Draws one frame of the graph. The work per frame is bounded, however many notes and links there are. */
import type { Size } from '../../editor/media/picture-sizes.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Camera } from './camera.ts'
import { degreeOf, type GraphModel } from './graph-model.ts'

export interface Scene {
  readonly model: GraphModel
  readonly positions: Float32Array
  readonly camera: Camera
  readonly size: Size
  /** The node under the pointer, or -1. */
  readonly hovered: number
  /** The nodes that match the filter; null without one. */
  readonly matches: ReadonlySet<number> | null
}

/** Beyond these limits an even sample of the edges in view is drawn. Length is in pixels. */
const edgesMax = 4_000
const edgeLengthMax = 300_000
/** With more nodes in view, they are drawn as squares, which is faster and looks the same at that size. */
const circlesMax = 1_500
const labelsMax = 80
const labelTriesMax = 600
const labelLengthMax = 30
const labelHeight = 15

interface Frame extends Scene {
  readonly context: CanvasRenderingContext2D
  x(node: number): number
  y(node: number): number
  isInView(node: number): boolean
  radius(node: number): number
}

export function paint(context: CanvasRenderingContext2D, scene: Scene): void {
  const { model, positions, camera, size, hovered } = scene
  const x = (node: number): number => (positions[2 * node] ?? 0) * camera.scale + camera.x
  const y = (node: number): number => (positions[2 * node + 1] ?? 0) * camera.scale + camera.y
  const inView = Uint8Array.from(model.nodes, (_, node) =>
    Number(
      x(node) > -20 && x(node) < size.width + 20 && y(node) > -20 && y(node) < size.height + 20,
    ),
  )
  const zoom = Math.min(1.3, Math.sqrt(camera.scale))
  const frame: Frame = {
    ...scene,
    context,
    x,
    y,
    isInView: (node) => inView[node] === 1,
    radius: (node) => Math.max(1, Math.min(11, 3 + Math.sqrt(degreeOf(model.nodes[node]))) * zoom),
  }
  const style = getComputedStyle(context.canvas)
  const color = (name: string): string => style.getPropertyValue(`--${name}`)
  const node = model.nodes[hovered]
  const near = node === undefined ? null : [...node.outgoing, ...node.incoming]
  const lit = near === null ? scene.matches : new Set([hovered, ...near])
  const visible = model.byDegree.filter(frame.isInView)
  const stressed = lit === null ? [model.center] : visible.filter((each) => lit.has(each))

  context.clearRect(0, 0, size.width, size.height)
  context.globalAlpha = lit === null ? 0.45 : 0.12
  drawEdges(frame, model.edges, color('line-strong'))
  context.globalAlpha = lit === null ? 1 : 0.3
  drawNodes(frame, visible, color('line-strong'))
  context.globalAlpha = 1
  drawEdges(frame, near?.flatMap((other) => [hovered, other]) ?? [], color('accent'))
  drawNodes(frame, stressed.filter(frame.isInView), color('accent'))
  context.font = `12px ${style.fontFamily}`
  context.fillStyle = color('ink-soft')
  context.strokeStyle = color('paper')
  drawLabels(frame, [hovered, ...stressed, ...(lit === null ? visible : [])].filter(frame.isInView))
}

function drawEdges(
  { context, x, y, isInView }: Frame,
  edges: readonly number[],
  color: string,
): void {
  const visible: number[] = []
  let length = 0
  for (let at = 0; at < edges.length; at += 2) {
    const from = edges[at] ?? 0
    const to = edges[at + 1] ?? 0
    if (!isInView(from) && !isInView(to)) continue
    visible.push(at)
    length += Math.min(1_000, Math.abs(x(from) - x(to)) + Math.abs(y(from) - y(to)))
  }
  const stride = Math.ceil(Math.max(1, visible.length / edgesMax, length / edgeLengthMax))
  context.strokeStyle = color
  context.lineWidth = 1
  for (let nth = 0; nth < visible.length; nth += stride) {
    const at = visible[nth] ?? 0
    const from = edges[at] ?? 0
    const to = edges[at + 1] ?? 0
    // One path with thousands of crossing lines takes far longer to rasterize.
    context.beginPath()
    context.moveTo(x(from), y(from))
    context.lineTo(x(to), y(to))
    context.stroke()
  }
}

function drawNodes(
  { context, x, y, radius }: Frame,
  nodes: readonly number[],
  color: string,
): void {
  context.fillStyle = color
  for (const node of nodes) {
    const size = radius(node)
    if (nodes.length > circlesMax)
      context.fillRect(x(node) - size, y(node) - size, 2 * size, 2 * size)
    else {
      context.beginPath()
      context.arc(x(node), y(node), size, 0, 2 * Math.PI)
      context.fill()
    }
  }
}

/** In the order of importance. A label that would cover an earlier one is left out. */
function drawLabels({ context, model, size, x, y, radius }: Frame, nodes: readonly number[]): void {
  const drawn: { readonly left: number; readonly right: number; readonly top: number }[] = []
  const { center } = model
  // No label may hide the note that the graph is about.
  if (center >= 0)
    drawn.push({ left: x(center) - 8, right: x(center) + 8, top: y(center) - labelHeight / 2 })
  context.textBaseline = 'top'
  context.lineJoin = 'round'
  context.lineWidth = 3
  for (const node of nodes.slice(0, labelTriesMax)) {
    const text = shorten(displayTitle(model.nodes[node]?.title ?? ''))
    const { width } = context.measureText(text)
    const left = Math.max(4, Math.min(x(node) - width / 2, size.width - width - 4))
    const right = left + width + 8
    const top = y(node) + radius(node) + 3
    const covers = (other: (typeof drawn)[number]): boolean =>
      Math.abs(other.top - top) < labelHeight && other.left < right && left < other.right
    if (node !== center && node !== nodes[0] && drawn.some(covers)) continue
    context.strokeText(text, left, top)
    context.fillText(text, left, top)
    if (drawn.push({ left, right, top }) === labelsMax) return
  }
}

function shorten(title: string): string {
  return title.length <= labelLengthMax
    ? title
    : `${title.slice(0, labelLengthMax - 1).replace(/[\ud800-\udbff]$/, '')}…`
}
