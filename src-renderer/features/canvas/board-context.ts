import { createContext, use } from 'react'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { Board } from './board.ts'
import type { CardPorts } from './ports.ts'

export interface OpenCanvas {
  readonly board: Board
  readonly path: string
  readonly ports: CardPorts
  readonly canWrite: boolean
}

export const CanvasContext = createContext<OpenCanvas | null>(null)

export function useOpenCanvas(): OpenCanvas {
  const open = use(CanvasContext)
  assert(open !== null, 'a part of a canvas is rendered outside its page')
  return open
}
