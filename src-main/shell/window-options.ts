import type { BrowserWindowConstructorOptions, Rectangle } from 'electron'
import { isNoteId, type NoteId } from '../../src-shared/base/ids.ts'

/** The saved state of a window. */
export interface Placement {
  readonly bounds: Rectangle
  readonly maximised: boolean
  readonly fullScreen: boolean
  /** The note that was open; null: none. */
  readonly note: NoteId | null
}

export const smallest = { width: 400, height: 420 } as const
const usual = { width: 1240, height: 820 } as const
/** For a window with a single note: below 620 pixels the page shows one pane at a time. */
export const noteSize = { width: 600, height: 760 } as const
export const quickSize = { width: 480, height: smallest.height } as const

/** The page's background colours, so that a window does not flash while loading. */
const paper = { light: '#fffefb', dark: '#1c1b19' } as const

/** Sets all options of Electron's security checklist (1-12) explicitly, defaults included, so that a test can check them. */
export function windowOptions(
  preload: string,
  bounds: Partial<Rectangle> | null,
  dark: boolean,
): BrowserWindowConstructorOptions {
  return {
    ...usual,
    ...bounds,
    minWidth: smallest.width,
    minHeight: smallest.height,
    show: false,
    title: 'Quire',
    backgroundColor: dark ? paper.dark : paper.light,
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      allowRunningInsecureContent: false,
      experimentalFeatures: false,
      webviewTag: false,
      navigateOnDragDrop: false,
      spellcheck: true,
    },
  }
}

/** How much of the title bar must be on a screen for the user to drag the window, in pixels. */
const gripSize = { width: 100, height: 30 } as const

/** The saved bounds, or only the size if the current screens would not show enough of the window. */
export function boundsOn(
  screens: readonly Rectangle[],
  { x, y, width, height }: Rectangle,
): Partial<Rectangle> {
  const isInReach = screens.some(
    (screen) =>
      x + gripSize.width <= screen.x + screen.width &&
      x + width >= screen.x + gripSize.width &&
      y > screen.y - gripSize.height &&
      y + gripSize.height <= screen.y + screen.height,
  )
  return isInReach ? { x, y, width, height } : { width, height }
}

/** Null if the stored value is invalid. */
export function parsePlacement(value: unknown): Placement | null {
  if (typeof value !== 'object' || value === null) return null
  const { bounds, maximised, fullScreen, note } = value as Record<string, unknown>
  if (typeof bounds !== 'object' || bounds === null) return null
  const { x, y, width, height } = bounds as Record<string, unknown>
  if (![x, y, width, height].every((side) => Number.isInteger(side))) return null
  const rectangle = { x, y, width, height } as Rectangle
  if (rectangle.width < smallest.width || rectangle.height < smallest.height) return null
  return {
    bounds: rectangle,
    maximised: maximised === true,
    fullScreen: fullScreen === true,
    note: typeof note === 'string' && isNoteId(note) ? note : null,
  }
}
