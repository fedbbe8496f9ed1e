/** A canvas that shows a graph: it runs the layout, and handles pointer, wheel and keys. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type Camera, fitCamera, nodeAt, zoomCamera } from './camera.ts'
import { type GraphModel, hasSameShape } from './graph-model.ts'
import type { LayoutRequest } from './layout.ts'
import type { LayoutProgress } from './layout-worker.ts'
import { paint } from './paint.ts'

/** A pointer that moves less than this, in pixels, has clicked. */
const clickSlack = 4
const keyStep = 60
export const zoomStep = 1.3

interface Drag {
  /** -1: the background. */
  readonly node: number
  x: number
  y: number
  hasMoved: boolean
}

export class GraphSurface {
  readonly #canvas: HTMLCanvasElement
  readonly #stopped = new AbortController()
  #model: GraphModel = { nodes: [], edges: [], byDegree: [], center: -1 }
  #positions: Float32Array = new Float32Array()
  #matches: ReadonlySet<number> | null = null
  /** Null: the whole graph is kept in view, until the user moves it. */
  #moved: Camera | null = null
  #hovered = -1
  #drag: Drag | null = null
  #worker: Worker | null = null
  #frame: number | null = null

  constructor(canvas: HTMLCanvasElement, open: (id: NoteId, event: MouseEvent) => void) {
    this.#canvas = canvas
    const { signal } = this.#stopped
    canvas.addEventListener('pointerdown', (event) => this.#grab(event), { signal })
    canvas.addEventListener('pointermove', (event) => this.#move(event), { signal })
    canvas.addEventListener('pointerleave', () => this.#hover(-1), { signal })
    canvas.addEventListener('pointercancel', () => this.#release(), { signal })
    canvas.addEventListener('wheel', (event) => this.#wheel(event), { signal, passive: false })
    canvas.addEventListener('keydown', (event) => this.#key(event), { signal })
    const click = (event: PointerEvent): void => {
      const clicked = this.#model.nodes[this.#release()]
      if (clicked !== undefined) open(clicked.id, event)
    }
    canvas.addEventListener('pointerup', click, { signal })
    const resizes = new ResizeObserver(() => this.#redraw())
    const themes = new MutationObserver(() => this.#redraw())
    resizes.observe(canvas)
    themes.observe(document.documentElement, { attributes: true })
    signal.addEventListener('abort', () => {
      resizes.disconnect()
      themes.disconnect()
    })
  }

  stop(): void {
    this.#stopped.abort()
    this.#worker?.terminate()
    if (this.#frame !== null) cancelAnimationFrame(this.#frame)
  }

  /** Nodes that were shown before keep their place. */
  show(model: GraphModel, matches: ReadonlySet<number> | null): void {
    const before = this.#model
    this.#model = model
    this.#matches = matches
    this.#redraw()
    if (model === before || hasSameShape(model, before)) return
    const indexes = new Map(before.nodes.map(({ id }, at) => [id, 2 * at]))
    const positions = new Float32Array(2 * model.nodes.length).fill(Number.NaN)
    for (const [node, { id }] of model.nodes.entries()) {
      const at = indexes.get(id)
      if (at !== undefined) positions.set(this.#positions.subarray(at, at + 2), 2 * node)
    }
    this.#positions = positions
    this.#hovered = -1
    this.#drag = null
    this.#layOut({ positions, edges: model.edges })
  }

  /** Around the middle of the canvas, unless a point is given. */
  zoom(factor: number, x = this.#size.width / 2, y = this.#size.height / 2): void {
    this.#setCamera(zoomCamera(this.#camera, factor, x, y))
  }

  fit(): void {
    this.#setCamera(null)
  }

  get #size() {
    return { width: this.#canvas.clientWidth, height: this.#canvas.clientHeight }
  }

  get #camera(): Camera {
    return this.#moved ?? fitCamera(this.#positions, this.#size)
  }

  #layOut(request: LayoutRequest): void {
    this.#worker?.terminate()
    const worker = new Worker(new URL('./layout-worker.ts', import.meta.url), { type: 'module' })
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches
    this.#worker = worker
    this.#canvas.ariaBusy = 'true'
    worker.onmessage = ({ data: { positions, isSettled } }: MessageEvent<LayoutProgress>) => {
      if (
        this.#worker !== worker ||
        (isStill && !isSettled && this.#positions.every(Number.isFinite))
      )
        return
      this.#positions = positions
      this.#redraw()
      if (isSettled) this.#endLayout()
    }
    worker.postMessage(request)
  }

  #endLayout(): void {
    this.#worker?.terminate()
    this.#worker = null
    this.#canvas.ariaBusy = 'false'
  }

  #setCamera(camera: Camera | null): void {
    this.#moved = camera
    this.#redraw()
  }

  #pan(across: number, down: number): void {
    const { scale, x, y } = this.#camera
    this.#setCamera({ scale, x: x + across, y: y + down })
  }

  #redraw(): void {
    this.#frame ??= requestAnimationFrame(() => {
      this.#frame = null
      const canvas = this.#canvas
      const size = this.#size
      const context = canvas.getContext('2d')
      if (context === null) return
      const width = Math.round(size.width * devicePixelRatio)
      const height = Math.round(size.height * devicePixelRatio)
      if (canvas.width !== width || canvas.height !== height)
        Object.assign(canvas, { width, height })
      context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0)
      const scene = { model: this.#model, positions: this.#positions, matches: this.#matches }
      paint(context, { ...scene, size, camera: this.#camera, hovered: this.#hovered })
    })
  }

  #nodeUnder({ offsetX, offsetY }: MouseEvent): number {
    return nodeAt(this.#positions, this.#camera, offsetX, offsetY)
  }

  #hover(node: number): void {
    if (node === this.#hovered) return
    this.#hovered = node
    this.#canvas.classList.toggle('is-on-node', node >= 0)
    this.#redraw()
  }

  #grab(event: PointerEvent): void {
    if (event.button > 1) return
    this.#canvas.setPointerCapture(event.pointerId)
    this.#drag = {
      node: this.#nodeUnder(event),
      x: event.clientX,
      y: event.clientY,
      hasMoved: false,
    }
  }

  /** The node that was clicked, or -1. */
  #release(): number {
    const drag = this.#drag
    this.#drag = null
    return drag === null || drag.hasMoved ? -1 : drag.node
  }

  #move(event: PointerEvent): void {
    const drag = this.#drag
    if (drag === null) return this.#hover(this.#nodeUnder(event))
    const across = event.clientX - drag.x
    const down = event.clientY - drag.y
    if (!drag.hasMoved && Math.hypot(across, down) < clickSlack) return
    Object.assign(drag, { x: event.clientX, y: event.clientY, hasMoved: true })
    if (drag.node < 0) return this.#pan(across, down)
    const camera = this.#camera
    const position = [event.offsetX - camera.x, event.offsetY - camera.y]
    this.#positions.set(
      position.map((each) => each / camera.scale),
      2 * drag.node,
    )
    this.#setCamera(camera)
  }

  #wheel(event: WheelEvent): void {
    event.preventDefault()
    // A pinch on a trackpad arrives as a small wheel movement with Control.
    this.zoom(Math.exp(-event.deltaY / (event.ctrlKey ? 100 : 500)), event.offsetX, event.offsetY)
  }

  #key(event: KeyboardEvent): void {
    const action = {
      ArrowLeft: () => this.#pan(keyStep, 0),
      ArrowRight: () => this.#pan(-keyStep, 0),
      ArrowUp: () => this.#pan(0, keyStep),
      ArrowDown: () => this.#pan(0, -keyStep),
      '+': () => this.zoom(zoomStep),
      '=': () => this.zoom(zoomStep),
      '-': () => this.zoom(1 / zoomStep),
      '0': () => this.fit(),
    }[event.key]
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    action()
  }
}
