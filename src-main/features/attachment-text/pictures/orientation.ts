/** How to turn a photo upright. */
import { orientationOf } from '../../../../src-shared/files/exif.ts'
import type { Matrix } from './gray-image.ts'

/** By Exif's orientation, from 1: where the stored picture's unit square goes. */
const turns: readonly Matrix[] = [
  [1, 0, 0, 1, 0, 0],
  [-1, 0, 0, 1, 1, 0],
  [-1, 0, 0, -1, 1, 1],
  [1, 0, 0, -1, 0, 1],
  [0, 1, 1, 0, 0, 0],
  [0, 1, -1, 0, 1, 0],
  [0, -1, -1, 0, 1, 1],
  [0, -1, 1, 0, 0, 1],
]

export function turnOf(file: Uint8Array): Matrix {
  return turns[orientationOf(file) - 1] ?? (turns[0] as Matrix)
}
