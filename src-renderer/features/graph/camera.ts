import type { Size } from '../../editor/media/picture-sizes.ts'

/** Maps the graph's coordinates to the canvas: screen = position × scale + shift, in CSS pixels. */
export interface Camera {
  readonly scale: number
  readonly x: number
  readonly y: number
}

const scales = { min: 0.01, max: 6, fittedMax: 1.7 } as const
/** Leaves room for the labels at the edge. */
const margin = 56

export function fitCamera(positions: Float32Array, { width, height }: Size): Camera {
  let left = Infinity
  let top = Infinity
  let right = -Infinity
  let bottom = -Infinity
  for (let at = 0; at < positions.length; at += 2) {
    const x = positions[at] ?? 0
    const y = positions[at + 1] ?? 0
    if (x < left) left = x
    if (x > right) right = x
    if (y < top) top = y
    if (y > bottom) bottom = y
  }
  if (left > right) return { scale: 1, x: width / 2, y: height / 2 }
  const room = Math.min(
    Math.max(1, width - 2 * margin) / (right - left),
    Math.max(1, height - 2 * margin) / (bottom - top),
  )
  const scale = Math.max(scales.min, Math.min(scales.fittedMax, room))
  return {
    scale,
    x: (width - (left + right) * scale) / 2,
    y: (height - (top + bottom) * scale) / 2,
  }
}

/** The point (x, y) of the canvas stays where it is. */
export function zoomCamera(camera: Camera, factor: number, x: number, y: number): Camera {
  const scale = Math.max(scales.min, Math.min(scales.max, camera.scale * factor))
  const by = scale / camera.scale
  return { scale, x: x - (x - camera.x) * by, y: y - (y - camera.y) * by }
}

/** How far from a node's center the pointer still hits it, in pixels. */
const reach = 14

/** The node nearest to a point of the canvas; -1 if none is within reach. */
export function nodeAt(positions: Float32Array, camera: Camera, x: number, y: number): number {
  let nearest = -1
  let least = reach ** 2
  for (let at = 0; at < positions.length; at += 2) {
    const across = (positions[at] ?? 0) * camera.scale + camera.x - x
    const down = (positions[at + 1] ?? 0) * camera.scale + camera.y - y
    const distance = across ** 2 + down ** 2
    if (distance < least) {
      nearest = at / 2
      least = distance
    }
  }
  return nearest
}
