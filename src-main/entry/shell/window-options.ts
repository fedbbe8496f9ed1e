import type { BrowserWindowConstructorOptions, Rectangle } from 'electron'
import { z } from 'zod'
import { isNoteId } from '../../../src-shared/basics/ids.ts'

const smallest = { width: 400, height: 420 } as const
const usual = { width: 1240, height: 820 } as const
/** For a window with a single note: below 620 pixels the page shows one pane at a time. */
export const noteSize = { width: 600, height: 760 } as const
export const quickSize = { width: 480, height: smallest.height } as const
export const lockSize = { width: 440, height: 560 } as const

/** The saved state of a window. */
const placementSchema = z.object({
  bounds: z.object({
    x: z.int(),
    y: z.int(),
    width: z.int().min(smallest.width),
    height: z.int().min(smallest.height),
  }),
  maximised: z.boolean().catch(false),
  fullScreen: z.boolean().catch(false),
  /** The note that was open; null: none. */
  note: z.string().refine(isNoteId).nullable().catch(null),
})

export type Placement = z.infer<typeof placementSchema>

/** Null if the stored value is invalid. */
export function parsePlacement(value: unknown): Placement | null {
  return placementSchema.safeParse(value).data ?? null
}

/** The page's background colors, so that a window does not flash while loading. */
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
